package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.throttle.share.LimitHolder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The largest holders of the limits that have recently rejected work on this node. Thread-safe. */
public final class LimitHolders {
  /** The time for which metrics show a holder, which covers the usual scrape intervals. */
  private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The time for which a rejection causes a warning, which covers a run of the mesh check. */
  private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long UPDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int MAX_HOLDERS = 256;

  private record Id(String limit, String service, String operation) {}

  private record Observation(LimitHolder holder, long nanos) {}

  private final Map<Id, Observation> holders = new ConcurrentHashMap<>();
  private final Ticker ticker;

  public LimitHolders(Ticker ticker) {
    this.ticker = ticker;
  }

  /** Records the largest holder of a limit that has just rejected work. */
  public void record(LimitHolder holder) {
    long now = ticker.nowNanos();
    Id id = new Id(holder.limit(), holder.service(), holder.operation());
    Observation previous = holders.get(id);
    if (previous == null) {
      holders.values().removeIf(each -> now - each.nanos() > RETENTION_NANOS);
    }
    if (previous == null ? holders.size() < MAX_HOLDERS : now - previous.nanos() > UPDATE_NANOS) {
      holders.put(id, new Observation(holder, now));
    }
  }

  /** Returns the holders of the last minute. */
  public List<LimitHolder> recent() {
    return within(RETENTION_NANOS).toList();
  }

  /** Returns a sentence for each limit that is rejecting work now. */
  public List<String> warnings() {
    return within(WARNING_NANOS).map(LimitHolders::describe).sorted().toList();
  }

  private Stream<LimitHolder> within(long nanos) {
    long now = ticker.nowNanos();
    return holders.values().stream()
        .filter(each -> now - each.nanos() <= nanos)
        .map(Observation::holder);
  }

  private static String describe(LimitHolder holder) {
    // Clients choose the keys, and the sentence is printed on terminals.
    String key =
        holder.key().isEmpty() ? "" : "key '" + holder.key().replaceAll("\\p{Cc}", "?") + "' of ";
    if (holder.capacity() == 0 && !key.isEmpty()) {
      return "The wait for a busy key is rejecting work, and "
          + key
          + holder.path()
          + " holds a queue of calls that cannot finish before their deadline.";
    }
    return String.format(
        Locale.ROOT,
        "The limit %s (%d) is rejecting work, and %s%s holds at least %d of it.",
        holder.limit(),
        holder.capacity(),
        key,
        holder.path(),
        holder.held());
  }

  /** Returns whether one of the {@link #warnings} is about a single entity. */
  public static boolean namesKey(String warning) {
    return warning.contains("rejecting work, and key '");
  }

  /**
   * Removes the entity keys from one of the {@link #warnings}, or from a warning about an overdue
   * handoff. Other text is returned unchanged.
   */
  public static String withoutKey(String warning) {
    return warning
        .replaceFirst("(?s)rejecting work, and key '.*' of ", "rejecting work, and one key of ")
        .replaceFirst("(?s)( frees its key\\.) Keys: '.*", "$1");
  }

  void writeMetrics(MetricWriter out) {
    for (LimitHolder holder : recent()) {
      out.with("limit", holder.limit())
          .with("service", holder.service())
          .with("operation", holder.operation())
          .with("key", holder.key())
          .gauge(
              "mesh_limit_held",
              "Amount that the largest holder held of a limit that rejected work in the last minute.",
              holder.held());
    }
  }
}
