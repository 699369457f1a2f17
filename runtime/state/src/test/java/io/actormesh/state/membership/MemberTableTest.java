package io.actormesh.state.membership;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterRow.State;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the statements of the arbiter against PostgreSQL. */
@Tag("extended")
class MemberTableTest {

  private PostgresDatabase database;
  private final List<Client> clients = new ArrayList<>();

  /** A process with its own connection. */
  private final class Client {
    final NodeId id = new NodeId("host'" + clients.size() + ":1", clients.size() - 1);
    final ArbiterStore store;
    long renewal;
    long token;
    long bound = 120_000;
    List<ArbiterRow> predecessors = List.of();

    Client(String mesh) {
      store =
          new JdbcStateStore()
              .arbiter(
                  new StateSettings(database.url(), "shop", "", Path.of("unused"), 1, true), mesh);
      clients.add(this);
    }

    @CanIgnoreReturnValue
    ArbiterReply send(State state, Map<NodeId, State> changes, @Nullable List<ArbiterRow> claim) {
      return store.exchange(
          new ArbiterRequest(
              new ArbiterRow(id, state, ++renewal, 6_000, bound),
              token,
              Set.of(),
              changes,
              predecessors,
              claim));
    }

    @CanIgnoreReturnValue
    ArbiterRow renew() {
      return own(send(State.UP, Map.of(), null));
    }

    @CanIgnoreReturnValue
    State claim(ArbiterRow... expired) {
      renew();
      return own(send(State.UP, Map.of(), List.of(expired))).state();
    }

    @CanIgnoreReturnValue
    State change(Client other, State state) {
      return own(send(State.UP, Map.of(other.id, state), null)).state();
    }

    ArbiterRow rowOf(Client other) {
      return other.own(send(State.STARTING, Map.of(), null));
    }

    private ArbiterRow own(ArbiterReply reply) {
      return reply.rows().stream().filter(row -> row.id().equals(id)).findAny().orElseThrow();
    }
  }

  @BeforeEach
  void open() throws Exception {
    database = PostgresDatabase.create();
  }

  @AfterEach
  void close() {
    clients.forEach(client -> client.store.close());
    if (database != null) {
      database.close();
    }
  }

  @Test
  void oneOfTwoConcurrentClaimsOrRevocationsSucceeds() {
    for (int round = 0; round < 10; round++) {
      Client a = new Client("mesh" + round);
      Client b = new Client("mesh" + round);
      assertThat(race(a::claim, b::claim)).containsExactlyInAnyOrder(State.VOTER, State.UP);
      a.change(b, State.VOTER);
      b.change(a, State.VOTER);

      assertThat(race(() -> a.change(b, State.REVOKED), () -> b.change(a, State.REVOKED)))
          .containsExactlyInAnyOrder(State.VOTER, State.REVOKED);
      a.store.close();
      b.store.close();
    }
  }

  private static List<State> race(Supplier<State> first, Supplier<State> second) {
    CompletableFuture<State> other = CompletableFuture.supplyAsync(second);
    return List.of(first.get(), get(other));
  }

  @Test
  void claimFailsIfAVoterHasRenewedSinceItWasRead() {
    Client voter = new Client("shop");
    Client next = new Client("shop");
    voter.claim();
    ArbiterRow earlier = voter.renew();
    ArbiterRow latest = voter.renew();

    assertThat(next.claim(earlier)).isEqualTo(State.UP);
    assertThat(next.claim(latest)).isEqualTo(State.VOTER);
    assertThat(voter.claim(next.renew())).isEqualTo(State.STOPPED);
  }

  @Test
  void revokedRowIsNeitherRenewedNorAdmittedAgain() {
    Client voter = new Client("shop");
    Client revoked = new Client("shop");
    voter.claim();
    long renewal = revoked.renew().renewal();

    voter.change(revoked, State.REVOKED);
    voter.change(revoked, State.VOTER);

    assertThat(revoked.renew())
        .isEqualTo(new ArbiterRow(revoked.id, State.REVOKED, renewal, 6_000, 120_000));
  }

  @Test
  void oldRowsAreDeletedWithoutLosingTheTokenOrRestoringAVote() throws Exception {
    Client former = new Client("shop");
    former.token = 42;
    former.claim();
    former.send(State.STOPPED, Map.of(), null);
    new Client("shop").send(State.STARTING, Map.of(), null);
    database.execute("UPDATE actormesh_member SET changed = now() - interval '2 hours'");

    Client next = new Client("shop");
    next.token = next.send(State.STARTING, Map.of(), null).token();
    next.claim();

    assertThat(database.count("actormesh_member where mesh = 'shop'")).isEqualTo(1);
    assertThat(database.count("actormesh_member where mesh = '$bound'")).isEqualTo(1);
    assertThat(database.count("actormesh_member where token = 42")).isEqualTo(1);
    assertThat(former.renew().state()).isEqualTo(State.UP);
  }

