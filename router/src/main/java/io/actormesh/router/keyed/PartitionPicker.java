package io.actormesh.router.keyed;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Picker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Picks the endpoint that holds the partition of a call's key, or else the one that is about to: no
 * balancer has a say, and failures do not lead elsewhere, as no other node has the actor.
 * Thread-safe.
 */
public final class PartitionPicker implements Picker {

  private static final Endpoint[] NONE = {};

  private final String field;
  private final Endpoint[][] holders;

  private PartitionPicker(String field, Endpoint[][] holders) {
    this.field = field;
    this.holders = holders;
  }

  /** The picker of a service's endpoints; null if the service is not keyed. */
  public static @Nullable PartitionPicker of(EndpointSet endpoints) {
    HeldPartitions first = null;
    List<List<Endpoint>> holders = new ArrayList<>();
    for (Endpoint endpoint : endpoints.endpoints()) {
      String label = endpoint.info().labels().get(HeldPartitions.LABEL);
      HeldPartitions held = label == null ? null : HeldPartitions.parse(label).orElse(null);
      if (held == null) {
        continue;
      }
      if (first == null) {
        first = held;
        for (int i = 0; i < held.partitions(); i++) {
          holders.add(new ArrayList<>(1));
        }
      }
      // Nodes that divide the keys otherwise are refused before they hold any.
      held.held().stream().limit(first.partitions()).forEach(at -> holders.get(at).add(endpoint));
    }
    if (first == null) {
      return null;
    }
    for (Endpoint endpoint : endpoints.endpoints()) {
      MovingPartitions.of(endpoint.info().labels()).wanted().stream()
          .filter(at -> at < holders.size())
          .forEach(at -> holders.get(at).add(endpoint));
    }
    return new PartitionPicker(
        first.field(),
        holders.stream().map(each -> each.toArray(Endpoint[]::new)).toArray(Endpoint[][]::new));
  }

  /** What is wrong with the call's key, or empty if nothing is. */
  public Optional<String> problem(RoutedCall call) {
    return HeldPartitions.problem(field, call.argument(field));
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    for (Endpoint holder : holders(call)) {
      if ((holder.usable() || holder.lastResort()) && !call.tried(holder)) {
        return holder.picked();
      }
    }
    return Optional.empty();
  }

  private Endpoint[] holders(RoutedCall call) {
    Object key = call.argument(field);
    return key == null || !HeldPartitions.isUsable(key.toString()) ? NONE : holders[partition(key)];
  }

  private int partition(Object key) {
    return HeldPartitions.of(key.toString(), holders.length);
  }

  @Override
  public boolean admits(Endpoint endpoint, RoutedCall call) {
    return reaches(endpoint, call);
  }

  @Override
  public boolean reaches(Endpoint endpoint, RoutedCall call) {
    for (Endpoint holder : holders(call)) {
      if (holder.id().equals(endpoint.id())) {
        return true;
      }
    }
    return false;
  }

  @Override
  public String rule(RoutedCall call) {
    Object key = call.argument(field);
    return key == null
        ? "the key is " + field + ", which the call does not have"
        : field
            + " "
            + key
            + " is in partition "
            + partition(key)
            + " of "
            + holders.length
            + ", which one node holds";
  }
}
