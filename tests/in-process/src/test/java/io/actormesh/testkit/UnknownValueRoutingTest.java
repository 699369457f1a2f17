package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.Placement;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests calls with a value that only one of two hosts knows, as during a rolling update. */
@Tag("extended")
class UnknownValueRoutingTest {

  sealed interface Old {
    record Close(String id, ActorRef<String> replyTo) implements Old {}

    record Pay(long amount) implements Old {}

    record Upload(Source<Old.Item, NotUsed> items, ActorRef<String> replyTo) implements Old {}

    record Item(String name) {}
  }

  sealed interface New {
    record Close(String id, boolean dryRun, Optional<String> note, ActorRef<String> replyTo)
        implements New {}

    record Pay(long cents) implements New {}

    record Upload(Source<New.Item, NotUsed> items, ActorRef<String> replyTo) implements New {}

    record Item(String name, int discount) {}
  }

  private static final int CALLS = 20;
  private static final List<Long> PAYMENTS = new CopyOnWriteArrayList<>();

  @SuppressWarnings("NullAway.Init")
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(3)
            .config("actormesh.services.both.balance.algorithm = round-robin")
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.host(before("both"), UnknownValueRoutingTest::oldHost);
                    node.host(before("plain"), UnknownValueRoutingTest::oldHost);
                    node.host(
                        before("single"), Placement.single(), UnknownValueRoutingTest::oldHost);
                    node.host(before("keyed"), Placement.keyed(), key -> oldHost());
                  } else if (index == 1) {
                    node.host(
                        ServiceContract.of("both", New.class), UnknownValueRoutingTest::newHost);
                  }
                })
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  @Test
  void callWithANewValueReachesOnlyTheHostThatKnowsIt() throws Exception {
    for (int call = 0; call < CALLS; call++) {
      assertThat(get(close(client("both"), true))).isEqualTo("new true");
    }
  }

  @Test
  void callWithoutANewValueReachesBothHosts() throws Exception {
    Set<String> replies = new HashSet<>();
    for (int call = 0; call < 1000 && replies.size() < 2; call++) {
      replies.add(get(close(client("both"), false)));
    }
    assertThat(replies).containsExactlyInAnyOrder("old", "new false");
  }

  @Test
  void oneWayMessageWithARenamedFieldKeepsItsValue() throws Exception {
    for (int call = 0; call < CALLS; call++) {
      get(client("both").tell(new New.Pay(500)));
    }
    await().untilAsserted(() -> assertThat(PAYMENTS).hasSize(CALLS).containsOnly(500L));
  }

  @Test
  void callFailsAsNotStartedIfNoHostKnowsItsValue() throws Exception {
    for (ServiceClient<New> client :
        List.of(client("plain"), client("single"), client("keyed").forKey("a"))) {
      assertThat(get(close(client, false))).isEqualTo("old");
      assertIncompatible(close(client, true), "$.dryRun");
      assertIncompatible(client.tell(new New.Pay(500)), "$.cents");
    }
  }

  @Test
  void requestStreamPrefersTheHostThatKnowsItsElements() throws Exception {
    for (int call = 0; call < 4; call++) {
      assertThat(get(upload("both", 5))).isEqualTo("[Item[name=a, discount=5]]");
    }
  }

  @Test
  void requestStreamToAnOldHostFailsAtItsFirstUnknownValue() throws Exception {
    assertThat(get(upload("plain", 0))).isEqualTo("[Item[name=a]]");
    assertThat(get(upload("plain", 5))).contains("$.discount");
  }

  private static void assertIncompatible(CompletionStage<?> call, String field) {
    assertThatThrownBy(() -> get(call))
        .cause()
        .hasMessageContainingAll(field, "@JsonIgnoreProperties")
        .isInstanceOfSatisfying(
            MeshFailure.class,
            failure -> {
              assertThat(failure.code()).isEqualTo(FailureCode.INCOMPATIBLE);
              assertThat(failure.started()).isEqualTo(Started.NO);
            });
  }

  private static CompletionStage<String> close(ServiceClient<New> client, boolean dryRun) {
    return client.ask(to -> new New.Close("a", dryRun, Optional.empty(), to));
  }

  private static CompletionStage<String> upload(String service, int discount) {
    return client(service)
        .ask(to -> new New.Upload(Source.single(new New.Item("a", discount)), to));
  }

  private static ServiceClient<New> client(String service) {
    return mesh.node(2).asService().client(ServiceContract.of(service, New.class));
  }

  private static ServiceContract<Old> before(String service) {
    return ServiceContract.of(service, Old.class);
  }

  private static Behavior<Old> oldHost() {
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof Old.Close close) {
            close.replyTo().tell("old");
          } else if (message instanceof Old.Pay pay) {
            PAYMENTS.add(pay.amount());
          } else if (message instanceof Old.Upload upload) {
            reply(upload.items().runWith(Sink.seq(), context.getSystem()), upload.replyTo());
          }
          return Behaviors.same();
        });
  }

  private static Behavior<New> newHost() {
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof New.Close close) {
            close.replyTo().tell("new " + close.dryRun());
          } else if (message instanceof New.Pay pay) {
            PAYMENTS.add(pay.cents());
          } else if (message instanceof New.Upload upload) {
            reply(upload.items().runWith(Sink.seq(), context.getSystem()), upload.replyTo());
          }
          return Behaviors.same();
        });
  }

  private static <T> void reply(CompletionStage<T> items, ActorRef<String> replyTo) {
    items.whenComplete(
        (all, failure) -> replyTo.tell(String.valueOf(failure == null ? all : failure)));
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, SECONDS);
  }
}
