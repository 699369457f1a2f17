package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.telemetry.NodeWarning.Kind;
import io.actormesh.throttle.share.LimitHolder;
import java.util.Comparator;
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

  /** Returns a warning for each limit that is rejecting work now. */
  public List<NodeWarning> warnings() {
    return within(WARNING_NANOS)
        .map(LimitHolders::warning)
        .sorted(Comparator.comparing(NodeWarning::details))
        .toList();
  }

  private Stream<LimitHolder> within(long nanos) {
    long now = ticker.nowNanos();
    return holders.values().stream()
        .filter(each -> now - each.nanos() <= nanos)
        .map(Observation::holder);
  }

  private static NodeWarning warning(LimitHolder holder) {
    if (holder.key().isEmpty()) {
      String text = describe(holder, "");
      Kind kind = holder.limit().equals("overload") ? Kind.ADAPTIVE_LIMIT : Kind.FIXED_LIMIT;
      return NodeWarning.of(kind, holder.service(), text, text);
    }
    // Clients choose the keys, and the sentence is printed on terminals.
    String key = "key '" + holder.key().replaceAll("\\p{Cc}", "?") + "' of ";
    return NodeWarning.of(
        Kind.BUSY_KEY, holder.service(), describe(holder, "one key of "), describe(holder, key));
  }

  private static String describe(LimitHolder holder, String key) {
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

  /** Omits the keys, because the metrics need no credentials. */
  void writeMetrics(MetricWriter out) {
    for (LimitHolder holder : recent()) {
      out.with("limit", holder.limit())
          .with("service", holder.service())
          .with("operation", holder.operation())
          .gauge(
              "mesh_limit_held",
              "Amount that the largest holder held of a limit that rejected work in the last minute.",
              holder.held());
    }
  }
}
