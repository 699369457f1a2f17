package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import io.actormesh.runtime.node.Greeter.Note;
import io.actormesh.runtime.node.Greeter.Ponder;
import io.actormesh.runtime.node.process.ShutdownReasons;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

class MeshNodeTest {

  private static final Map<String, String> FREE_PORTS =
      Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0");

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private static final ServiceContract<Greeter.Command> DIARY =
      ServiceContract.of("diary", Greeter.Command.class);

  /** The greeter client that the diary service obtained from its {@code ServiceClients}. */
  private static final CompletableFuture<ServiceClient<Greeter.Command>> DIARY_GREETER_CLIENT =
      new CompletableFuture<>();

  private static MeshNode node;

  @BeforeAll
  static void start() {
    node =
        MeshNode.builder()
            .environment(FREE_PORTS)
            .host(Greeter.CONTRACT, Greeter::create)
            .hostWith(
                DIARY,
                clients -> {
                  DIARY_GREETER_CLIENT.complete(clients.asService().client(Greeter.CONTRACT));
                  return Greeter.create();
                })
            .expose(Greeter.CONTRACT, http -> http.withDefaultRoutes().post("/greet", Greet.class))
            .start();
  }

  @AfterAll
  static void drain() throws Exception {
    node.drain().toCompletableFuture().get(30, SECONDS);
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void closeTerminatesNodeWithoutExitingJvm() {
    MeshNode other = MeshNode.builder().environment(FREE_PORTS).start();
    String reason = '"' + ShutdownReasons.Closed.class.getName() + '"';
    String key = "pekko.coordinated-shutdown.reason-overrides." + reason + ".exit-jvm";
    assertThat(other.system().settings().config().getBoolean(key)).isFalse();
    other.close();
    assertThat(other.whenTerminated().toCompletableFuture()).isCompletedWithValue(Done.done());
  }

  @Test
  void defaultNodeFormsSingleNodeMesh() throws Exception {
    Greeting greeting =
        node.asService()
            .client(Greeter.CONTRACT)
            .<Greeting>ask(r -> new Greet("Ann", r))
            .get(10, SECONDS);
    assertThat(greeting.text()).isEqualTo("Hello, Ann!");
    assertThat(node.ready()).isTrue();
    assertThat(node.services().lookup("greeter")).hasSize(1);
  }

  @Test
  void callsInitiatedByServiceAreAttributedToIt() throws Exception {
    ServiceClient<Greeter.Command> client = DIARY_GREETER_CLIENT.get(10, SECONDS);
    client.<Greeting>ask(r -> new Greet("Ann", r)).get(10, SECONDS);
    client.detached(Duration.ofSeconds(5)).tell(new Note("later")).get(10, SECONDS);

    assertThat(get("/mesh/v1/traffic").body()).contains("service:diary");
  }

  @Test
  void oneWayMessageIsAccepted() throws Exception {
    Done accepted = node.asService().client(Greeter.CONTRACT).tell(new Note("hi")).get(10, SECONDS);
    assertThat(accepted).isNotNull();
  }

  @Test
  void ingressServesDefaultAndCustomRoutes() throws Exception {
    assertThat(post("/greeter/greet", "{\"name\":\"Bob\"}").body())
        .isEqualTo("{\"text\":\"Hello, Bob!\"}");
    assertThat(post("/greet", "{\"name\":\"Cid\"}").body()).isEqualTo("{\"text\":\"Hello, Cid!\"}");
    assertThat(post("/greeter/note", "{\"text\":\"x\"}").statusCode()).isEqualTo(202);
    assertThat(post("/greeter/greet", "{\"nmae\":\"Bob\"}").statusCode()).isEqualTo(400);
  }

  @Test
  void adminPortServesHealthMetricsAndApi() throws Exception {
    assertThat(get("/health/live").statusCode()).isEqualTo(200);
    assertThat(get("/health/ready").statusCode()).isEqualTo(200);
    assertThat(get("/metrics").body()).contains("mesh_");
    assertThat(get("/mesh/v1/nodes").body()).contains(node.name());
    assertThat(get("/mesh/v1/services/greeter").body()).contains(node.name() + "/0");
    assertThat(get("/mesh/v1/graph").statusCode()).isEqualTo(200);
    assertThat(get("/mesh/v1/policies/greeter").body()).contains("auto");
  }

  @Test
  void pekkoManagementRoutesAreReadOnly() throws Exception {
    JsonNode cluster = new ObjectMapper().readTree(get("/cluster/members").body());
    String self = cluster.path("selfNode").asText();
    assertThat(self).endsWith(":" + node.clusterPort());
    String member = "/cluster/members/" + self.substring("pekko://".length());
    assertThat(get(member).body()).contains(self, "Up");
    assertThat(get("/cluster/members/nobody").statusCode()).isEqualTo(404);

    HttpRequest leave = HttpRequest.newBuilder(adminUri(member)).DELETE().build();
    assertThat(CLIENT.send(leave, BodyHandlers.discarding()).statusCode()).isEqualTo(405);
    assertThat(get(member).body()).contains("Up");
  }

  @Test
  void callToUnhostedServiceFailsWithNoRoute() {
    var unhosted = ServiceContract.of("lonely", Greeter.Command.class);
    assertThatThrownBy(
            () ->
                node.asService()
                    .client(unhosted)
                    .<Greeting>ask(r -> new Greet("Ann", r))
                    .get(10, SECONDS))
        .cause()
        .isInstanceOfSatisfying(
            NoRoute.class,
            failure -> {
              assertThat(failure.code()).isEqualTo(FailureCode.NO_ROUTE);
              assertThat(failure.getMessage()).contains("No node in the mesh hosts");
            });
  }

  @Test
  void publishedPolicyAppliesToNextCall() throws Exception {
    ServicePolicy before = node.policies().of("greeter").current();
    OperationPolicy shortDeadline =
        new OperationPolicy(
            Duration.ofSeconds(1),
            before.defaults().priority(),
            false,
            1,
            before.defaults().retry(),
            0);
    node.policies()
        .publish(
            "greeter",
            new ServicePolicy(
                "greeter",
                before.codec(),
                before.execution(),
                before.instances(),
                before.maxPayload(),
                before.balance(),
                before.ejection(),
                before.traffic(),
                before.access(),
                before.throttle(),
                before.retryBudget(),
                before.restart(),
                before.health(),
                shortDeadline,
                Map.of(),
                before.blockingThreads()));
    try {
      assertThatThrownBy(
              () ->
                  node.asService()
                      .client(Greeter.CONTRACT)
                      .<Greeting>ask(Ponder::new)
                      .get(10, SECONDS))
          .cause()
          .isInstanceOfSatisfying(
              DeadlineExceeded.class,
              failure -> assertThat(failure.phase()).isEqualTo(Phase.RUNNING));
    } finally {
      node.policies().publish("greeter", before);
    }
    defaultNodeFormsSingleNodeMesh();
  }

  @Test
  void portInUseIsReported() {
    Map<String, String> portInUse =
        Map.of(
            "MESH_PORT", "0",
            "MESH_HTTP_PORT", "",
            "MESH_ADMIN_PORT", Integer.toString(node.adminPort()));
    assertThatThrownBy(() -> MeshNode.builder().environment(portInUse).start())
        .isInstanceOf(StartException.class)
        .hasMessageContaining(node.adminPort() + " (MESH_ADMIN_PORT)");
  }

  @Test
  void allInvalidSettingsAreReportedTogether() {
    assertThatThrownBy(
            () ->
                MeshNode.builder()
                    .environment(Map.of("MESH_PORT", "seven", "MESH_NOED", "a"))
                    .start())
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("MESH_PORT")
        .hasMessageContaining("MESH_NODE");
  }

  @Test
  void misspelledProgrammaticSettingIsReportedOnce() {
    Config settings =
        ConfigFactory.parseString("actormesh.ingress { port = 0, max-boddy = 1 MiB }");
    assertThatThrownBy(() -> MeshNode.builder().environment(FREE_PORTS).config(settings).start())
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(
            "1 problem", "actormesh.ingress.max-boddy", "Did you mean actormesh.ingress.max-body?");
  }

  private static HttpResponse<String> post(String path, String json) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.httpPort().getAsInt() + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json))
            .build();
    return CLIENT.send(request, BodyHandlers.ofString());
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return CLIENT.send(HttpRequest.newBuilder(adminUri(path)).build(), BodyHandlers.ofString());
  }

  private static URI adminUri(String path) {
    return URI.create("http://127.0.0.1:" + node.adminPort() + path);
  }
}
