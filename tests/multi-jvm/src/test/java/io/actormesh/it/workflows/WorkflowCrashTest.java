package io.actormesh.it.workflows;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.it.workflows.Partner.Request;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs 200 orders of every {@link OrderKind} on three JVMs with PostgreSQL, kills two JVMs during
 * their steps, and compares the results with the records of the {@link Partner}.
 */
@JvmMeshTest(OrderNode.class)
@Tag("extended")
@StartsJvms
class WorkflowCrashTest {
  private static final long TIMEOUT_SECONDS = Customers.TIMEOUT.toSeconds();
  private static final List<OrderKind> KINDS = List.of(OrderKind.values());
  private static final List<String> ORDERS =
      IntStream.range(0, 200).mapToObj(i -> KINDS.get(i % KINDS.size()) + "-" + i).toList();

  @Test
  void everyOrderEndsInAgreementWithThePartnerDespiteTwoCrashes(JvmMesh mesh) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        Partner partner = new Partner();
        Customers customers = new Customers(mesh, partner)) {
      mesh.start(
          Stream.of("a", "b", "c")
              .map(n -> OrderNode.of(mesh, n, database.url(), partner))
              .toList());

      var charge = withhold(partner, "SHIPPED-50", "charge");
      var firstHalf = customers.place(ORDERS.subList(0, 100));
      killSender(mesh, charge);
      mesh.start(List.of(OrderNode.of(mesh, "d", database.url(), partner)));
      firstHalf.get(TIMEOUT_SECONDS, SECONDS);

      var refund = withhold(partner, "NOT_SHIPPABLE-116", "refund");
      var secondHalf = customers.place(ORDERS.subList(100, 200));
      killSender(mesh, refund);
      secondHalf.get(TIMEOUT_SECONDS, SECONDS);

      assertResultsMatchEffects(customers, partner);
      partner.assertOneKeyPerStep();
      for (Request interrupted : List.of(charge.get(), refund.get())) {
        assertThat(partner.requests())
            .as("a retry of %s by another node", interrupted)
            .anyMatch(r -> r.key().equals(interrupted.key()) && r.pid() != interrupted.pid());
      }
      System.out.println("RESULT the partner received " + partner.requests().size() + " requests");
    }
  }

  private static CompletableFuture<Request> withhold(
      Partner partner, String order, String operation) {
    return partner.withholdResponse(
        request -> request.order().equals(order) && request.operation().equals(operation));
  }

  /** Kills the node that waits for the response to a request that has taken effect. */
  private static void killSender(JvmMesh mesh, CompletableFuture<Request> request)
      throws Exception {
    long pid = request.get(TIMEOUT_SECONDS, SECONDS).pid();
    mesh.nodes().stream().filter(node -> node.pid() == pid).findAny().orElseThrow().kill9();
  }

  private static void assertResultsMatchEffects(Customers customers, Partner partner) {
    List<JsonNode> statuses = ORDERS.stream().map(customers::awaitEnd).toList();
    SoftAssertions softly = new SoftAssertions();
    for (int i = 0; i < ORDERS.size(); i++) {
      String order = ORDERS.get(i);
      OrderKind kind = OrderKind.of(order);
      JsonNode status = statuses.get(i);
      String description = order + " " + status;
      softly.assertThat(status.path("phase").asText()).as(description).isEqualTo(kind.finalPhase());
      softly.assertThat(kind.validEffects()).as(description).contains(partner.effects(order));
      if (partner.attempts(order, "ship") > 0) {
        softly.assertThat(status.at("/state/approver").asText()).as(description).isEqualTo("ann");
      }
    }
    softly.assertAll();
  }
}
