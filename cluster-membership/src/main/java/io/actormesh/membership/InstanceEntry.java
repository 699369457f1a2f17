package io.actormesh.membership;

import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The registry entry of a service instance, which is one actor on one node.
 *
 * @param id the number of the instance within its service and node; never reused while the node is
 *     running
 * @param state the state of the instance, which determines whether it accepts calls
 * @param why a sentence that explains why the instance does not accept calls; empty if the instance
 *     accepts calls or the state needs no explanation
 * @param sinceMillis the time at which the instance entered its current state, in epoch
 *     milliseconds on its node's clock, or 0 if unknown. Set by the registry, not by callers
 * @param weight the share of traffic relative to the other instances of the service, at least 0.
 *     The default is 1; an instance with weight 0 receives traffic only if no other instance is
 *     available
 * @param labels the labels that routing rules can match; they are merged with the node's labels and
 *     take precedence
 * @hidden
 */
@ApiStatus.Internal
public record InstanceEntry(
    int id,
    InstanceState state,
    String why,
    long sinceMillis,
    int weight,
    Map<String, String> labels) {

  public InstanceEntry {
    labels = Map.copyOf(labels);
    if (weight < 0) {
      throw new IllegalArgumentException("weight: " + weight + " (expected: >= 0)");
    }
  }

  /** Creates an entry without a reason, a timestamp or labels. */
  public InstanceEntry(int id, InstanceState state, int weight) {
    this(id, state, "", 0, weight, Map.of());
  }

  /** Returns a copy with the given state and reason. */
  public InstanceEntry withState(InstanceState newState, String newReason) {
    return new InstanceEntry(id, newState, newReason, sinceMillis, weight, labels);
  }

  /** Returns a copy with the given weight and labels. */
  public InstanceEntry withWeightAndLabels(int newWeight, Map<String, String> newLabels) {
    return new InstanceEntry(id, state, why, sinceMillis, newWeight, newLabels);
  }

  /** Returns a copy with the given state timestamp. Intended for the registry only. */
  public InstanceEntry withSince(long newSinceMillis) {
    return new InstanceEntry(id, state, why, newSinceMillis, weight, labels);
  }
}
