package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** An in-memory model of the journal and the pending events of one consumer. */
final class PendingModel {

  /** The events of one key. The writer changes when the key is erased. */
  static final class Stream {
    long highest;
    long acknowledged;
    int erasures;
    @Nullable DeliveryFailure failure;

    String writer() {
      return "w" + erasures;
    }
  }

  private final EventSource source;
  private final int eventSize;
  private final Map<String, Stream> streams = new HashMap<>();
  private final List<NavigableMap<String, Stream>> pending = new ArrayList<>();

  /** The number of queries plus the number of rows that they have returned. */
  long cost;

  PendingModel(EventSource source, int eventSize) {
    this.source = source;
    this.eventSize = eventSize;
    for (int i = 0; i < source.partitions(); i++) {
      pending.add(new TreeMap<>());
    }
  }

  Stream stream(String key) {
    return streams.computeIfAbsent(key, absent -> new Stream());
  }

  void append(String key, int count) {
    Stream stream = stream(key);
    stream.highest += count;
    pending.get(source.partitionOf(key)).put(key, stream);
  }

  void erase(String key) {
    Stream stream = stream(key);
    stream.highest = 0;
    stream.acknowledged = 0;
    stream.failure = null;
    stream.erasures++;
    pending.get(source.partitionOf(key)).remove(key);
  }

  List<StoredEvent> range(String key, long first, long last) {
    String writer = stream(key).writer();
    return LongStream.rangeClosed(first, last)
        .mapToObj(n -> new StoredEvent(key, n, writer, Instant.EPOCH, "", eventSize, () -> n, null))
        .toList();
  }

  int pendingKeyCount() {
    return pending.stream().mapToInt(Map::size).sum();
  }

  List<StoredEvent> events(String key, EventPosition after, int limit) {
    Stream stream = stream(key);
    long position = after.writer().equals(stream.writer()) ? after.sequenceNumber() : 0;
    long start = Math.max(stream.acknowledged, position);
    return counted(range(key, start + 1, Math.min(stream.highest, start + limit)));
  }

  void acknowledge(Acknowledgement range) {
    Stream stream = stream(range.key());
    long last = range.last().sequenceNumber();
    if (!range.last().writer().equals(stream.writer()) || last <= stream.acknowledged) {
      return;
    }
    if (range.first() > stream.acknowledged + 1) {
      throw new AssertionError(range + " leaves a gap after " + stream.acknowledged);
    }
    stream.acknowledged = last;
    if (stream.failure != null && stream.failure.sequenceNumber() <= last) {
      stream.failure = null;
    }
    if (last == stream.highest) {
      pending.get(source.partitionOf(range.key())).remove(range.key());
    }
  }

  void recordFailure(String key, DeliveryFailure failure) {
    Stream stream = stream(key);
    if (failure.sequenceNumber() > stream.acknowledged
        && failure.sequenceNumber() <= stream.highest) {
      stream.failure = failure;
    }
  }

  Map<String, PendingKey> firstPending(List<String> keys) {
    Map<String, PendingKey> found = new HashMap<>();
    counted(keys).stream()
        .filter(key -> stream(key).acknowledged < stream(key).highest)
        .forEach(key -> found.put(key, describe(key)));
    return found;
  }

  BitSet pendingPartitions(BitSet partitions) {
    BitSet found = new BitSet();
    partitions.stream().filter(each -> !pending.get(each).isEmpty()).forEach(found::set);
    return found;
  }

  List<PendingKey> pendingKeys(int partition, String afterKey, int limit) {
    List<PendingKey> page = new ArrayList<>();
    for (String key : pending.get(partition).tailMap(afterKey, false).keySet()) {
      if (page.size() == limit) {
        break;
      }
      page.add(describe(key));
    }
    return counted(page);
  }

  private PendingKey describe(String key) {
    Stream stream = stream(key);
    return new PendingKey(
        key, stream.acknowledged + 1, Instant.EPOCH, Optional.ofNullable(stream.failure));
  }

  private <T> List<T> counted(List<T> rows) {
    cost += 1 + rows.size();
    return rows;
  }
}
