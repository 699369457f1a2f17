package io.actormesh.samples.polyglot;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Runs three instances of a Node.js gRPC service, a node with an actor that calls them, and a
 * Node.js client that calls the actor. The argument is the directory of the Node.js programs.
 */
public final class PolyglotApp {
  private static final int CALLS = 1000;

  private static final String CONFIG =
      """
      actormesh {
        cluster.port = 0, ingress.port = 0, admin.port = 0
        external.translator {
          health-check = grpc
          endpoints = [
            { address = "127.0.0.1:%s", version = v1 }
            { address = "127.0.0.1:%s", version = v1 }
            { address = "127.0.0.1:%s", version = v2 }
          ]
        }
        services.translator.routes = [{ to = "version:v1" }]
      }
      """;

  private static final String CANARY =
      "routes = [{ split { \"version:v1\" = 90, \"version:v2\" = 10 } }]";

  private final Path scripts;
  private final Consumer<String> out;

  PolyglotApp(Path scripts, Consumer<String> out) {
    this.scripts = scripts;
    this.out = out;
  }

  public static void main(String[] args) throws IOException {
    Path scripts = Path.of(args.length == 0 ? "samples/polyglot/node" : args[0]);
    System.exit(new PolyglotApp(scripts, System.out::println).run() ? 0 : 1);
  }

  /** Runs all phases and returns whether every call succeeded. */
  boolean run() throws IOException {
    Path translator = scripts.resolve("translator.js");
    try (NodeScript first = new NodeScript(translator, "v1", "v1-a");
        NodeScript second = new NodeScript(translator, "v1", "v1-b");
        NodeScript canary = new NodeScript(translator, "v2", "v2");
        MeshNode node = startNode(CONFIG.formatted(port(first), port(second), port(canary)))) {
      out.accept(
          "Node.js client -> greeter (actor) -> translator (Node.js), "
              + CALLS
              + " gRPC calls per phase");
      boolean succeeded = phase("1. All calls go to version 1", node, () -> {});

      PolicyChange change =
          new PolicyChange(
              "translator", CANARY, false, PolicyChange.ANY, "sample", Duration.ofSeconds(10));
      node.controller().change(change).toCompletableFuture().join();
      succeeded &= phase("2. A policy change sends 10% of the calls to version 2", node, () -> {});

      succeeded &= phase("3. Instance v1-a is killed after half of the calls", node, first::kill);
      return succeeded;
    }
  }

  private static MeshNode startNode(String config) {
    return MeshNode.builder()
        .config(ConfigFactory.parseString(config))
        .hostWith(Greeter.CONTRACT, Greeter::create)
        .expose(Greeter.CONTRACT)
        .start();
  }

  private static String port(NodeScript server) throws IOException {
    return server
        .readLine()
        .filter(line -> line.matches("\\d+"))
        .orElseThrow(
            () ->
                new IOException(
                    "Failed to start translator.js. Use samples/polyglot/run, which installs its"
                        + " libraries."));
  }

  private boolean phase(String title, MeshNode node, Runnable halfway) throws IOException {
    out.accept("");
    out.accept(title);
    String port = Integer.toString(node.httpPort().orElseThrow());
    try (NodeScript client =
        new NodeScript(scripts.resolve("client.js"), port, Integer.toString(CALLS))) {
      for (var line = client.readLine(); line.isPresent(); line = client.readLine()) {
        if (line.get().equals("halfway")) {
          halfway.run();
        } else {
          out.accept(line.get());
        }
      }
      return client.succeeded();
    }
  }
}
