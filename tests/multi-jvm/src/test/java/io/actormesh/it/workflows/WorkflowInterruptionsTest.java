package io.actormesh.it.workflows;

import static io.actormesh.it.workflows.Customers.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.workflows.Partner.Treatment;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Interrupts orders in ways that can hide an attempt from a node, and compares their ends with the
 * records of the {@link Partner}. Half of the orders are canceled, and half have a limit.
 */
@JvmMeshTest(value = OrderNode.class, seeds = 1)
@Tag("full")
@StartsJvms
class WorkflowInterruptionsTest {
  private final Partner partner = new Partner();

  WorkflowInterruptionsTest() throws IOException {}

  @AfterEach
  void stopPartner() {
    partner.close();
  }

  @Test
  void failoverDuringAChargeHidesNoAttempt(JvmMesh mesh) throws Exception {
    try (PostgresServer primary = PostgresServer.start();
        PostgresServer standby = primary.startStandby();
        Customers customers = new Customers(mesh, partner)) {
      primary.execute("ALTER SYSTEM SET synchronous_standby_names = '*'");
      primary.execute("SELECT pg_reload_conf()");
      poll().until(() -> primary.count("pg_stat_replication WHERE sync_state = 'sync'") == 1);
      String url = primary.url().replace("/postgres", ",127.0.0.1:" + standby.port() + "/postgres");
      mesh.start(List.of(node(mesh, "a", url), node(mesh, "b", url)));
      List<String> orders = orders("charging", 3);

      keepInProgress("charge");
      orders.forEach(customers::start);
      awaitEffect(orders, "charge");
      of(OrderKind.CANCELED, orders).forEach(customers::cancel);
      primary.crash();
      standby.execute("SELECT pg_promote()");
      for (String order : of(OrderKind.SHIPPED, orders)) {
        poll().alias(order).until(() -> partner.attempts(order, "charge") > 1);
      }

      finish("failover", customers, orders);
    }
  }

  @Test
  void restoreRepeatsNoEffectAndHidesNoAttempt(JvmMesh mesh) throws Exception {
    try (PostgresServer server = PostgresServer.start();
        Customers customers = new Customers(mesh, partner)) {
      JvmNode first = mesh.start(List.of(node(mesh, "a", server.url()))).get(0);
      List<String> waiting = orders("waiting", 1);
      List<String> charging = orders("charging", 1);
      List<String> reserving = orders("reserving", 1);
      List<String> unstarted = orders("unstarted", 1);
      List<String> all =
          Stream.of(waiting, charging, reserving, unstarted).flatMap(List::stream).toList();

      waiting.forEach(customers::start);
      waiting.forEach(order -> customers.awaitStep(order, "approval"));
      keepInProgress("charge");
      charging.forEach(customers::start);
      awaitEffect(charging, "charge");
      keepInProgress("charge", "reserve");
      reserving.forEach(customers::start);
      awaitEffect(reserving, "reserve");

      try (PostgresServer restored = PostgresServer.restore(server);
          JvmMesh restarted = JvmMesh.of(OrderNode.class, 1);
          Customers returning = new Customers(restarted, partner)) {
        keepInProgress();
        unstarted.forEach(customers::start);
        of(OrderKind.SHIPPED, all).forEach(customers::approve);
        awaitEffect(of(OrderKind.SHIPPED, all), "ship");
        awaitEffect(all, "charge");
        first.sigterm();
        first.awaitEnd(Customers.TIMEOUT);

        partner.treat(
            request ->
                charging.contains(request.order()) && request.operation().equals("charge")
                    ? Treatment.IN_PROGRESS
                    : Treatment.USUAL);
        restarted.start(List.of(node(restarted, "b", restored.url())));
        unstarted.forEach(returning::start);
        // A cancellation cannot compensate a step that only the lost history has reached.
        Stream.concat(reserving.stream(), unstarted.stream())
            .forEach(order -> returning.awaitStep(order, "approval"));
        of(OrderKind.CANCELED, all).forEach(returning::cancel);

        finish("restore", returning, all);
      }
    }
  }

