package io.actormesh.membership.formation.arbiter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.database.DatabaseMatch;
import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The processes with another database that keep probing this member. This class is thread-safe. */
public final class Strangers {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Strangers.class);

  /**
   * The time for which a node on a copy may probe the original's members before it forms a mesh.
   */
  private static final long TOLERATED_MILLIS = 15_000;

  /** The time without a probe after which a process is forgotten. */
  private static final long MEMORY_MILLIS = 10_000;

  private record Stranger(String warning, long firstAt, long lastAt) {

    boolean isReported() {
      return lastAt - firstAt >= TOLERATED_MILLIS;
    }
  }

  @GuardedBy("this") private final Map<String, Stranger> byAddress = new TreeMap<>();

  public synchronized void onProbe(
      String address, String name, DatabaseReport own, DatabaseReport peer, long now) {
    expire(now);
    Stranger before = byAddress.remove(address);
    // The comparison is that of the joining node.
    DatabaseMatch match = DatabaseMatch.of(/* own= */ peer, /* peer= */ own, 0);
    if (match == DatabaseMatch.OTHER || match == DatabaseMatch.FORKED) {
      String warning = DatabaseDiagnosis.stranger(display(name, address), own, peer);
      Stranger current = new Stranger(warning, before == null ? now : before.firstAt(), now);
      byAddress.put(address, current);
      if (current.isReported() && before != null && !before.isReported()) {
        LOG.warn("{}", warning);
      }
    }
  }

  static String display(String name, String address) {
    return name.isEmpty() || name.equals(address) ? address : name + " (" + address + ")";
  }

  public synchronized List<String> warnings(long now) {
    expire(now);
    return byAddress.values().stream().filter(Stranger::isReported).map(Stranger::warning).toList();
  }

  @GuardedBy("this") private void expire(long now) {
    byAddress.values().removeIf(stranger -> now - stranger.lastAt() > MEMORY_MILLIS);
  }
}
