package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs meshctl against a real mesh and checks that its output is accurate and its changes take
 * effect.
 */
@MeshTest(nodes = 2, config = "actormesh.admin.tap-bodies = on")
@Tag("full")
class CommandLineTest {

  sealed interface Command {}

  record Greet(String name, ActorRef<String> replyTo) implements Command {}

  private static final ServiceContract<Command> GREETER =
      ServiceContract.of("greeter", Command.class);

  private String address = "";

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(GREETER, CommandLineTest::greeter);
  }

  private static Behavior<Command> greeter() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Greet.class,
            greet -> {
              greet.replyTo().tell("Hello, " + greet.name());
              return Behaviors.same();
            })
        .build();
  }

  @BeforeEach
  void address(MeshCluster mesh) {
    address = "127.0.0.1:" + mesh.node(0).adminPort();
    mesh.awaitVisible("greeter", 2);
  }

  @Test
  void showsNodesServicesAndCalls(MeshCluster mesh) throws Exception {
    String other = mesh.node(1).name();
    greet(mesh);

    assertThat(meshctl("nodes").out()).contains(other, "READY", "up");
    assertThat(meshctl("services").out()).containsPattern("greeter +2 +2 +2");
    assertThat(meshctl("endpoints", "greeter").out()).contains(other + "/0");
    assertThat(meshctl("explain", "greeter", "--operation", "greet").out())
        .contains("would be routed to ", "Reason: ");
    assertThat(meshctl("graph", "--idle").out()).containsPattern("application code +greeter ");
    // The balancer picks at random, so the first calls may all go to one node.
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () -> {
              assertThat(greet(mesh)).isTrue();
              assertThat(meshctl("graph", "--idle", "--instances").out())
                  .contains("greeter@" + other);
            });
    assertThat(meshctl("top", "-n", "1").out()).contains("greeter", "CALLS/S");
  }

  @Test
  void reportsUnknownNamesWithSuggestions() {
    for (String[] command :
        new String[][] {
          {"endpoints", "greter"},
          {"explain", "greter"},
          {"policies", "get", "greter"},
          {"policies", "history", "greter"},
          {"policies", "diff", "greter", "-s", "deadline = 2 s"},
          {"policies", "put", "greter", "-s", "deadline = 2 s"}
        }) {
      CommandRun run = meshctl(command);
      assertThat(run.code()).as(String.join(" ", command)).isEqualTo(3);
      assertThat(run.err()).contains("Unknown service 'greter' (did you mean 'greeter'?)");
    }
    CommandRun operation = meshctl("explain", "greeter", "--operation", "gret");
    assertThat(operation.code()).isEqualTo(3);
    assertThat(operation.err())
        .contains("no operation 'gret' (did you mean 'greet'?)", "available operations: greet.");
    assertThat(meshctl("drain", "nobody").err()).contains("Unknown node 'nobody'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes",
        "services",
        "endpoints greeter",
        "explain greeter --operation greet",
        "graph",
        "top -n 1",
        "check",
        "policies get",
        "policies get greeter",
        "policies history greeter",
        "policies diff greeter -s deadline=2s",
        "policies check greeter -s deadline=2s"
      })
  void commandsSupportJsonOutput(String command) throws Exception {
    CommandRun run = meshctl((command + " -o json").split(" ", -1));

    assertThat(run.err()).isEmpty();
    assertThat(new ObjectMapper().readTree(run.out()).isObject()).isTrue();
  }

  @Test
  void policyIsCheckedChangedAndRolledBackOnAllNodes(MeshCluster mesh) {
    assertThat(meshctl("policies", "check", "greeter", "-s", "deadlin = 2 s").code()).isEqualTo(1);
    CommandRun diff = meshctl("policies", "diff", "greeter", "-s", "deadline = 2 s");
    assertThat(diff.code()).isEqualTo(1);
    assertThat(diff.out()).contains("deadline", "2 s", "--if-revision 0.");

    assertThat(meshctl("policies", "history", "greeter").out()).contains("has not been changed");

    CommandRun put =
        meshctl("policies", "put", "greeter", "-s", "deadline = 2 s", "--author", "Ann");
    assertThat(put.out()).startsWith("greeter is at revision 1, applied on 2/2 nodes.\n");
    assertThat(deadline(mesh.node(1))).isEqualTo(Duration.ofSeconds(2));
    assertThat(meshctl("policies", "get", "greeter").out()).contains("deadline", "2 s");
    assertThat(meshctl("policies", "history", "greeter").out()).contains("Ann");

    assertThat(meshctl("policies", "get", "default", "--all").out()).contains("deadline");

    String unmatchedRoute = "deadline = 3 s, routes = [{ to = \"version:9\" }]";
    assertThat(meshctl("policies", "put", "greeter", "-s", unmatchedRoute).out())
        .contains("! greeter: routes[0] currently matches no endpoint");
    assertThat(meshctl("policies", "diff", "greeter", "--revision", "1").out())
        .containsPattern("deadline +3 s +2 s");
    assertThat(meshctl("policies", "rollback", "greeter", "1").code()).isZero();
    assertThat(deadline(mesh.node(1))).isEqualTo(Duration.ofSeconds(2));
    assertThat(meshctl("policies", "delete", "greeter", "--if-revision", "1").code()).isEqualTo(3);
    assertThat(meshctl("policies", "rollback", "greeter", "0", "--if-revision", "2").code())
        .isEqualTo(3);
    assertThat(meshctl("policies", "rollback", "greeter", "0", "--if-revision", "3").code())
        .isZero();
    assertThat(deadline(mesh.node(1))).isNotEqualTo(Duration.ofSeconds(2));
    assertThat(meshctl("policies", "history", "greeter").out())
        .containsPattern("0 .*configuration files");
    assertThat(meshctl("policies", "delete", "greeter").code()).isZero();
  }

  @Test
  void tapShowsCallsOfSelectedNode(MeshCluster mesh) throws Exception {
    MeshNode remote = mesh.node(1);
    CompletableFuture<CommandRun> tap =
        CompletableFuture.supplyAsync(
            () ->
                meshctl(
                    "tap", "--service", "greeter", "--node", remote.name(), "--bodies", "-n", "2"));
    await().atMost(Duration.ofSeconds(20)).until(() -> greet(mesh) && tap.isDone());

    assertThat(tap.get().code()).isZero();
    assertThat(tap.get().out().lines())
        .hasSizeGreaterThanOrEqualTo(2)
        .allSatisfy(
            line ->
                assertThat(line)
                    .contains(
                        remote.name() + " → greeter/greet",
                        "OK",
                        "request {\"name\":\"Ann\"}",
                        "reply \"Hello, Ann\""));
  }

  @Test
  void checkWeightAndDrainReportTheirResults(MeshCluster mesh) {
    assertThat(meshctl("check").out()).contains("Checked 2 nodes and 1 service:");
    MeshNode third = mesh.start();

    CommandRun weight = meshctl("weight", third.name(), "greeter", "0");
    CommandRun drain = meshctl("drain", third.name(), "--wait", "30");

    assertThat(weight.out()).contains("weight of greeter on ", " to 0.");
    assertThat(drain.code()).isZero();
    assertThat(drain.out()).contains("is draining.", "has left the mesh.");
  }

  private static boolean greet(MeshCluster mesh) throws Exception {
    for (MeshNode node : mesh.nodes()) {
      node.asService()
          .client(GREETER)
          .<String>ask(replyTo -> new Greet("Ann", replyTo))
          .get(10, SECONDS);
    }
    return true;
  }

  private static Duration deadline(MeshNode node) {
    return node.policies().of("greeter").current().operation("greet").deadline();
  }

  private CommandRun meshctl(String... args) {
    return CommandRun.of(address, args);
  }
}
