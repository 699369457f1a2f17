package io.actormesh.testkit.jvm;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs a mesh that serves each kind of call, so that the JVM loads the classes to include in the
 * class data sharing archive. A single node would not load those for joining and remote calls.
 */
final class ClassArchiveMain {

  private static final ServiceContract<Command> STATELESS =
      ServiceContract.of("stateless", Command.class);
  private static final ServiceContract<Command> SINGLETON =
      ServiceContract.of("singleton", Command.class);
  private static final ServiceContract<Command> KEYED = ServiceContract.of("keyed", Command.class);

  /** The protocol of the echo service. */
  sealed interface Command {}

  /** A request to echo a string. */
  record Echo(String text, ActorRef<EchoReply> replyTo) implements Command {}

  /** The reply that contains the echoed text. */
  record EchoReply(String text) {}

  private ClassArchiveMain() {}

  public static void main(String[] args) throws Exception {
    try (MeshCluster mesh = MeshCluster.builder().nodes(2).each(ClassArchiveMain::host).start()) {
      for (ServiceContract<Command> contract : List.of(STATELESS, SINGLETON, KEYED)) {
        mesh.awaitVisible(contract.name(), 1);
        for (MeshNode node : mesh.nodes()) {
          var unused =
              node.client(contract)
                  .asService()
                  .<EchoReply>ask(replyTo -> new Echo("a", replyTo))
                  .get(30, TimeUnit.SECONDS);
        }
      }
      MeshNode caller = mesh.node(1);
      request(caller.httpPort().orElseThrow(), "/stateless/echo", "{\"text\":\"a\"}");
      for (String path : List.of("/health/ready", "/mesh/v1/nodes", "/metrics")) {
        request(caller.adminPort(), path, "");
      }
      mesh.drain(caller);
    }
    System.exit(0);
  }

  private static void host(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.host(STATELESS, ClassArchiveMain::echo)
          .host(SINGLETON, Placement.single(), ClassArchiveMain::echo)
          .host(KEYED, Placement.keyed("text"), key -> echo());
    } else {
      node.expose(STATELESS);
    }
  }

  private static Behavior<Command> echo() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Echo.class,
            echo -> {
              echo.replyTo().tell(new EchoReply(echo.text()));
              return Behaviors.same();
            })
        .build();
  }

  /** Sends a POST request, or a GET request if the body is empty. */
  private static void request(int port, String path, String json) throws IOException {
    URI address = URI.create("http://127.0.0.1:" + port + path);
    HttpURLConnection request = (HttpURLConnection) address.toURL().openConnection();
    if (!json.isEmpty()) {
      request.setDoOutput(true);
      request.setRequestProperty("Content-Type", "application/json");
      try (OutputStream body = request.getOutputStream()) {
        body.write(json.getBytes(StandardCharsets.UTF_8));
      }
    }
    int unused = request.getResponseCode();
    request.disconnect();
  }
}
