package io.actormesh.demo;

import io.actormesh.demo.Crawler.Visit;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The responses that the crawler received, which show when each node started and stopped enforcing
 * a rate limit.
 *
 * @param all the responses in order of completion
 */
record Visits(List<Visit> all) {

  private static final int SERVED = 200;
  private static final int LIMITED = 429;

  /**
   * The number of consecutive successful requests that proves that the rate limit was removed. A
   * single success is not enough, because the limit also admits occasional requests.
   */
  static final int UNLIMITED_RUN = 5;

  Visits {
    all = List.copyOf(all);
  }

  /**
   * Returns the time from the policy change until every node had rejected a request, or empty if a
   * node has not rejected any request yet.
   */
  Optional<Duration> untilLimited(Collection<String> nodes, long changedNanos) {
    return slowest(nodes, changedNanos, node -> firstLimited(node, changedNanos));
  }

  /**
   * Returns the time from the policy change until the last node stopped enforcing the limit, or
   * empty if a node still enforces it. A node has stopped at the first of {@link #UNLIMITED_RUN}
   * consecutive successful requests.
   */
  Optional<Duration> untilUnlimited(Collection<String> nodes, long changedNanos) {
    return slowest(nodes, changedNanos, node -> startOfServedRun(since(node, changedNanos)));
  }

  /**
   * Returns an error message if the node served more requests than the limit allows between its
   * first rejection and the removal of the limit.
   *
   * @param rate the limit in requests per second, which is also the burst size
   */
  Optional<String> exceeded(String node, int rate, long addedNanos, long removedNanos) {
    long from = firstLimited(node, addedNanos).map(Visit::endNanos).orElse(addedNanos);
    long allowed = rate + (long) Math.ceil(rate * (removedNanos - from) / 1e9);
    long served =
        since(node, from).stream()
            .filter(visit -> visit.status() == SERVED && visit.endNanos() - removedNanos < 0)
            .count();
    return served > allowed
        ? Optional.of(
            node
                + " served "
                + served
                + " requests, but the rate limit allows only "
                + allowed
                + ".")
        : Optional.empty();
  }

  private Optional<Visit> firstLimited(String node, long fromNanos) {
    return since(node, fromNanos).stream().filter(visit -> visit.status() == LIMITED).findFirst();
  }

  private static Optional<Visit> startOfServedRun(List<Visit> visits) {
    int run = 0;
    for (int i = 0; i < visits.size(); i++) {
      run = visits.get(i).status() == SERVED ? run + 1 : 0;
      if (run == UNLIMITED_RUN) {
        return Optional.of(visits.get(i - run + 1));
      }
    }
    return Optional.empty();
  }

  private static Optional<Duration> slowest(
      Collection<String> nodes, long changedNanos, Function<String, Optional<Visit>> find) {
    List<Visit> found = nodes.stream().map(find).flatMap(Optional::stream).toList();
    return found.size() < nodes.size()
        ? Optional.empty()
        : found.stream()
            .map(visit -> Duration.ofNanos(visit.endNanos() - changedNanos))
            .max(Comparator.naturalOrder());
  }

  private List<Visit> since(String node, long fromNanos) {
    return all.stream()
        .filter(visit -> visit.node().equals(node) && visit.endNanos() - fromNanos > 0)
        .toList();
  }
}
