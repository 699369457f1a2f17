package io.actormesh.it.workloads;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The observations of a run, which are the input of {@link Verifier}.
 *
 * @param writes the acknowledged writes
 * @param journal the write IDs of each account's events, in the order of their sequence numbers
 */
record History(
    List<Write> writes, Map<String, List<String>> journal, List<Destination> destinations) {

  /**
   * An acknowledged write. Its ID is also its idempotency key.
   *
   * @param replies the sequence number in each reply. The list is empty if the mesh reported that
   *     the write was applied but its reply was lost
   * @param staleRead whether a read of the view that waited for this write did not contain it
   */
  record Write(String id, String account, List<Long> replies, boolean staleRead) {}

  /** The number of times that a destination may receive an event. */
  enum Guarantee {
    AT_LEAST_ONCE,
    EXACTLY_ONCE
  }

  /**
   * A consumer, target entity, view or subscriber.
   *
   * @param received the write IDs that the destination received for each account, in order
   * @param optional the write IDs that the destination may omit, because an operator skipped them
   *     or they precede the start of the consumer
   */
  record Destination(
      String name, Guarantee guarantee, Map<String, List<String>> received, Set<String> optional) {}
}
