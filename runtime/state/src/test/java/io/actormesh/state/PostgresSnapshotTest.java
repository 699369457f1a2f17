package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the batched loading of snapshots from a real PostgreSQL. */
@Tag("extended")
class PostgresSnapshotTest {

  private static final String EMPTY = "empty";
  private static final String FAILED = "failed";

  private static PostgresDatabase database;
  private static ActorTestKit kit;

  @BeforeAll
  static void start() throws Exception {
    database = PostgresDatabase.create();
    StateSettings settings =
        new StateSettings(database.url(), "shop", "", Path.of("unused"), 4, true);
    new JdbcStateStore().prepare(settings);
    database.execute(
        """
        alter table snapshot rename to "Saved";
        alter table "Saved" rename column created to "when"
        """);
    Config config =
        ConfigFactory.parseString(
            """
            pekko.actor.provider = local
            pekko.actor.testkit.typed.system-shutdown-default = 60 s
            jdbc-snapshot-store.tables.snapshot { tableName = Saved, columnNames.created = when }
            """);
    kit =
        ActorTestKit.create(config.withFallback(new JdbcStateStore().persistenceConfig(settings)));
  }

  @AfterAll
  static void stop() {
    if (kit != null) {
      kit.shutdownTestKit();
    }
    if (database != null) {
      database.close();
    }
  }

  @Test
  void concurrentRecoveriesReceiveTheirLatestSnapshots() throws Exception {
    List<String> expected = new ArrayList<>();
    for (int actor = 0; actor < 60; actor++) {
      int snapshots = actor % 3;
      for (int number = 1; number <= snapshots; number++) {
        insert("actor-" + actor, number, actor + "/" + number);
      }
      expected.add(snapshots == 0 ? EMPTY : actor + "/" + snapshots);
    }

    List<CompletableFuture<String>> states = new ArrayList<>();
    for (int actor = 0; actor < expected.size(); actor++) {
      states.add(recover("actor-" + actor, SnapshotSelectionCriteria.latest()));
    }

    assertThat(states).map(state -> state.get(60, SECONDS)).isEqualTo(expected);
  }

  @Test
  void anUnreadableSnapshotFailsOnlyItsOwnActor() throws Exception {
    insert("readable", 1, "fine");
    insert("unreadable", 1, "broken");
    database.execute(
        "update \"Saved\" set snapshot_ser_id = -7 where persistence_id = 'unreadable'");

    List<CompletableFuture<String>> readable = new ArrayList<>();
    List<CompletableFuture<String>> unreadable = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      readable.add(recover("readable", SnapshotSelectionCriteria.latest()));
      unreadable.add(recover("unreadable", SnapshotSelectionCriteria.latest()));
    }

    assertThat(readable).map(state -> state.get(60, SECONDS)).containsOnly("fine");
    assertThat(unreadable).map(state -> state.get(60, SECONDS)).containsOnly(FAILED);
  }

  @Test
  void selectionCriteriaAreRespected() throws Exception {
    insert("bounded", 1, "first");
    insert("bounded", 2, "second");

    assertThat(recover("bounded", SnapshotSelectionCriteria.latest().withMaxSequenceNr(1)))
        .succeedsWithin(60, SECONDS)
        .isEqualTo("first");
  }

  /**
   * Inserts a string snapshot in the format of Pekko's built-in string serializer, whose ID is 20.
   */
  private static void insert(String id, int sequenceNumber, String state) throws Exception {
    database.execute(
        """
        insert into "Saved" (persistence_id, sequence_number, "when", snapshot_ser_id,
            snapshot_ser_manifest, snapshot_payload)
          values ('%s', %d, 1, 20, '', '%s')
        """
            .formatted(id, sequenceNumber, state));
  }

  private static CompletableFuture<String> recover(String id, SnapshotSelectionCriteria criteria) {
    CompletableFuture<String> recovered = new CompletableFuture<>();
    var unused = kit.spawn(new Recovering(id, criteria, recovered));
    return recovered;
  }

  /** An actor that only reports the state that it has recovered. */
  private static final class Recovering extends EventSourcedBehavior<String, String, String> {

    private final SnapshotSelectionCriteria criteria;
    private final CompletableFuture<String> recovered;

    Recovering(String id, SnapshotSelectionCriteria criteria, CompletableFuture<String> recovered) {
      super(PersistenceId.ofUniqueId(id));
      this.criteria = criteria;
      this.recovered = recovered;
    }

    @Override
    public String emptyState() {
      return EMPTY;
    }

    @Override
    public Recovery recovery() {
      return Recovery.withSnapshotSelectionCriteria(criteria);
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> Effect().none();
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), recovered::complete)
          .onSignal(RecoveryFailed.class, (state, failed) -> recovered.complete(FAILED))
          .build();
    }
  }
}
