package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.reply;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Command;
import io.actormesh.fixtures.Ledger.Overdrawn;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.entity.EntityEvent;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends seeded bursts of commands to a few accounts, under failed commits, lost connections, a
 * drain and a crash. Every outcome must match one sequential run of the stored events.
 */
@Tag("full")
class SequentialModelTest {

  private static final List<String> ACCOUNTS = List.of("ann", "bob", "eve");
  private static final int ROUNDS = 120;

  /** A call, whose name is empty if it is a read. */
  private record Call(String id, String name, CompletableFuture<Balance> outcome) {}

  private final List<Call> calls = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void everyOutcomeMatchesTheStoredEvents(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    try (PostgresDatabase database = PostgresDatabase.create();
        MeshCluster mesh =
            MeshCluster.builder()
                .nodes(3)
                .config(database.settings() + "actormesh.keyed.partitions = 6")
                .each((node, index) -> Ledger.host(node))
                .start()) {
      database.execute(
          """
          create function refuse() returns trigger language plpgsql as 'begin raise exception ''refused''; end';
          create trigger refuse before insert on event_journal for each row
            when (position('refused' in new.event_payload) > 0) execute function refuse()
          """);
      ServiceClient<Command> client = mesh.node(0).asService().client(Ledger.CONTRACT);
      List<MeshNode> nodes = mesh.nodes();
      for (int round = 0; round < ROUNDS; round++) {
        int before = calls.size();
        for (int i = 0; i < 30; i++) {
          send(client, random, round + "-" + i);
        }
        if (round == ROUNDS / 3) {
          mesh.kill(nodes.get(2));
        } else if (round == 2 * ROUNDS / 3) {
          mesh.drain(nodes.get(1));
        } else if (random.nextInt(25) == 0) {
          database.execute(
              "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and query like '%INSERT INTO%event_journal%' and pid <> pg_backend_pid()");
        }
        calls.subList(before, calls.size()).forEach(call -> Stages.succeeds(call.outcome()));
        await()
            .atMost(90, SECONDS)
            .pollDelay(Duration.ZERO)
            .until(
                () -> ACCOUNTS.stream().allMatch(id -> Stages.succeeds(Ledger.read(client, id))));
      }

      for (String id : ACCOUNTS) {
        verify(id, stored(mesh, id), get(Ledger.read(client, id)));
      }
      long events = database.count("event_journal where persistence_id like 'ledger|%'");
      long commits =
          database.count(
              "(select distinct persistence_id, xmin::text from event_journal where persistence_id like 'ledger|%') commits");
      System.out.println(
          "RESULT "
              + calls.size()
              + " calls stored "
              + events
              + " events in "
              + commits
              + " commits");
      assertThat(commits).isLessThan(events);
    }
  }

  private void send(ServiceClient<Command> client, SplittableRandom random, String name) {
    String id = ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
    long cents = random.nextLong(-12, 10);
    int kind = random.nextInt(200);
    if (kind < 40) {
      calls.add(new Call(id, "", Ledger.read(client, id)));
    } else if (kind < 80) {
      for (int copy = 0; copy < 2; copy++) {
        calls.add(
            new Call(id, name, Ledger.postOnce(client.withIdempotencyKey(name), id, name, cents)));
      }
    } else if (kind < 110) {
      calls.add(new Call(id, name, Ledger.postOnce(client, id, name, cents)));
    } else {
      String special =
          kind == 110 ? "refused" : kind == 111 ? "throw" : kind == 112 ? "unfoldable" : name;
      calls.add(new Call(id, special, Ledger.post(client, id, special, cents)));
    }
  }

  private static List<Posted> stored(MeshCluster mesh, String id) throws Exception {
    ObjectMapper json = new ObjectMapper();
    List<Posted> events = new ArrayList<>();
    List<EntityEvent> page;
    do {
      page = get(mesh.entities("ledger").events(id, events.size() + 1L, 500));
      for (EntityEvent event : page) {
        events.add(json.readValue(event.json(), Posted.class));
      }
    } while (!page.isEmpty());
    return events;
  }

  private void verify(String id, List<Posted> events, Balance last) {
    Map<String, Balance> afterEvent = new HashMap<>();
    Map<Long, Balance> byDigest = new HashMap<>(Map.of(0L, Balance.EMPTY));
    Balance model = Balance.EMPTY;
    for (Posted event : events) {
      model = model.after(event);
      assertThat(model.cents()).as("the balance after %s", event).isNotNegative();
      assertThat(afterEvent.put(event.name(), model)).as("a second %s", event).isNull();
      byDigest.put(model.digest(), model);
    }
    assertThat(last).isEqualTo(model);
    assertThat(afterEvent).doesNotContainKeys("refused", "throw");

    for (Call call : calls.stream().filter(each -> each.id().equals(id)).toList()) {
      Throwable failure =
          call.outcome()
              .handle((balance, thrown) -> Optional.ofNullable(thrown))
              .join()
              .orElse(null);
      if (failure == null) {
        Balance reply = call.outcome().join();
        assertThat(reply)
            .as("the reply to '%s'", call.name())
            .isEqualTo(
                call.name().isEmpty() ? byDigest.get(reply.digest()) : afterEvent.get(call.name()));
      } else if (StageFailures.unwrap(failure).getCause() instanceof Overdrawn rejection) {
        assertThat(byDigest)
            .as("the state that has rejected %s", call.name())
            .containsKey(Long.valueOf(String.valueOf(rejection.getMessage())));
        assertThat(afterEvent).doesNotContainKey(call.name());
      }
    }
  }
}