  @Test
  void rowDeclaresTheBoundOfItsLastRenewalOrNone() throws Exception {
    Client member = new Client("shop");
    Client reader = new Client("shop");
    member.renew();
    assertThat(reader.rowOf(member).bound()).isEqualTo(120_000);

    member.bound = 19_000;
    member.renew();
    member.bound = 120_000;
    member.renewal = 0;
    member.renew();
    assertThat(reader.rowOf(member).bound()).as("after a late request").isEqualTo(19_000);

    database.execute("DELETE FROM actormesh_member WHERE mesh = '$bound'");
    assertThat(reader.rowOf(member).bound()).isEqualTo(ArbiterRow.UNLIMITED);
  }

  @Test
  void rowIsACopyFromItsRestoreUntilItsNextRenewal() throws Exception {
    Client member = new Client("shop");
    Client reader = new Client("shop");
    member.claim();
    database.execute("VACUUM (FULL, FREEZE) actormesh_member");
    assertThat(reader.rowOf(member).copied()).isFalse();

    // The dump comes from another server, on which the table had the same object IDs.
    database.execute("UPDATE actormesh_member SET token = token + 1 WHERE mesh = '$bound'");
    assertThat(reader.rowOf(member).copied()).isTrue();

    member.renew();
    assertThat(reader.rowOf(member).copied()).isFalse();
  }

  @Test
  void rowInAnotherTableIsACopy() throws Exception {
    Client member = new Client("shop");
    member.claim();

    database.execute(
        "CREATE TABLE restored (LIKE actormesh_member INCLUDING ALL);"
            + " INSERT INTO restored TABLE actormesh_member; DROP TABLE actormesh_member;"
            + " ALTER TABLE restored RENAME TO actormesh_member");

    assertThat(new Client("shop").rowOf(member).copied()).isTrue();
  }

  @Test
  void rowOfARepackedTableIsNoCopyWhicheverReleaseHasWrittenIt() throws Exception {
    Client member = new Client("shop");
    Client reader = new Client("shop");
    member.claim();

    reload();
    assertThat(reader.rowOf(member).copied()).isFalse();

    database.execute("UPDATE actormesh_member SET format = 1, token = 0 WHERE mesh = '$bound'");
    assertThat(reader.rowOf(member).copied()).isFalse();
  }

  @Test
  void rowWithoutABoundIsACopyAfterARestore() throws Exception {
    Client member = new Client("shop");
    Client reader = new Client("shop");
    member.claim();
    database.execute("UPDATE actormesh_member SET mesh = '$announcement' WHERE mesh = '$bound'");
    assertThat(reader.rowOf(member).copied()).isFalse();

    reload();

    assertThat(reader.rowOf(member).copied()).isTrue();
  }

  /** Replaces all rows in one transaction, as {@code pg_repack} and the restore of a dump do. */
  private void reload() throws Exception {
    database.execute(
        "CREATE TABLE dump AS TABLE actormesh_member; TRUNCATE actormesh_member;"
            + " INSERT INTO actormesh_member TABLE dump");
  }

  @Test
  void predecessorIsStoppedUnlessItHasRenewedSinceItWasRead() {
    Client former = new Client("shop");
    Client next = new Client("shop");
    former.claim();
    next.predecessors = List.of(former.renew());
    ArbiterRow latest = former.renew();
    assertThat(next.rowOf(former).state()).isEqualTo(State.VOTER);

    next.predecessors = List.of(latest);
    next.renew();

    assertThat(former.renew().state()).isEqualTo(State.STOPPED);
  }

  @Test
  void claimOfAFounderFailsIfAnUnlistedProcessIsUp() {
    Client founder = new Client("shop");
    founder.send(State.STARTING, Map.of(), null);
    ArbiterRow up = new Client("shop").renew();

    founder.send(State.STARTING, Map.of(), List.of());
    assertThat(founder.rowOf(founder).state()).isEqualTo(State.STARTING);

    founder.send(State.STARTING, Map.of(), List.of(up));
    assertThat(founder.rowOf(founder).state()).isEqualTo(State.VOTER);
  }

  @Test
  void rowOfALaterFormatIsRejected() throws Exception {
    new Client("shop").renew();
    database.execute("UPDATE actormesh_member SET format = 2");

    assertThatThrownBy(new Client("shop")::renew).hasMessageContaining("format 2 (expected: 1)");
  }
}
