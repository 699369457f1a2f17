package io.actormesh.state.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.typesafe.config.Config;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/**
 * The highest sequence numbers that the snapshot store reads together with the snapshots. An actor
 * without events after its snapshot, such as that of a new key, then recovers in one round trip. A
 * probe serves only the recovery that has started it. This class is thread-safe.
 */
public final class JournalProbes implements Extension {
  private static final String JOURNAL = "jdbc-journal";
  private static final String SNAPSHOTS = "jdbc-snapshot-store";
  private static final String DATABASE = "use-shared-db";

  /** A limit is needed because an actor can stop between its snapshot and its replay. */
  private static final int MAX_PROBES = 1024;

  private static final AbstractExtensionId<JournalProbes> ID =
      new AbstractExtensionId<>() {
        @Override
        public JournalProbes createExtension(ExtendedActorSystem system) {
          return new JournalProbes(system.settings().config());
        }
      };

  /** One read of an actor's highest sequence number. */
  public static final class Probe {
    private final ActorRef actor;
    private volatile long highest = JournalTable.WRITE_OPEN;

    private Probe(ActorRef actor) {
      this.actor = actor;
    }

    public void complete(long number) {
      highest = number;
    }
  }

  private final boolean sharesDatabase;

  @GuardedBy("this") private final Map<String, Probe> byId = new LinkedHashMap<>();

  JournalProbes(Config config) {
    Config journal = config.getConfig(JOURNAL);
    Config snapshots = config.getConfig(SNAPSHOTS);
    sharesDatabase =
        config.getString("pekko.persistence.journal.plugin").equals(JOURNAL)
            && journal.getString("class").equals(PostgresJournal.class.getName())
            && journal.hasPath(DATABASE)
            && snapshots.hasPath(DATABASE)
            && journal.getString(DATABASE).equals(snapshots.getString(DATABASE));
  }

  public static JournalProbes of(ActorSystem system) {
    return ID.get(system);
  }

  /** Returns whether the default plugins use one PostgreSQL database. */
  public boolean sharesDatabase() {
    return sharesDatabase;
  }

  /** Returns whether a plugin is one of the two default plugins, and these share a database. */
  boolean includes(ActorRef plugin) {
    String name = plugin.path().name();
    return sharesDatabase && (name.equals(JOURNAL) || name.equals(SNAPSHOTS));
  }

  /** Registers a probe, whose query must start afterward. */
  public synchronized Probe begin(String id, ActorRef actor) {
    Probe probe = new Probe(actor);
    byId.remove(id);
    byId.put(id, probe);
    if (byId.size() > MAX_PROBES) {
      byId.remove(byId.keySet().iterator().next());
    }
    return probe;
  }

  /** Discards a probe, because it may have missed a write of the actor's predecessor. */
  synchronized void onWriteEnded(String id) {
    byId.remove(id);
  }

  /** Removes an actor's probe, and returns whether it has found exactly this highest number. */
  synchronized boolean confirms(String id, ActorRef actor, long highest) {
    Probe probe = byId.remove(id);
    return probe != null && probe.actor.equals(actor) && probe.highest == highest;
  }
}
