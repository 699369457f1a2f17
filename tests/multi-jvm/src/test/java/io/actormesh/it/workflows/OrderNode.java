package io.actormesh.it.workflows;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The main class of a node that runs orders against the partner at the address in its argument. */
public final class OrderNode {
  static final String ORDERS = "orders";
  static final String URGENT_ORDERS = "urgent-orders";

  /** The workflow whose charge has no limit. The ID of each of its orders contains this name. */
  static final String PATIENT_ORDERS = "patient-orders";

  public record Order(String approver) {}

  public record Approval(String approver) {}

  private OrderNode() {}

  public static void main(String[] args) {
    Workflow<Order> orders = workflow(ORDERS, Duration.ofDays(1), true);
    Workflow<Order> urgent = workflow(URGENT_ORDERS, Duration.ofSeconds(10), true);
    Workflow<Order> patient = workflow(PATIENT_ORDERS, Duration.ofDays(1), false);
    String partner = "actormesh.external.partner.endpoints = [{ address = \"" + args[0] + "\" }]";
    MeshNode.builder()
        .config(ConfigFactory.parseString(partner))
        .host(orders)
        .expose(orders)
        .host(urgent)
        .expose(urgent)
        .host(patient)
        .expose(patient)
        .start();
  }

  /** Returns the builder of a node that runs this class. */
  static JvmNodeBuilder of(JvmMesh mesh, String name, String databaseUrl, Partner partner) {
    return mesh.node(name)
        .jvm("-Dactormesh.keyed.partitions=12")
        .arguments(partner.address())
        .env("MESH_STATE_URL", databaseUrl)
        .env("MESH_STATE_USER", "shop");
  }

  private static Workflow<Order> workflow(String name, Duration limit, boolean givesUp) {
    var builder =
        Workflow.builder(name, Order.class)
            .step("reserve", (order, run) -> post(run, "/reserve"))
            .undo((order, run) -> post(run, "/release"))
            .step("charge", (order, run) -> post(run, "/charge"))
            .undo((order, run) -> post(run, "/refund"));
    return (givesUp ? builder.giveUpAfter(limit, (order, run) -> post(run, "/refund")) : builder)
        .await("approval", Approval.class, limit, (order, signal) -> new Order(signal.approver()))
        .step("ship", (order, run) -> post(run, "/ship"))
        .build();
  }

  private static CompletionStage<?> post(StepContext run, String path) {
    String pid = Long.toString(ProcessHandle.current().pid());
    return run.external("partner")
        .send(path, r -> r.header(Partner.PID, pid).POST(BodyPublishers.ofString(run.id())));
  }
}
