package io.actormesh.membership.lease;

import io.actormesh.membership.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Delays a graceful leave while the mesh may need this node's vote. A leaving member counts for no
 * majority, even after its restart, and Pekko cannot complete a leave beside a dead member anyway.
 */
final class Departure {

  private record Request(long since, long deadline, Consumer<Boolean> mayLeave) {}

  private final Voters voters;
  private final List<Request> requests = new ArrayList<>();

  Departure(Voters voters) {
    this.voters = voters;
  }

  void await(long now, long deadline, Consumer<Boolean> mayLeave) {
    requests.add(new Request(now, deadline, mayLeave));
  }

  boolean isWaiting() {
    return !requests.isEmpty();
  }

  void update(boolean lacksMajority, long now) {
    for (Request request : List.copyOf(requests)) {
      Predicate<Peer> responded =
          peer -> !peer.isRevoked() && peer.link.echoedAt() >= request.since();
      boolean votes = voters.isCountBased() && voters.electorate().selfStatus() == MemberStatus.UP;
      if (!votes || voters.peers().stream().allMatch(responded.or(Departure::hasLeft))) {
        complete(request, true);
      } else if (lacksMajority) {
        complete(request, false);
      } else if (now >= request.deadline()) {
        complete(request, voters.electorate().survivesWithoutSelf(responded));
      }
    }
  }

  private static boolean hasLeft(Peer peer) {
    return peer.status() == MemberStatus.EXITING;
  }

  private void complete(Request request, boolean mayLeave) {
    requests.remove(request);
    request.mayLeave().accept(mayLeave);
  }
}
