package io.actormesh.grpc.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.grpc.schema.Protoc;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.File;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls nodes in separate JVMs with grpcurl, a generated Java client, and clients in Node.js and
 * Python. The clients know the service only from reflection or from the downloaded {@code .proto}
 * file.
 */
@Tag("release")
@JvmMeshTest(value = OrdersNode.class, seeds = 2)
@StartsJvms
@Needs({"grpcurl", "node_grpc", "python_grpc"})
class ExternalClientsTest {
  private static final String PROTO = "orders/v1/orders.proto";
  private static final Path SOURCES = ModuleFiles.path("src/test/resources/clients");

  private static final String EXPECTED_RESULTS =
      """
      place: 2 STATE_BOOKED 1893456000
      rejected: FAILED_PRECONDITION
      count: 1 2 3
      sum: 9007199254740993
      shout: A É
      """;

  private static final List<JvmNode> NODES = new ArrayList<>();

  @TempDir private static Path folder;

  @BeforeAll
  static void startNodesAndGenerateTheJavaClient(JvmMesh mesh) throws Exception {
    Protoc.assumeAvailable();
    NODES.clear();
    NODES.addAll(mesh.start("a", "b"));
    HttpResponse<String> download =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(NODES.get(0).uri("/grpc/" + PROTO))
                    .timeout(Duration.ofMinutes(1))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    assertThat(download.statusCode()).isEqualTo(200);
    assertThat(Protoc.compile(folder, PROTO, download.body()).getPackage()).isEqualTo("orders.v1");
    Files.copy(SOURCES.resolve("OrdersClient.java.txt"), folder.resolve("OrdersClient.java"));
    Protoc.javac(folder);
  }

  @Test
  void grpcurlListsDescribesAndCallsThroughReflection() throws Exception {
    assertThat(grpcurl("", "list")).contains("orders.v1.Orders", "grpc.health.v1.Health");
    assertThat(grpcurl("", "describe", "orders.v1.Orders"))
        .contains(
            "rpc Count ( .orders.v1.CountRequest ) returns ( stream .orders.v1.IntValue )",
            "// The first request message sets");
    assertThat(grpcurl("{\"itemName\": \"tea\", \"quantity\": 2}", "orders.v1.Orders/Place"))
        .contains("\"tea\": 2", "\"STATE_BOOKED\"", "\"2030-01-01T00:00:00Z\"");
    assertThat(grpcurl("{\"quantity\": 101}", "orders.v1.Orders/Place"))
        .contains("FailedPrecondition", "out of stock");
    assertThat(grpcurl("{\"upTo\": 2}", "orders.v1.Orders/Count"))
        .contains("\"value\": 1", "\"value\": 2");
    assertThat(
            grpcurl(
                "{\"head\": {\"start\": 1}} {\"element\": 2} {\"element\": 3}",
                "orders.v1.Orders/Sum"))
        .contains("\"value\": \"6\"");
    assertThat(grpcurl("{\"element\": 2}", "orders.v1.Orders/Sum"))
        .contains("InvalidArgument", "head: missing");
    assertThat(grpcurl("{}", "grpc.health.v1.Health/Check")).contains("\"SERVING\"");
  }

  @Test
  void generatedJavaClientCallsEveryKindOfMethod() throws Exception {
    assertThat(java("check").run().output()).endsWith(EXPECTED_RESULTS);
  }

  @Test
  void nodeClientCallsEveryKindOfMethod() throws Exception {
    assertThat(node("check").run().output()).endsWith(EXPECTED_RESULTS);
  }

  @Test
  void pythonClientWithSeveralAddressesCallsEveryKindOfMethod() throws Exception {
    assertThat(python("check", addresses()).run().output()).endsWith(EXPECTED_RESULTS);
  }

