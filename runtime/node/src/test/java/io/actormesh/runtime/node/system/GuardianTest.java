package io.actormesh.runtime.node.system;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.Greeter;
import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.StartException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class GuardianTest {

  @Test
  void guardianRunsAtUserPathCallsServicesAndReceivesEarlyMessages() throws Exception {
    CompletableFuture<CompletionStage<Greeting>> greeting = new CompletableFuture<>();
    CompletableFuture<String> early = new CompletableFuture<>();
    MeshNode node =
        builder()
            .systemName("Shop_1")
            .host(
                Greeter.CONTRACT,
                () ->
                    Behaviors.setup(
                        context -> {
                          context.getSystem().<String>unsafeUpcast().tell("early");
                          return Greeter.create();
                        }))
            .guardianWith(
                clients -> {
                  greeting.complete(
                      clients
                          .asService()
                          .client(Greeter.CONTRACT)
                          .ask(replyTo -> new Greet("Ann", replyTo)));
                  return Behaviors.<String>receiveMessage(
                      message -> {
                        early.complete(message);
                        return Behaviors.same();
                      });
                })
            .start();
    try {
      ActorRef<String> guardian = node.guardian();

      assertThat(guardian.path().toString()).isEqualTo("pekko://Shop_1/user");
      assertThat(greeting.thenCompose(call -> call).get(30, SECONDS).text())
          .isEqualTo("Hello, Ann!");
      assertThat(early.get(30, SECONDS)).isEqualTo("early");
    } finally {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
    assertThat(shutdownReason(node).orElse("")).doesNotContain("ActorSystemTerminate");
  }

  @ParameterizedTest
  @CsvSource({
    "stop, GUARDIAN_STOPPED",
    "throw, GUARDIAN_FAILED",
    "lose-child, GUARDIAN_FAILED",
    "terminate, ActorSystemTerminateReason"
  })
  void nodeDrainsWhenGuardianEnds(String command, String reason) throws Exception {
    CompletableFuture<Boolean> postStop = new CompletableFuture<>();
    CompletableFuture<ActorRef<Greeting>> inFlight = new CompletableFuture<>();
    MeshNode node =
        builder()
            .host(
                Greeter.CONTRACT,
                () ->
                    Behaviors.receiveMessage(
                        message -> {
                          inFlight.complete(((Greet) message).replyTo());
                          return Behaviors.same();
                        }))
            .guardian(obeying(() -> postStop.complete(true)))
            .start();
    try {
      var call =
          node.asService()
              .client(Greeter.CONTRACT)
              .<Greeting>ask(replyTo -> new Greet("Ann", replyTo));
      ActorRef<Greeting> replyTo = inFlight.get(30, SECONDS);

      node.<String>guardian().tell(command);
      await().until(() -> !node.ready());
      replyTo.tell(new Greeting("late"));

      assertThat(call.toCompletableFuture().get(30, SECONDS).text()).isEqualTo("late");
      node.whenTerminated().toCompletableFuture().get(60, SECONDS);
      assertThat(shutdownReason(node)).hasValue(reason);
      assertThat(postStop.isDone()).isEqualTo(command.equals("stop"));
    } finally {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void startFailsIfGuardianSetupThrows() {
    MeshNodeBuilder builder =
        builder()
            .guardian(
                Behaviors.setup(
                    context -> {
                      throw new IllegalStateException("no license file");
                    }));

    assertThatThrownBy(builder::start)
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll("start the guardian", "no license file");
  }

  @Test
  void nodeDrainsIfGuardianStopsInItsSetup() throws Exception {
    MeshNode node = builder().guardian(Behaviors.setup(context -> Behaviors.stopped())).start();

    node.whenTerminated().toCompletableFuture().get(60, SECONDS);
    assertThat(shutdownReason(node)).hasValue("GUARDIAN_STOPPED");
  }

  @Test
  void builderRejectsInvalidArguments() {
    assertThatThrownBy(() -> builder().systemName("my shop")).hasMessageContaining("'my shop'");
    assertThatThrownBy(() -> builder().guardian(Behaviors.empty()).guardian(Behaviors.empty()))
        .hasMessageContaining("already set");
    assertThatThrownBy(() -> builder().setup(BootstrapSetup.create()))
        .hasMessageContaining("MeshNodeBuilder.config");
  }

  private static Behavior<String> obeying(Runnable postStop) {
    return Behaviors.receive(
        (context, command) -> {
          switch (command) {
            case "stop" -> {
              return Behaviors.stopped(postStop::run);
            }
            case "lose-child" -> {
              ActorRef<Object> child = context.spawnAnonymous(Behaviors.empty());
              context.watch(child);
              context.stop(child);
            }
            case "terminate" -> context.getSystem().terminate();
            default -> throw new IllegalStateException("broken");
          }
          return Behaviors.same();
        });
  }

  private static Optional<String> shutdownReason(MeshNode node) {
    return CoordinatedShutdown.get(node.system())
        .getShutdownReason()
        .map(reason -> reason.toString().replaceAll(".*\\$(\\w+)\\$@.*", "$1"));
  }

  private static MeshNodeBuilder builder() {
    return MeshNode.builder()
        .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
        .config(ConfigFactory.parseString("actormesh.cluster.profile = fast"));
  }
}
