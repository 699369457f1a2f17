package io.actormesh.durable.idempotency;

import static io.actormesh.durable.idempotency.Purses.add;
import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.idempotency.Purse.Style;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.test.Stages;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests of deduplicated operations that must pass on every supported database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class IdempotencyContract {

  private static final String TABLE = "actormesh_idempotency_key";

  String url;
  String id;
  MeshCluster mesh;

  /** Starts an empty database that accepts the user {@code shop}, and returns its URL. */
  abstract String startDatabase() throws Exception;

  abstract void stopDatabase() throws Exception;

  @BeforeAll
  void start() throws Exception {
    url = startDatabase();
    mesh = Purses.start(2, "actormesh.keyed.partitions = 2\n" + Sql.settings(url));
    Purses.awaitBalanced(mesh);
  }

  @AfterAll
  void stop() throws Exception {
    try {
      if (mesh != null) {
        mesh.close();
      }
    } finally {
      stopDatabase();
    }
  }

  /** Chooses a key on the second node, so that the first node's calls cross a link. */
  @BeforeEach
  void chooseKey() {
    id = Purses.keyOn(mesh.node(1));
  }

  ServiceClient<Purse.Command> remote() {
    return mesh.node(0).asService().client(Purse.CONTRACT);
  }

  ServiceClient<Purse.Command> keyed(String key) {
    return remote().withIdempotencyKey(key);
  }

  ServiceClient<Purse.Command> delivery() {
    return Purses.inDelivery(remote(), id);
  }

  long balance() {
    return Purses.balance(mesh.node(0), id);
  }

  String keys() {
    return TABLE + " where persistence_id = 'purse|" + id + "'";
  }

  @Test
  void concurrentRepeatsRunOnceAndCallsKeepTheirOrder() {
    List<CompletionStage<Long>> calls = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      calls.add(add(keyed("k" + i / 3), id, 1, Style.PLAIN));
    }
    CompletionStage<Long> read = remote().ask(replyTo -> new Purse.Get(id, replyTo));

    assertThat(calls.stream().map(Stages::get))
        .isEqualTo(IntStream.range(0, 30).mapToObj(i -> i / 3 + 1L).toList());
    assertThat(get(read)).isEqualTo(10);
    assertThat(Purse.runs(id)).hasValue(10);
  }

  @Tag("full")
  @Test
  void keysOfManyEntitiesAreBatchedAndIndependent() {
    for (int round = 0; round < 2; round++) {
      List<CompletionStage<Long>> calls =
          IntStream.range(0, 100)
              .mapToObj(i -> add(keyed("k"), id + i, i, i % 2 == 0 ? Style.PLAIN : Style.REJECT))
              .toList();
      for (int i = 0; i < 100; i += 2) {
        assertThat(get(calls.get(i))).isEqualTo(i);
        assertThat(failure(calls.get(i + 1))).hasMessageContaining("rejected in run 1");
      }
    }
  }

  @Test
  void sameKeyWithDifferentMessageIsRejected() {
    get(add(keyed("k"), id, 5, Style.PLAIN));

    MeshFailure failure = failure(add(keyed("k"), id, 6, Style.PLAIN));

    assertThat(failure.code()).isEqualTo(FailureCode.IDEMPOTENCY_KEY_REUSED);
    assertThat(failure.started()).isEqualTo(Started.NO);
    get(keyed("k").<Done>ask(replyTo -> new Purse.Tip(id, replyTo)));
    assertThat(balance()).isEqualTo(6);
  }

  @Test
  void keyCommitsWithTheEventsAndALateReplyIsStillStored() throws SQLException {
    get(add(remote(), id, 0, Style.PLAIN));
    ServiceClient<Purse.Command> impatient = keyed("k").withDeadline(Duration.ofSeconds(1));
    assertThat(failure(add(impatient, id, 5, Style.REPLY_LATER)).code())
        .isEqualTo(FailureCode.DEADLINE);
    assertThat(balance()).isEqualTo(5);
    assertThat(Sql.count(url, keys() + " and status = 1")).isOne();

    await()
        .atMost(30, SECONDS)
        .until(
            () ->
                failure(add(impatient, id, 5, Style.REPLY_LATER)).code() == FailureCode.REPLY_LOST);
    Purse.gate(id).complete(Done.done());

    await()
        .atMost(30, SECONDS)
        .ignoreExceptions()
        .until(() -> get(add(keyed("k"), id, 5, Style.REPLY_LATER)) == 5);
    assertThat(Purse.runs(id)).hasValue(2);
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "REPLY_FIRST"})
  void keyAndReplyAreDiscardedIfTheEventsAreRejected(Style style) throws SQLException {
    get(remote().<Long>ask(replyTo -> new Purse.Open(id, replyTo)));
    Sql.execute(url, "delete from event_journal where persistence_id = 'purse|" + id + "'");

    assertThat(failure(add(keyed("k"), id, 5, style)).code())
        .isEqualTo(FailureCode.STATE_UNAVAILABLE);

    assertThat(Sql.count(url, keys())).isZero();
    await().atMost(30, SECONDS).until(() -> Stages.succeeds(add(keyed("k"), id, 5, style)));
    assertThat(balance()).isEqualTo(5);
  }

  @Test
  void eventsAreRejectedIfAnotherHostHasCommittedTheKey() throws SQLException {
    CompletionStage<Long> call = add(keyed("k"), id, 5, Style.PERSIST_LATER);
    get(remote().<Long>ask(replyTo -> new Purse.Open(id, replyTo)));
    Sql.execute(url, "update " + keys().replace(" where ", " set owner = 7, status = 1 where "));

    Purse.gate(id).complete(Done.done());

    assertThat(failure(call).code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
    await().atMost(30, SECONDS).ignoreExceptions().until(() -> balance() == 1);
    assertThat(failure(add(keyed("k"), id, 5, Style.PERSIST_LATER)).code())
        .isEqualTo(FailureCode.REPLY_LOST);
  }

  @Tag("full")
  @Test
  void redeliveryRenewsItsKeyForAWeek() throws SQLException {
    String renewed = keys() + " and expires > current_timestamp + interval '6' day";
    get(delivery().<Done>ask(replyTo -> new Purse.Tip(id, replyTo)));
    assertThat(Sql.count(url, renewed)).isOne();
    Sql.execute(
        url,
        "update "
            + keys()
                .replace(" where ", " set expires = current_timestamp + interval '1' hour where "));

    get(delivery().<Done>ask(replyTo -> new Purse.Tip(id, replyTo)));

    await().atMost(30, SECONDS).until(() -> Sql.count(url, renewed) == 1);
  }

  @Tag("full")
  @Test
  void expiredKeyRunsAgainAndExpiredKeysAreDeleted() throws SQLException {
    ServiceClient<Purse.Command> impatient = keyed("k").withDeadline(Duration.ofSeconds(1));
    await()
        .atMost(30, SECONDS)
        .until(
            () ->
                Stages.succeeds(impatient.<Done>ask(replyTo -> new Purse.Tip(id, replyTo)))
                    && balance() == 2);
    get(add(keyed("kept"), id, 1, Style.PLAIN));
    String manyRows =
        url.startsWith("jdbc:h2") ? "system_range(1, 2500) n(x)" : "generate_series(1, 2500) n(x)";
    Sql.execute(
        url,
        "insert into "
            + TABLE
            + " select 'old|' || x, key_hash, format, owner, fingerprint, status, reply,"
            + " current_timestamp from "
            + manyRows
            + ", "
            + keys()
            + " and expires > current_timestamp + interval '1' minute");

    await()
        .atMost(30, SECONDS)
        .until(() -> Sql.count(url, keys() + " or persistence_id like 'old|%'") == 1);
  }

  @Test
  void erasingAnEntityDeletesItsKeys() throws SQLException {
    get(add(keyed("k"), id, 5, Style.PLAIN));

    assertThat(get(mesh.entities("purse").erase(id))).isEqualTo(2);

    assertThat(Sql.count(url, keys())).isZero();
    assertThat(get(add(keyed("k"), id, 6, Style.PLAIN))).isEqualTo(6);
  }
}