  @Test
  void partitionThatMovesAwayAndBackHidesNoAttempt(JvmMesh mesh) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        Customers customers = new Customers(mesh, partner)) {
      long home = mesh.start(List.of(withArbiter(mesh, "a", database))).get(0).pid();
      List<String> orders = orders("charging", 6);

      // The first node records that no charge has started, and the second node records nothing.
      partner.treat(
          request ->
              !request.operation().equals("charge")
                  ? Treatment.USUAL
                  : request.pid() == home ? Treatment.REFUSED : Treatment.IN_PROGRESS);
      orders.forEach(customers::start);
      orders.forEach(order -> poll().until(() -> partner.attempts(order, "charge") > 0));
      JvmNode away = mesh.start(List.of(withArbiter(mesh, "b", database))).get(0);
      List<String> canceled = of(OrderKind.CANCELED, orders);
      poll()
          .until(
              () ->
                  canceled.stream()
                      .filter(order -> order.contains(OrderNode.PATIENT_ORDERS))
                      .anyMatch(order -> partner.effects(order).contains("charge")));
      away.kill9();
      canceled.forEach(customers::cancel);

      finish("move", customers, orders);
    }
  }

  private JvmNodeBuilder node(JvmMesh mesh, String name, String databaseUrl) {
    return OrderNode.of(mesh, name, databaseUrl, partner);
  }

  private JvmNodeBuilder withArbiter(JvmMesh mesh, String name, PostgresDatabase database) {
    return node(mesh, name, database.url()).env("MESH_ARBITER", "postgresql");
  }

  /** Returns IDs for each combination of a cancellation and a limit. */
  private static List<String> orders(String stage, int ofEach) {
    List<String> orders = new ArrayList<>();
    for (OrderKind kind : List.of(OrderKind.SHIPPED, OrderKind.CANCELED)) {
      for (String workflow : List.of(OrderNode.ORDERS, OrderNode.PATIENT_ORDERS)) {
        for (int i = 0; i < ofEach; i++) {
          orders.add(kind + "-" + stage + "-" + workflow + "-" + i);
        }
      }
    }
    return orders;
  }

  private static List<String> of(OrderKind kind, List<String> orders) {
    return orders.stream().filter(order -> OrderKind.of(order) == kind).toList();
  }

  private void keepInProgress(String... operations) {
    partner.treat(
        request ->
            List.of(operations).contains(request.operation())
                ? Treatment.IN_PROGRESS
                : Treatment.USUAL);
  }

  private void awaitEffect(List<String> orders, String operation) {
    for (String order : orders) {
      poll().alias(order + " " + operation).until(() -> partner.effects(order).contains(operation));
    }
  }

  /** Lets the partner answer, approves the remaining orders, and checks the end of each order. */
  private void finish(String event, Customers customers, List<String> orders) {
    keepInProgress();
    of(OrderKind.SHIPPED, orders).forEach(customers::approve);
    Map<String, Integer> outcomes = new TreeMap<>();
    SoftAssertions softly = new SoftAssertions();
    for (String order : orders) {
      OrderKind kind = OrderKind.of(order);
      String phase = customers.awaitEnd(order).path("phase").asText();
      List<String> effects = partner.effects(order);
      softly.assertThat(phase).as(order).isEqualTo(kind.finalPhase());
      softly.assertThat(kind.validEffects()).as(order).contains(effects);
      outcomes.merge(phase + " " + effects, 1, Integer::sum);
    }
    softly.assertAll();
    partner.assertOneKeyPerStep();
    assertThat(outcomes).containsKey("COMPENSATED [reserve, charge, refund, release]");
    System.out.println("RESULT " + event + ": " + outcomes);
  }
}
