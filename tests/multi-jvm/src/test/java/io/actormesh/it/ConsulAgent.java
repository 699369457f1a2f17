package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A real Consul agent on the loopback interface. By default, it is a server in development mode.
 */
@Needs("consul")
final class ConsulAgent implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private final HttpClient client = HttpClient.newHttpClient();
  private final Path folder;
  private final List<String> mode;
  private final int http = UnusedPorts.next();
  private final int https = UnusedPorts.next();
  private final int dns = UnusedPorts.next();
  private final int serf = UnusedPorts.next();
  private final int server = UnusedPorts.next();
  private @Nullable RunningProgram process;

  private ConsulAgent(Path parent, String... mode) throws IOException {
    Prerequisites.require(binary().isPresent(), "Consul");
    this.folder = Files.createTempDirectory(parent, "consul");
    this.mode = List.of(mode);
    Files.writeString(folder.resolve("ports.hcl"), ports());
  }

  private String ports() {
    return String.format(
        """
        ports { http = %d, dns = %d, serf_lan = %d, server = %d, serf_wan = -1, grpc = -1 }
        bind_addr = "127.0.0.1"
        client_addr = "127.0.0.1"
        node_name = "agent-%d"
        disable_update_check = true
        """,
        http, dns, serf, server, http);
  }

  /** Starts an agent in development mode and waits until it is ready. */
  static ConsulAgent start(Path parent) throws IOException {
    ConsulAgent agent = new ConsulAgent(parent, "-dev");
    agent.start();
    return agent;
  }

  /**
   * Starts an agent that also accepts TLS and denies all requests without an ACL token. The
   * management token is {@code root}.
   */
  static ConsulAgent startSecured(Path parent) throws IOException {
    ConsulAgent agent = new ConsulAgent(parent, "-dev", "-config-file=guard.hcl");
    agent.createCertificates();
    Files.writeString(agent.folder.resolve("guard.hcl"), agent.securityConfig());
    agent.start();
    return agent;
  }

  private void createCertificates() throws IOException {
    run("tls", "ca", "create");
    run("tls", "cert", "create", "-server", "-dc=dc1");
  }

  /**
   * Creates a certificate for nodes and returns the settings that enable HTTPS on their ingress and
   * admin ports.
   */
  String httpsSettings() throws IOException {
    createCertificates();
    return String.format(
        "ingress.tls { certificate-file = \"%s\", key-file = \"%s\" }\nadmin.tls = on\n",
        folder.resolve("dc1-server-consul-0.pem"), folder.resolve("dc1-server-consul-0-key.pem"));
  }

  private String securityConfig() {
    return String.format(
        """
        acl {
          enabled = true
          default_policy = "deny"
          tokens { master = "root", agent = "root" }
        }
        ports { https = %d }
        cert_file = "dc1-server-consul-0.pem"
        key_file = "dc1-server-consul-0-key.pem"
        """,
        https);
  }

  /** Starts a cluster of three Consul servers. */
  static List<ConsulAgent> startCluster(Path parent) throws IOException {
    List<ConsulAgent> servers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      servers.add(new ConsulAgent(parent, "-server", "-data-dir=data", "-config-file=servers.hcl"));
    }
    String others =
        servers.stream()
            .map(each -> "\"127.0.0.1:" + each.serf + '"')
            .collect(Collectors.joining(", "));
    for (ConsulAgent each : servers) {
      Files.writeString(
          each.folder.resolve("servers.hcl"),
          "bootstrap_expect = 3\nretry_join = ["
              + others
              + "]\nretry_interval = \"300ms\"\nperformance { raft_multiplier = 1 }\n");
      each.launch();
    }
    for (ConsulAgent each : servers) {
      each.awaitLeader();
    }
    return servers;
  }

  /**
   * Starts the agent, or restarts it on the same ports. In development mode, a restart loses all
   * state.
   */
  void start() {
    launch();
    awaitLeader();
  }

  private void launch() {
    process = consul("agent", "-config-file=ports.hcl").arguments(mode).start();
  }

  private void awaitLeader() {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .pollInterval(Duration.ofMillis(50))
        .until(() -> !leader().isEmpty());
  }

  /**
   * Returns the address of the leader according to this agent, or an empty string if there is no
   * leader.
   */
  String leader() throws IOException, InterruptedException {
    return get("/v1/status/leader").asText();
  }

  boolean isLeader() throws IOException, InterruptedException {
    return leader().equals("127.0.0.1:" + server);
  }

  private void run(String... args) {
    consul(args).run().assertSuccess();
  }

  private Program consul(String... args) {
    return Program.of(binary().orElseThrow(), args).in(folder).appendLog(folder.resolve("log"));
  }

  /** Kills the agent without a graceful leave. */
  void kill() {
    if (process != null) {
      process.kill();
    }
  }

  /** Registers a service instance that is not a mesh node. */
  void register(String service, int port) throws IOException, InterruptedException {
    register(service, port, body -> {});
  }

  /** Registers an instance with additional fields, such as tags or a check. */
  void register(String service, int port, Consumer<ObjectNode> fields)
      throws IOException, InterruptedException {
    ObjectNode body = JSON.createObjectNode();
    fields.accept(body);
    body.put("ID", service + port).put("Name", service);
    body.put("Address", "127.0.0.1").put("Port", port);
    assertThat(send("PUT", "/v1/agent/service/register", body.toString()).statusCode())
        .isEqualTo(200);
  }

  void deregister(String service, int port) throws IOException, InterruptedException {
    String path = "/v1/agent/service/deregister/" + service + port;
    assertThat(send("PUT", path, "").statusCode()).isEqualTo(200);
  }

  /** Returns the setting that makes Pekko use this agent as its DNS server. */
  String nameserverSetting() {
    return "pekko.io.dns.async-dns.nameservers = [\"127.0.0.1:" + dns + "\"]";
  }

  /** Creates an ACL token with the given rules and returns its secret. */
  String createToken(String name, String rules) throws IOException, InterruptedException {
    put("/v1/acl/policy", JSON.createObjectNode().put("Name", name).put("Rules", rules));
    ObjectNode token = JSON.createObjectNode();
    token.putArray("Policies").addObject().put("Name", name);
    return put("/v1/acl/token", token).path("SecretID").asText();
  }

  /** Revokes the ACL token with the given secret. */
  void revoke(String secret) throws IOException, InterruptedException {
    for (JsonNode each : list(get("/v1/acl/tokens"))) {
      String accessor = each.path("AccessorID").asText();
      if (get("/v1/acl/token/" + accessor).path("SecretID").asText().equals(secret)) {
        send("DELETE", "/v1/acl/token/" + accessor, "");
      }
    }
  }

  /** Returns the agent's HTTPS address. */
  String secureAddress() {
    return "https://127.0.0.1:" + https;
  }

  /** Returns the certificate file of the CA that signed the agent's certificate. */
  Path caCertificate() {
    return folder.resolve("consul-agent-ca.pem");
  }

  String address() {
    return "http://127.0.0.1:" + http;
  }

  int dnsPort() {
    return dns;
  }

  /** Sends a GET request and returns the JSON response. */
  JsonNode get(String path) throws IOException, InterruptedException {
    HttpResponse<String> response = send("GET", path, "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JSON.readTree(response.body());
  }

  private JsonNode put(String path, JsonNode body) throws IOException, InterruptedException {
    HttpResponse<String> response = send("PUT", path, body.toString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JSON.readTree(response.body());
  }

  /** Returns the instances of a service whose health checks are passing. */
  List<JsonNode> passingInstances(String service) throws IOException, InterruptedException {
    return list(get("/v1/health/service/" + service + "?passing=true"));
  }

  /** Returns all instances of a service, regardless of their health. */
  List<JsonNode> instances(String service) throws IOException, InterruptedException {
    return list(get("/v1/health/service/" + service));
  }

  private HttpResponse<String> send(String method, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address() + path))
            .timeout(TIMEOUT)
            .header("X-Consul-Token", "root")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return client.send(request, BodyHandlers.ofString());
  }

  @Override
  public void close() {
    kill();
  }

  private static List<JsonNode> list(JsonNode array) {
    return Stream.iterate(0, i -> i < array.size(), i -> i + 1).map(array::get).toList();
  }

  private static Optional<Path> binary() {
    return InstalledServers.findExecutable("consul", "consul/usr/bin");
  }
}
