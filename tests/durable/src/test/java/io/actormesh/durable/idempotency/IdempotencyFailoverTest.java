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
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the retries of deduplicated calls when their host is killed. */
@Tag("extended")
class IdempotencyFailoverTest {

  private static final String SETTINGS = "actormesh.keyed.partitions = 3\n";

  @Test
  void retryAfterACrashRunsTheCallOnlyIfItHadNotCommitted() {
    try (MeshCluster mesh = Purses.start(3, SETTINGS)) {
      Purses.awaitBalanced(mesh);
      MeshNode caller = mesh.node(0);
      MeshNode host = mesh.node(2);
      ServiceClient<Purse.Command> client = caller.asService().client(Purse.CONTRACT);
      String committed = Purses.keyOn(host);
      String consumed = Purses.keyOn(host);
      String uncommitted = Purses.keyOn(host);
      CompletionStage<Long> lost = add(client, committed, 5, Style.REPLY_LATER);
      CompletionStage<Long> delivery =
          add(Purses.inDelivery(client, "event"), consumed, 5, Style.REPLY_LATER);
      CompletionStage<Long> rerun = add(client, uncommitted, 5, Style.PERSIST_LATER);
      List<String> ids = List.of(committed, consumed, uncommitted);
      assertThat(ids).map(id -> Purses.balance(caller, id)).containsExactly(5L, 5L, 0L);

      mesh.kill(host);
      await().atMost(60, SECONDS).until(() -> Purse.runs(uncommitted).get() == 2);
      Purse.gate(uncommitted).complete(Done.done());

      MeshFailure failure = failure(lost);
      assertThat(failure.code()).isEqualTo(FailureCode.REPLY_LOST);
      assertThat(failure.started()).isEqualTo(Started.YES);
      assertThat(failure(delivery).code()).isEqualTo(FailureCode.REPLY_LOST);
      assertThat(get(rerun)).isEqualTo(5);
      assertThat(ids).map(id -> Purses.balance(caller, id)).containsOnly(5L);
      assertThat(Purse.runs(committed)).hasValue(1);
    }
  }

  @Tag("full")
  @Test
  void hostThatDoesNotDeduplicateGetsNeitherKeysNorRetries() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(3)
            .config(Purses.SETTINGS + SETTINGS)
            .each(
                (node, index) ->
                    node.host(
                        index == 2 ? Purse.CONTRACT : Purse.EARLIER_CONTRACT,
                        Purse.placement(),
                        Purse::create))
            .start()) {
      Purses.awaitBalanced(mesh);
      MeshNode caller = mesh.node(0);
      ServiceClient<Purse.Command> client = caller.asService().client(Purse.CONTRACT);
      String onEarlier = Purses.keyOn(mesh.node(1));
      String onCurrent = Purses.keyOn(mesh.node(2));

      assertThat(get(add(client, onEarlier, 1, Style.PLAIN))).isOne();
      assertThat(
              get(
                  add(
                      caller.asService().client(Purse.EARLIER_CONTRACT),
                      onCurrent,
                      1,
                      Style.PLAIN)))
          .isOne();
      for (var keyed :
          List.of(client.withIdempotencyKey("k"), Purses.inDelivery(client, "event"))) {
        MeshFailure failure = failure(add(keyed, onEarlier, 1, Style.PLAIN));
        assertThat(failure.code()).isEqualTo(FailureCode.INCOMPATIBLE);
        assertThat(failure.started()).isEqualTo(Started.NO);
      }

      CompletionStage<Long> dropped = add(client, onEarlier, 5, Style.REPLY_LATER);
      assertThat(Purses.balance(caller, onEarlier)).isEqualTo(6);
      mesh.network().drop(caller, mesh.node(1));
      assertThat(failure(dropped).code()).isEqualTo(FailureCode.ENDPOINT_LOST);

      CompletionStage<Long> moved = add(client, onCurrent, 5, Style.REPLY_LATER);
      assertThat(Purses.balance(caller, onCurrent)).isEqualTo(6);
      mesh.kill(mesh.node(2));
      assertThat(failure(moved).started()).isEqualTo(Started.MAYBE);
      assertThat(failure(moved)).hasMessageContaining("does not deduplicate");
      assertThat(List.of(Purse.runs(onEarlier).get(), Purse.runs(onCurrent).get())).containsOnly(2);
      Purse.gate(onEarlier).complete(Done.done());
    }
  }
}
