package io.actormesh.testkit;

import io.actormesh.router.KeyHash;
import io.actormesh.runtime.fault.FaultSource.Fault;
import io.actormesh.runtime.fault.FaultSource.Point;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An injection of faults that {@link MeshCluster#injectFaults} has started. It remains readable
 * after it has ended. Thread-safe. No setting or request can enable these faults.
 *
 * <p>A hash of the seed, kind, service, operation, key and occurrence selects about one occurrence
 * in four, and never two in a row. For an event or a reminder, the name of the consumer or reminder
 * takes the place of the operation. Occurrences are counted from the start of the injection.
 *
 * <p>The seed does not control threads. Concurrent calls to one operation and key can therefore
 * exchange their faults, and {@link FaultKind#RECOVERY} is skipped if the entity is busy. A view
 * folds the whole batch that contains a selected event twice and stores one result. The size of a
 * batch depends on timing.
 *
 * <ul>
 *   <li>Local calls, remote calls and calls through the ingress get faults, but calls to external
 *       services do not. One-way calls and calls with streams never lose their replies.
 *   <li>Except in an outage, retries, redelivered events and the calls that they make are neither
 *       refused nor lost, so the faults cannot use up a {@code max-attempts} above 1.
 *   <li>The faults eject no endpoints. Their retries have no backoff and do not use the retry
 *       budget.
 *   <li>A lost reply can fail the handler of an event or a reminder, which is then delivered again
 *       after the usual backoff.
 *   <li>Both deliveries of a repeated event share the consumer's timeout.
 * </ul>
 */
public final class SeededFaults implements AutoCloseable {

  private static final int MAX_LISTED = 1000;

  private final FaultPlan plan;
  private final Map<Site, Long> occurrences = new HashMap<>();
  private final List<String> listed = new ArrayList<>();
  private final Map<Site, Outage> outages = new HashMap<>();
  private final InstantSource clock;
  private long applied;
  private boolean closed;

  private record Outage(Point point, Instant start) {}

  /** The place of a fault. Each site counts its own occurrences, independently of other threads. */
  private record Site(FaultKind kind, String service, String operation, String key) {

    /**
     * Returns whether an occurrence has a fault. One in four has, and never two in a row, so a
     * caller that repeats a failed call makes progress.
     */
    boolean hasFault(long seed, long occurrence) {
      long hash = KeyHash.mix(seed);
      for (String part : List.of(kind.name(), service, operation, key)) {
        hash = KeyHash.mix(hash + KeyHash.of(part));
      }
      return KeyHash.mix(hash + occurrence) < 0 && KeyHash.mix(hash + occurrence - 1) >= 0;
    }

    String describe(long occurrence) {
      String entity = key.isEmpty() ? "" : ", key " + key;
      return kind + " " + service + "/" + operation + entity + ", occurrence " + occurrence;
    }
  }

  SeededFaults(FaultPlan plan, InstantSource clock) {
    this.clock = clock;
    this.plan = plan;
  }

  /** Returns the seed, for {@link FaultPlan#seeded} or the system property. */
  public long seed() {
    return plan.seed();
  }

  /**
   * Returns a text with the seed and the faults that have been applied so far, one per line and in
   * their order. It lists at most 1,000 faults. The format may change between releases.
   */
  public synchronized String report() {
    StringBuilder text = new StringBuilder(summary());
    listed.forEach(line -> text.append("\n  ").append(line));
    if (applied > listed.size()) {
      text.append("\n  and ").append(applied - listed.size()).append(" more");
    }
    return text.toString();
  }

  /** Ends the injection. Retries and redeliveries that its faults have caused still complete. */
  @Override
  public synchronized void close() {
    closed = true;
    occurrences.clear();
    outages.clear();
  }

  synchronized String summary() {
    return "Seeded faults: "
        + applied
        + " applied with seed "
        + seed()
        + ". Replay them with -D"
        + FaultPlan.SEED_PROPERTY
        + "="
        + seed()
        + ". The seed repeats the faults, but not the thread schedule.";
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** Counts an occurrence, and returns its fault if it has one. */
  synchronized Optional<Fault> next(FaultKind kind, String service, String operation, String key) {
    if (closed || !plan.includes(kind, service)) {
      return Optional.empty();
    }
    Site site = new Site(kind, service, operation, key);
    long occurrence = occurrences.merge(site, 1L, Long::sum);
    return site.hasFault(seed(), occurrence)
        ? Optional.of(() -> tryRecord(site, occurrence))
        : Optional.empty();
  }

  /**
   * Implements {@link io.actormesh.runtime.fault.FaultSource#outage}. Each site has at most one
   * outage.
   */
  synchronized Optional<Point> outage(String service, String operation, String key, boolean first) {
    Site site = new Site(FaultKind.OUTAGE, service, operation, key);
    if (first
        && !outages.containsKey(site)
        && next(FaultKind.OUTAGE, service, operation, key).map(Fault::tryApply).orElse(false)) {
      boolean refuses = KeyHash.mix(seed() + KeyHash.of(site.describe(0))) < 0;
      outages.put(site, new Outage(refuses ? Point.ATTEMPT : Point.REPLY, clock.instant()));
    }
    return Optional.ofNullable(outages.get(site))
        .filter(
            outage ->
                Duration.between(outage.start(), clock.instant()).compareTo(plan.outage()) < 0)
        .map(Outage::point);
  }

  synchronized boolean hasHadOutage() {
    return !outages.isEmpty();
  }

  private synchronized boolean tryRecord(Site site, long occurrence) {
    if (closed) {
      return false;
    }
    if (++applied <= MAX_LISTED) {
      listed.add(site.describe(occurrence));
    }
    return true;
  }
}
