package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the shell commands of the canary page in order and verifies the documented effects. The
 * versions in the commands are replaced with labels, because all nodes of a test have the same
 * version.
 */
@MeshTest(nodes = 3)
@Tag("full")
class TrafficPagesTest {

  private static final String VERSION = "release";

  sealed interface Command {}

  record Greet(String name, ActorRef<String> replyTo) implements Command {}

  private static final ServiceContract<Command> GREETER =
      ServiceContract.of("greeter", Command.class);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.expose(GREETER);
    } else {
      String version = index + ".0";
      node.host(
          GREETER,
          Placement.everywhere().labelled(VERSION, version),
          () ->
              Behaviors.receiveMessage(
                  message -> {
                    ((Greet) message).replyTo().tell(version);
                    return Behaviors.same();
                  }));
    }
  }

  @Test
  void canaryCommandsShiftTrafficBetweenVersions(MeshCluster mesh) throws Exception {
    mesh.awaitVisible("greeter", 2);
    List<String> blocks = blocks("# Canary releases", "## Routing rules");
    String preamble = blocks.get(0);
    // Because of slow start, an instance that has just become ready receives its share of calls
    // gradually.
    await().atMost(20, SECONDS).until(() -> versions(mesh, 40).size() == 2);

    run(mesh, preamble + blocks.get(1));
    assertThat(versions(mesh, 40)).containsExactly("1.0");
    assertThat(run(mesh, preamble + blocks.get(2))).endsWith("\"2.0\"");
    assertThat(versions(mesh, 40)).containsExactly("1.0");
    run(mesh, preamble + blocks.get(3));
    assertThat(versions(mesh, 400)).containsExactly("1.0", "2.0");
    run(mesh, preamble + blocks.get(4));
    assertThat(versions(mesh, 40)).containsExactly("2.0");
    run(mesh, preamble + blocks.get(5));
    assertThat(versions(mesh, 40)).containsExactly("1.0");
    run(mesh, preamble + "curl -s -X DELETE $A/greeter");
    // Because of slow start, an instance that has just become ready receives its share of calls
    // gradually.
    await().atMost(20, SECONDS).until(() -> versions(mesh, 40).size() == 2);
  }

  @Test
  void mirroringCommandsReportDifferences(MeshCluster mesh) throws Exception {
    mesh.awaitVisible("greeter", 2);
    List<String> blocks = blocks("## Mirroring", "## Fault injection");
    run(mesh, blocks.get(0));
    assertThat(versions(mesh, 40)).containsExactly("1.0");
    String last = blocks.get(1);
    await()
        .atMost(20, SECONDS)
        .until(() -> run(mesh, last).contains("reply: \\\"1.0\\\" / \\\"2.0\\\""));
    run(mesh, "curl -s -X DELETE localhost:7626/mesh/v1/policies/greeter");
  }

  @Test
  void faultInjectionCommandsFailCalls(MeshCluster mesh) throws Exception {
    mesh.awaitVisible("greeter", 2);
    List<String> blocks = blocks("## Fault injection", "### Fault injection in production");
    assertThat(shell(mesh, blocks.get(0))).contains("503 ", "MESH-INJECTED", "200 OK");
    assertThat(run(mesh, blocks.get(1))).contains("\"revision\"");
  }

  /**
   * Sends one call for each of the given number of customers, and returns the versions that
   * replied.
   */
  private static Set<String> versions(MeshCluster mesh, int customers) throws Exception {
    Set<String> versions = new TreeSet<>();
    for (int i = 0; i < customers; i++) {
      versions.add(
          mesh.client(GREETER)
              .withHeader("x-customer", "customer-" + i)
              .<String>ask(replyTo -> new Greet("Ann", replyTo))
              .get(20, SECONDS));
    }
    return versions;
  }

  /** Returns the command blocks of the canary page between two headings. */
  private static List<String> blocks(String start, String end) throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/canary.md"));
    return Pattern.compile("^```(\\w*)\n(.*?)^```", Pattern.DOTALL | Pattern.MULTILINE)
        .matcher(page.substring(page.indexOf(start), page.indexOf(end)))
        .results()
        .filter(block -> block.group(1).equals("sh"))
        .map(block -> block.group(2))
        .toList();
  }

  private static String run(MeshCluster mesh, String commands) throws Exception {
    String out = shell(mesh, commands);
    assertThat(out).as(commands).doesNotContain("MESH-").containsAnyOf("applied", "1.0", "2.0");
    return out;
  }

  private static String shell(MeshCluster mesh, String commands) {
    String script =
        commands
            .replace("localhost:7626", "127.0.0.1:" + mesh.node(0).adminPort())
            .replace("localhost:8080", "127.0.0.1:" + mesh.node(0).httpPort().orElseThrow())
            .replace("\"version:", "\"" + VERSION + ":");
    return Program.of("bash", "-c", script).run().output().strip();
  }
}
