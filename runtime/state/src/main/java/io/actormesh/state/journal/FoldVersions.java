package io.actormesh.state.journal;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.host.actor.SupervisorNames;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.ProbedFunctions;
import io.actormesh.runtime.state.ReplayCheck;
import io.actormesh.runtime.state.StoredSnapshots;
import io.actormesh.runtime.state.StoredSnapshots.Candidate;
import io.actormesh.runtime.state.StoredSnapshots.Clearance;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.jdbc.snapshot.dao.DefaultSnapshotDao;
import org.jspecify.annotations.Nullable;

/**
 * The entities of an actor system that are pure functions, and the capabilities of its plugins.
 * Pekko tells a snapshot store only the actor and its persistence ID. This class is thread-safe.
 */
public final class FoldVersions implements Extension {

  private static final AbstractExtensionId<FoldVersions> ID =
      new AbstractExtensionId<>() {
        @Override
        public FoldVersions createExtension(ExtendedActorSystem system) {
          return new FoldVersions(system.settings().config(), ApplicationClock.of(system));
        }
      };

  /** The IDs with one prefix in one service, which is empty for an actor outside any service. */
  private record Range(String service, String prefix) {}

  private final Map<Range, EntityFunctions<?>> byRange = new ConcurrentHashMap<>();
  private final boolean preparesEvents;
  private final boolean versionsSnapshots;
  private final ReplayCheck replayCheck;
  private final InstantSource clock;
  private final boolean hasOwnJournal;

  /** The clearance of each actor that has recovered from a snapshot. */
  private final Map<ActorRef, Clearance> clearances =
      Collections.synchronizedMap(new WeakHashMap<>());

  private volatile StoredSnapshots.@Nullable Listener listener;

  private FoldVersions(Config config, InstantSource clock) {
    this.clock = clock;
    replayCheck = ReplayCheck.of(config);
    Config journal = plugin(config, "journal");
    Config snapshots = plugin(config, "snapshot-store");
    hasOwnJournal =
        hasClass(journal, PostgresJournal.class) || hasClass(journal, PortableJournal.class);
    // An event adapter is selected by the class of the event, and must see it before its encoding.
    preparesEvents = hasOwnJournal && !BatchingJournal.hasEventAdapters(journal);
    versionsSnapshots =
        hasClass(snapshots, SnapshotPlugin.class)
            && snapshots.getString("dao").equals(DefaultSnapshotDao.class.getName());
  }

  private static Config plugin(Config config, String kind) {
    String path = config.getString("pekko.persistence." + kind + ".plugin");
    return path.isEmpty() || !config.hasPath(path) ? ConfigFactory.empty() : config.getConfig(path);
  }

  private static boolean hasClass(Config plugin, Class<?> type) {
    return plugin.hasPath("class") && plugin.getString("class").equals(type.getName());
  }

  public static FoldVersions of(ActorSystem system) {
    return ID.get(system);
  }

  /** Returns whether the journal accepts a {@code PreparedEvent}. */
  public boolean preparesEvents() {
    return preparesEvents;
  }

  /** Returns whether the snapshot store keeps the version of a fold. */
  public boolean versionsSnapshots() {
    return versionsSnapshots;
  }

  public ReplayCheck replayCheck() {
    return replayCheck;
  }

  public InstantSource clock() {
    return clock;
  }

  public void register(ActorPath actor, EntityFunctions<?> functions) {
    byRange.put(new Range(SupervisorNames.serviceOf(actor), functions.idPrefix()), functions);
    ProbedFunctions.onStart(functions);
  }

  public void listen(StoredSnapshots.Listener newListener) {
    // A verification reads the events with the queries of that journal.
    listener = hasOwnJournal ? newListener : null;
  }

  /** Returns the snapshot from which an entity recovers, which is empty if it is wrong. */
  CompletionStage<Optional<SelectedSnapshot>> verify(
      ActorRef actor, EntityFunctions<?> functions, String id, Optional<SelectedSnapshot> found) {
    StoredSnapshots.Listener verifier = listener;
    if (found.isEmpty()) {
      clearances.remove(actor);
      onSnapshot(actor.path(), functions, id, 0);
      return completedStage(found);
    }
    SnapshotMetadata snapshot = found.get().metadata();
    Candidate candidate =
        new Candidate(
            functions,
            id.substring(functions.idPrefix().length()),
            snapshot.sequenceNr(),
            snapshot.timestamp(),
            FoldSnapshots.codeOf(snapshot));
    CompletionStage<Optional<Clearance>> cleared =
        verifier == null
            ? completedStage(Optional.of(() -> ""))
            : verifier.onRecovery(SupervisorNames.serviceOf(actor.path()), candidate);
    return cleared.thenApply(
        clearance -> {
          clearances.compute(actor, (same, earlier) -> clearance.orElse(null));
          return clearance.flatMap(granted -> found);
        });
  }

  /** Returns the code to name in an entity's snapshot, or an empty string if it is unverified. */
  CompletionStage<String> codeOf(ActorRef actor, EntityFunctions<?> functions) {
    StoredSnapshots.Listener verifier = listener;
    Clearance clearance = clearances.get(actor);
    if (clearance != null || verifier == null) {
      return completedStage(clearance == null ? "" : clearance.code());
    }
    return verifier.code(SupervisorNames.serviceOf(actor.path()), functions);
  }

  /** Reports the snapshot that an entity has saved, or 0 if it recovers without one. */
  void onSnapshot(ActorPath actor, EntityFunctions<?> functions, String id, long sequenceNumber) {
    StoredSnapshots.Listener verifier = listener;
    if (verifier != null) {
      String key = id.substring(functions.idPrefix().length());
      verifier.onSnapshot(SupervisorNames.serviceOf(actor), key, sequenceNumber);
    }
  }

  /** Returns the functions of the actor with a persistence ID, or null if it has none. */
  @Nullable EntityFunctions<?> find(ActorPath actor, String id) {
    String service = byRange.isEmpty() ? "" : SupervisorNames.serviceOf(actor);
    EntityFunctions<?> found = null;
    for (Map.Entry<Range, EntityFunctions<?>> each : byRange.entrySet()) {
      String prefix = each.getKey().prefix();
      if (each.getKey().service().equals(service)
          && id.startsWith(prefix)
          && (found == null || prefix.length() > found.idPrefix().length())) {
        found = each.getValue();
      }
    }
    return found;
  }
}
