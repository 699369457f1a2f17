package io.actormesh.router.traffic;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the endpoint to which a session is bound (session affinity). A draining or zero-weight
 * endpoint keeps its sessions, but an ejected endpoint does not. Thread-safe.
 */
public final class SessionEndpoints {

  private final EndpointSet endpoints;
  private final BiPredicate<Endpoint, RoutedCall> admitted;
  // The table is created lazily because most services do not use sessions.
  private volatile @Nullable Table table;

  /**
   * Creates a lookup over the given endpoints.
   *
   * @param admitted tests whether the traffic rules allow a call to be sent to an endpoint
   */
  public SessionEndpoints(EndpointSet endpoints, BiPredicate<Endpoint, RoutedCall> admitted) {
    this.endpoints = endpoints;
    this.admitted = admitted;
  }

  /**
   * Returns the endpoint to which the call's session is bound, or empty if the session is unbound
   * or the endpoint cannot accept the call.
   */
  public Optional<Endpoint> find(RoutedCall call) {
    long boundHash = call.bound();
    if (boundHash == 0) {
      return Optional.empty();
    }
    Table current = table;
    if (current == null) {
      current = new Table(endpoints);
      table = current;
    }
    Endpoint found = current.find(boundHash);
    return found != null && accepts(found, call) ? found.picked() : Optional.empty();
  }

  private boolean accepts(Endpoint endpoint, RoutedCall call) {
    return (endpoint.selectable() || endpoint.lastResort())
        && !call.tried(endpoint)
        && admitted.test(endpoint, call);
  }

  /** The endpoints sorted by the hash of their ID, for binary search. */
  private static final class Table {

    private final Endpoint[] sorted;
    private final long[] hashes;

    Table(EndpointSet endpoints) {
      this.sorted = endpoints.endpoints().toArray(Endpoint[]::new);
      Arrays.sort(sorted, Comparator.comparingLong(endpoint -> endpoint.id().hash()));
      this.hashes = Arrays.stream(sorted).mapToLong(endpoint -> endpoint.id().hash()).toArray();
    }

    @Nullable Endpoint find(long hash) {
      int index = Arrays.binarySearch(hashes, hash);
      return index < 0 ? null : sorted[index];
    }
  }
}
