package io.actormesh.membership.formation.join;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats the lookup while a node joins, and queries each contact point that it returns. */
final class DiscoveryRounds {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Supplier<CompletionStage<List<HostPort>>> lookup;
  private final Function<HostPort, CompletionStage<ContactReply>> query;
  private final DiscoveredCandidates candidates;
  private final Timers timers;
  private final Duration maxBackoff;
  private final BooleanSupplier isDone;
  private final Set<HostPort> queriesInFlight = ConcurrentHashMap.newKeySet();
  private volatile CompletionStage<List<HostPort>> lastLookup = new CompletableFuture<>();

  /**
   * Creates the rounds without starting them.
   *
   * @param maxBackoff the longest delay after a failed lookup
   */
  DiscoveryRounds(
      Supplier<CompletionStage<List<HostPort>>> lookup,
      Function<HostPort, CompletionStage<ContactReply>> query,
      DiscoveredCandidates candidates,
      Timers timers,
      Duration maxBackoff,
      BooleanSupplier isDone) {
    this.lookup = lookup;
    this.query = query;
    this.candidates = candidates;
    this.timers = timers;
    this.maxBackoff = maxBackoff.compareTo(INTERVAL) < 0 ? INTERVAL : maxBackoff;
    this.isDone = isDone;
  }

  void start() {
    run(INTERVAL);
  }

  /** Returns the most recent lookup, which may be in flight. */
  CompletionStage<List<HostPort>> lastLookup() {
    return lastLookup;
  }

  private void run(Duration backoff) {
    if (isDone.getAsBoolean()) {
      return;
    }
    // The composition turns an exception of a discovery method into a failed lookup.
    lastLookup = CompletableFuture.completedStage(lookup).thenCompose(Supplier::get);
    var unused = lastLookup.whenComplete((found, failure) -> onLookup(found, backoff));
  }

  private void onLookup(@Nullable List<HostPort> found, Duration backoff) {
    candidates.onLookup(found, timers.nowMillis());
    if (found == null) {
      Duration next = Collections.min(List.of(backoff.multipliedBy(2), maxBackoff));
      timers.schedule(backoff, () -> run(next));
      return;
    }
    timers.schedule(INTERVAL, this::start);
    found.stream().filter(queriesInFlight::add).forEach(this::query);
  }

  private void query(HostPort contact) {
    var unused =
        CompletableFuture.completedStage(contact)
            .thenCompose(query)
            .whenComplete(
                (reply, failure) -> {
                  candidates.onReply(contact, reply);
                  queriesInFlight.remove(contact);
                });
  }
}
