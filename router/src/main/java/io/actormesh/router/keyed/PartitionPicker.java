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
 * The picker for keyed services. It picks the endpoint that owns the partition of the call's key.
 * If no owner is available, it picks the endpoint to which the partition is moving. Load balancing
 * and failover do not apply, because no other node hosts the entity. Thread-safe.
 */
public final class PartitionPicker implements Picker {

  private static final Endpoint[] NONE = {};

  private final String field;
  private final boolean hasField;
  private final Endpoint[][] holders;

  private PartitionPicker(String field, Endpoint[][] holders) {
    this.field = field;
    this.hasField = !field.equals(HeldPartitions.NO_FIELD);
    this.holders = holders;
  }

  /**
   * Creates a picker for the endpoints of a service, or returns null if the service is not keyed.
   */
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
      // All endpoints use the same partition count, because a node with a different count is not
      // allowed to host partitions.
      held.held().stream()
          .limit(first.partitions())
          .forEach(partition -> holders.get(partition).add(endpoint));
    }
    if (first == null) {
      return null;
    }
    for (Endpoint endpoint : endpoints.endpoints()) {
      MovingPartitions.of(endpoint.info().labels()).incoming().stream()
          .filter(partition -> partition < holders.size())
          .forEach(partition -> holders.get(partition).add(endpoint));
    }
    return new PartitionPicker(
        first.field(),
        holders.stream()
            .map(partitionHolders -> partitionHolders.toArray(Endpoint[]::new))
            .toArray(Endpoint[][]::new));
  }

  /** Validates the call's key. Returns the error message, or empty if the key is valid. */
  public Optional<String> validateKey(RoutedCall call) {
    return HeldPartitions.validateKey(
        field, hasField ? call.argument(field) : null, call.entityKey());
  }

  /** Returns the call's key without validating it, or null if the call has no key. */
  public @Nullable Object key(RoutedCall call) {
    return hasField ? call.argument(field) : call.entityKey();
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
    Object key = key(call);
    if (key == null) {
      return NONE;
    }
    String text = key.toString();
    String entityKey = call.entityKey();
    boolean valid =
        HeldPartitions.isValidKey(text) && (entityKey == null || entityKey.equals(text));
    return valid ? holders[partition(text)] : NONE;
  }

  private int partition(Object key) {
    return HeldPartitions.partitionOf(key.toString(), holders.length);
  }

  @Override
  public boolean admits(Endpoint endpoint, RoutedCall call) {
    return canReach(endpoint, call);
  }

  @Override
  public String exclusion() {
    return "does not hold the key's partition";
  }

  @Override
  public boolean canReach(Endpoint endpoint, RoutedCall call) {
    for (Endpoint holder : holders(call)) {
      if (holder.id().equals(endpoint.id())) {
        return true;
      }
    }
    return false;
  }

  @Override
  public String rule(RoutedCall call) {
    Object key = key(call);
    if (key == null && hasField) {
      return "the call has no value for the key field "
          + field
          + (call.entityKey() == null
              ? ""
              : ", which is an argument of the message and cannot be replaced by an entity key");
    }
    Optional<String> problem = validateKey(call);
    return key == null || problem.isPresent()
        ? problem.orElseThrow()
        : HeldPartitions.keyName(field)
            + " "
            + key
            + " is in partition "
            + partition(key)
            + " of "
            + holders.length
            + ", which is held by a single node";
  }
}
