package io.actormesh.it.workloads;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.it.workloads.Partner.Request;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Orders of every {@link OrderKind}, whose ends must agree with the records of the {@link Partner}.
 * {@link OrderInterruptions} adds orders that each fault hits at a chosen step.
 */
public final class WorkflowWorkload extends Workload {

  private static final int CLIENTS = 2;

  public record Order(String approver) {}

  public record Approval(String approver) {}

  public static final class Services implements Application {
    static final String ORDERS = "orders";
    static final String URGENT_ORDERS = "urgent-orders";

    /** The workflow whose charge has no limit. The ID of each of its orders contains this name. */
    static final String PATIENT_ORDERS = "patient-orders";

    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      for (Workflow<Order> each :
          List.of(
              workflow(ORDERS, Duration.ofDays(1), true),
              workflow(URGENT_ORDERS, Duration.ofSeconds(4), true),
              workflow(PATIENT_ORDERS, Duration.ofDays(1), false))) {
        node.host(each).expose(each);
      }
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
          .delay("packing", Duration.ofMillis(100))
          .step("ship", (order, run) -> post(run, "/ship"))
          .build();
    }

    private static CompletionStage<?> post(StepContext run, String path) {
      String pid = Long.toString(ProcessHandle.current().pid());
      return run.external("partner")
          .send(path, r -> r.header(Partner.PID, pid).POST(BodyPublishers.ofString(run.id())));
    }
  }

  /** The end of an order, and the partner's records of it. */
  record Outcome(
      String order, String phase, String approver, List<String> effects, List<Request> requests) {}

  private final Partner partner = new Partner();
  private final Customers customers;
  private final OrderInterruptions interruptions;
  private final AtomicInteger placed = new AtomicInteger();

  public WorkflowWorkload(Run run) throws IOException {
    super(run);
    customers = new Customers(this, run.client(), partner);
    interruptions = new OrderInterruptions(run, customers, partner);
  }

  @Override
  protected String settings() {
    return "actormesh.external.partner.endpoints = [{ address = \"" + partner.address() + "\" }]";
  }

  @Override
  protected void start() {
    List<OrderKind> kinds = List.of(OrderKind.values());
    for (int i = 0; i < CLIENTS; i++) {
      addClient(
          Duration.ofSeconds(4),
          random -> customers.place(kinds.get(placed.getAndIncrement() % kinds.size())));
    }
  }

  @Override
  protected void before(Fault fault) throws Exception {
    interruptions.before(fault);
  }

  @Override
  protected void interrupt(Fault fault, List<JvmNode> victims) throws Exception {
    interruptions.interrupt(fault, victims);
  }

  @Override
  protected void during(Fault fault) throws Exception {
    interruptions.during(fault);
  }

  @Override
  protected void after(Fault fault) throws Exception {
    interruptions.after(fault);
  }

  @Override
  protected void finish() throws Exception {
    partner.treatAllAsUsual();
    for (String order : customers.orders()) {
      await(
          "the end of " + order,
          () -> {
            String phase = customers.status(order).path("phase").asText();
            boolean ended = phase.equals("COMPLETED") || phase.equals("COMPENSATED");
            if (!ended && order.contains(Services.PATIENT_ORDERS)) {
              interruptions.skipBackoff();
            }
            return ended;
          });
    }
  }

  @Override
  protected void verify(Verdicts verdicts) throws Exception {
    List<Outcome> outcomes = new ArrayList<>();
    for (String order : customers.orders()) {
      JsonNode status = customers.status(order);
      outcomes.add(
          new Outcome(
              order,
              status.path("phase").asText(),
              status.at("/state/approver").asText(),
              partner.effects(order),
              partner.requests(order)));
    }
    verdicts.verify("Each workflow ends in agreement with its partner", () -> violations(outcomes));
    verdicts.verify("Each workflow step has one idempotency key", () -> keyViolations(outcomes));
    verdicts.verify(
        "Another node repeats a workflow step that a crash has interrupted",
        interruptions::unrepeatedRequests);
  }

  static List<String> violations(List<Outcome> outcomes) {
    List<String> violations = new ArrayList<>();
    if (outcomes.isEmpty()) {
      violations.add("No order was started");
    }
    for (Outcome each : outcomes) {
      OrderKind kind = OrderKind.of(each.order());
      boolean shipped = each.requests().stream().anyMatch(it -> it.operation().equals("ship"));
      if (!each.phase().equals(kind.finalPhase())
          || !kind.validEffects().contains(each.effects())) {
        violations.add(each.order() + " is " + each.phase() + " after " + each.effects());
      } else if (shipped && !each.approver().equals(Customers.APPROVER)) {
        violations.add(each.order() + " has lost its approval");
      }
    }
    return violations;
  }

  /** Checks that all attempts of a step have had the same key, which no other step has had. */
  static List<String> keyViolations(List<Outcome> outcomes) {
    List<String> violations = new ArrayList<>();
    Set<String> used = new HashSet<>();
    outcomes.stream()
        .flatMap(outcome -> outcome.requests().stream())
        .collect(groupingBy(r -> r.order() + " " + r.operation(), mapping(Request::key, toSet())))
        .forEach(
            (step, keys) -> {
              if (keys.size() > 1 || keys.contains("") || !used.addAll(keys)) {
                violations.add(step + " has the keys " + keys);
              }
            });
    return used.isEmpty() ? List.of("The partner received no key") : violations;
  }

  @Override
  public void close() {
    partner.close();
  }
}
