package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofHours;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.entity.EntityReminder;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.runtime.node.WorkflowStep;
import io.actormesh.testkit.MeshCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies policies that refuse callers to a workflow on two nodes, while its instances run. */
@Tag("full")
class WorkflowPoliciesTest {

  public record Parcel(String label) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Map<String, CompletableFuture<String>> PACKED = new ConcurrentHashMap<>();
  private static final List<String> EFFECTS = new CopyOnWriteArrayList<>();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static final Workflow<Parcel> PARCELS =
      Workflow.builder("parcels", Parcel.class)
          .step(
              "pack",
              (parcel, run) -> {
                EFFECTS.add(run.id() + " pack");
                return packed(run.id());
              })
          .undo(effect("unpack"))
          .delay("pickup", ofHours(1))
          .step("ship", effect("ship"))
          .step("peek", (parcel, run) -> peek(run.id(), run))
          .build();

  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config("actormesh { node.faults = on, keyed.partitions = 4 }")
            .each((node, index) -> node.host(PARCELS))
            .start();
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
  }

  @AfterEach
  void removePolicy() {
    apply("");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "throttle { rate = 1, byte-rate = 1 KiB }",
        "throttle.limits = [{ name = starts, rate = 1 }]",
        "throttle.limits = [{ name = starts, at = service, rate = 1 }]",
        "throttle.quota = [{ name = starts, rate = 1 }]",
        "throttle { caller-in-flight = 1, instance-in-flight = 1, queue = 1, moving-calls = 1 }",
        "access.rules = [{ deny = [\"service:parcels\"] }]",
        "deadline = 1 ms, max-attempts = 1, priority = sheddable",
        "faults = [{ refuse = on }]",
        "faults = [{ delay = 1 min }]"
      })
  void instancesContinueAndOperatorsActUnderAnyPolicy(String policy) throws Exception {
    List<String> ids = Stream.generate(() -> UUID.randomUUID().toString()).limit(6).toList();
    List<CompletableFuture<WorkflowStatus<Parcel>>> results = new ArrayList<>();
    for (String id : ids) {
      get(PARCELS.client(mesh).start(id, new Parcel("x".repeat(2_000))));
      results.add(PARCELS.client(mesh).result(id, TIMEOUT));
      get(PARCELS.client(mesh).status(id));
    }
    await().until(() -> ids.stream().allMatch(id -> EFFECTS.contains(id + " pack")));

    apply(policy);
    ids.forEach(id -> packed(id).complete("done"));
    for (String id : ids) {
      await()
          .until(() -> admin("GET", "instance?id=" + id).matches("(?s).*\"step\" ?: ?\"pickup.*"));
    }
    mesh.awaitConsumers();
    admin("POST", "cancel?id=" + ids.get(0));
    admin("POST", "resolve?step=pickup&outcome=succeeded&reason=Collected&id=" + ids.get(1));
    mesh.advance(ofHours(1));

    assertThat(get(results.get(0)).phase()).isEqualTo(COMPENSATED);
    assertThat(EFFECTS).containsOnlyOnce(ids.get(0) + " pack", ids.get(0) + " unpack");
    for (int i = 1; i < ids.size(); i++) {
      assertThat(get(results.get(i)).phase()).isEqualTo(COMPLETED);
      assertThat(EFFECTS).containsOnlyOnce(ids.get(i) + " pack", ids.get(i) + " ship");
    }
  }

  @Test
  void finishedInstanceKeepsNoReminderOfItsDelay() throws Exception {
    packed("early").complete("done");
    get(PARCELS.client(mesh).start("early", new Parcel("")));
    mesh.awaitConsumers();
    assertThat(reminderNames("early")).containsExactly("due");

    admin("POST", "resolve?step=pickup&outcome=succeeded&reason=Collected&id=early");
    get(PARCELS.client(mesh).result("early", TIMEOUT));

    assertThat(reminderNames("early")).doesNotContain("due");
  }

  private static List<String> reminderNames(String id) {
    return get(mesh.entities("parcels").reminders(id, 10)).stream()
        .map(EntityReminder::name)
        .toList();
  }

  @Test
  void operatorSeesInstanceThatExceedsReducedPayloadLimit() throws Exception {
    get(PARCELS.client(mesh).start("large", new Parcel("x".repeat(20_000))));
    apply("max-payload = 4 KiB");

    assertThat(admin("GET", "instance?id=large")).contains("pack");
    apply("");
    packed("large").complete("done");
  }

  @Test
  void callsOfStepsAndOfClientsRemainSubjectToThePolicy() throws Exception {
    get(PARCELS.client(mesh).start("nosy", new Parcel("")));
    apply("access.rules = [{ deny = [anyone] }]");
    packed("nosy").complete("done");
    mesh.awaitConsumers();
    mesh.advance(ofHours(1));

    await().until(() -> EFFECTS.contains("nosy was refused"));
    assertThatThrownBy(() -> get(PARCELS.client(mesh).result("nosy", TIMEOUT)))
        .hasMessageContaining("MESH-FORBIDDEN");
  }

  private static CompletableFuture<String> packed(String id) {
    return PACKED.computeIfAbsent(id, any -> new CompletableFuture<>());
  }

  private static WorkflowStep<Parcel> effect(String name) {
    return (parcel, run) -> completedFuture(EFFECTS.add(run.id() + " " + name));
  }

  private static CompletableFuture<?> peek(String id, ServiceClients step) {
    return id.equals("nosy")
        ? PARCELS
            .client(step)
            .status(id)
            .handle((status, failure) -> failure != null && EFFECTS.add("nosy was refused"))
        : completedFuture("skipped");
  }

  private static void apply(String policy) {
    for (MeshNode node : mesh.nodes()) {
      Findings findings = new Findings();
      node.policies().overlay(Map.of("parcels", ConfigFactory.parseString(policy)), findings);
      findings.throwIfAny();
    }
  }

  private static String admin(String method, String path) throws Exception {
    int port = mesh.node(0).adminPort();
    URI uri = URI.create("http://127.0.0.1:" + port + "/mesh/v1/workflows/parcels/" + path);
    HttpResponse<String> response =
        HTTP.send(
            HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }
}
