package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.RUNNING;
import static io.actormesh.test.Stages.get;
import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a step against a partner that answers with the statuses in the instance's ID. */
@Tag("full")
class WorkflowPartnerTest {

  record Parcel() {}

  private static final Workflow<Parcel> PARCELS =
      Workflow.builder("parcels", Parcel.class)
          .step(
              "ship",
              (parcel, run) ->
                  run.external("carrier").send("/" + run.id(), request -> request.POST(noBody())))
          .build();

  /** The idempotency keys of the requests, by instance. */
  private final Map<String, List<String>> requests = new ConcurrentHashMap<>();

  private void answer(HttpExchange exchange) throws IOException {
    String id = exchange.getRequestURI().getPath().substring(1);
    List<String> keys = requests.computeIfAbsent(id, any -> new CopyOnWriteArrayList<>());
    keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key")));
    String[] statuses = id.split("-", -1);
    int status = Integer.parseInt(statuses[Math.min(keys.size(), statuses.length) - 1]);
    if (status == 429) {
      exchange.getResponseHeaders().add("Retry-After", "3600");
    }
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  @Test
  void onlyACertainRejectionCompensatesAndRetryAfterIsHonored() throws IOException {
    HttpServer carrier =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    carrier.createContext("/", this::answer);
    carrier.start();
    Map<String, WorkflowStatus.Phase> expected =
        Map.of(
            "409", COMPENSATED,
            "401-422", COMPENSATED,
            "504-409-200", COMPLETED,
            "504-422", RUNNING,
            "429-200", RUNNING);
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                "actormesh.services.default.deadline = 30 s\nactormesh.external.carrier.endpoints = [{ address = \"127.0.0.1:"
                    + carrier.getAddress().getPort()
                    + "\" }]")
            .each((node, index) -> node.host(PARCELS))
            .start()) {
      WorkflowClient<Parcel> parcels = PARCELS.client(mesh);
      expected.keySet().forEach(id -> get(parcels.start(id, new Parcel())));
      mesh.advanceThroughOutage(ofMinutes(30));

      expected.forEach(
          (id, phase) ->
              assertThat(get(parcels.status(id)).orElseThrow().phase()).as(id).isEqualTo(phase));
      assertThat(requests.get("429-200")).hasSize(1);
      assertThat(requests.values()).allMatch(keys -> Set.copyOf(keys).size() == 1);
      assertThat(requests.values().stream().map(keys -> keys.get(0))).doesNotHaveDuplicates();

      mesh.advanceThroughOutage(ofMinutes(32));
      assertThat(get(parcels.result("429-200", ofMinutes(1))).phase()).isEqualTo(COMPLETED);
    } finally {
      carrier.stop(0);
    }
  }
}
