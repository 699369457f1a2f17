package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.StoredEvent;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The part of a source service that this node hosts. All functions are thread-safe.
 *
 * @param held returns a new set with the partitions whose events this node may deliver
 * @param serves returns whether a key belongs to these partitions; must be fast
 * @param epoch returns a number that grows whenever another node may have served a partition
 * @param decoder deserializes a stored event and applies the event adapters
 */
public record LocalSource(
    Supplier<BitSet> held,
    Predicate<String> serves,
    IntToLongFunction epoch,
    Function<StoredEvent, List<Object>> decoder) {}