  @Test
  void slowPythonClientReceivesTheWholeStreamDirectlyAndThroughAProxyRoute() throws Exception {
    String config =
        """
        actormesh.external.backend { endpoints = [{ address = "127.0.0.1:%s" }] }
        actormesh.ingress.proxy = [{ grpc-service = orders.v1.Orders, service = backend }]
        """
            .formatted(port(NODES.get(0)));
    try (MeshCluster proxy = MeshCluster.builder().nodes(1).config(config).start();
        RunningProgram direct = python("slow", addresses()).start();
        RunningProgram proxied = python("slow", proxy.uri("/").getAuthority()).start()) {
      assertThat(List.of(finish(direct), finish(proxied)))
          .allSatisfy(output -> assertThat(output).endsWith("received: 3000\n"));
    }
  }

  /** The clients have no retry policy, and the operation is not idempotent. */
  @Test
  void rollingRestartLosesNoCall(JvmMesh mesh) throws Exception {
    try (RunningProgram node = node("load").start();
        RunningProgram java = java("load").start()) {
      List<RunningProgram> clients = List.of(node, java);
      NODES.forEach(each -> clients.forEach(client -> awaitConnected(client, each)));
      for (int i = 0; i < NODES.size(); i++) {
        JvmNode restarted = restart(mesh, i);
        clients.forEach(client -> awaitConnected(client, restarted));
      }
      for (RunningProgram client : clients) {
        String output = finish(client);
        System.out.println(output);
        assertThat(output).containsPattern("succeeded: [1-9][0-9]*, failed: 0\n");
      }
    }
  }

  private static void awaitConnected(RunningProgram client, JvmNode node) {
    client.awaitOutput(Pattern.quote("served by " + node.name() + "\n"));
  }

  /** Replaces a node with a new JVM that has the same cluster port and ingress port. */
  private static JvmNode restart(JvmMesh mesh, int index) {
    JvmNode old = NODES.get(index);
    old.sigterm();
    assertThat(old.awaitEnd(Duration.ofMinutes(1))).isIn(0, 143);
    String seed = mesh.seeds().split(",", -1)[index];
    JvmNode restarted =
        mesh.node(old.name() + "2")
            .env("MESH_PORT", seed.substring(seed.indexOf(':') + 1))
            .env("MESH_HTTP_PORT", port(old))
            .launch();
    NODES.set(index, restarted);
    restarted.awaitReady(JvmMesh.START_LIMIT);
    return restarted;
  }

  private static String port(JvmNode node) {
    return Integer.toString(node.uri("/").getPort());
  }

  private static String addresses() {
    return NODES.stream().map(node -> "127.0.0.1:" + port(node)).collect(Collectors.joining(","));
  }

  private static String grpcurl(String data, String... arguments) throws Exception {
    Optional<Path> program = InstalledServers.findExecutable("grpcurl", "grpcurl/bin");
    Prerequisites.require(program.isPresent(), "grpcurl");
    return Program.of(program.orElseThrow(), "-plaintext")
        .arguments(data.isEmpty() ? List.of() : List.of("-d", data))
        .arguments("127.0.0.1:" + port(NODES.get(0)))
        .arguments(arguments)
        .run()
        .output();
  }

  /** Closes a client's standard input, waits for it to exit, and returns its output. */
  private static String finish(RunningProgram client) {
    client.closeInput();
    return client.awaitExit().output();
  }

  private static Program java(String mode) {
    return Program.java("-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
        .arguments("-cp", folder + File.pathSeparator + System.getProperty("java.class.path"))
        .arguments("OrdersClient", mode, addresses());
  }

  private static Program node(String mode) {
    Path modules = InstalledServers.cache().resolve("node-grpc/node_modules");
    Prerequisites.require(Files.isDirectory(modules), "gRPC for Node.js");
    return Program.of("node", SOURCES.resolve("orders-client.js").toString())
        .arguments(mode, addresses(), folder.resolve(PROTO).toString())
        .env("NODE_PATH", modules.toString());
  }

  private static Program python(String mode, String addresses) {
    Path python = InstalledServers.cache().resolve("python-grpc/bin/python");
    Prerequisites.require(Files.isExecutable(python), "Python's grpcio");
    return Program.of(python, "-Xutf8", SOURCES.resolve("orders_client.py").toString())
        .arguments(mode, addresses)
        .env("PYTHONPATH", folder.toString());
  }
}
