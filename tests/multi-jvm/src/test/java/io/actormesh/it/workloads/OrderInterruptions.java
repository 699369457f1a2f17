package io.actormesh.it.workloads;

import static io.actormesh.it.workloads.OrderKind.CANCELED;
import static io.actormesh.it.workloads.OrderKind.NOT_SHIPPABLE;
import static io.actormesh.it.workloads.OrderKind.SHIPPED;
import static io.actormesh.it.workloads.WorkflowWorkload.Services.ORDERS;
import static io.actormesh.it.workloads.WorkflowWorkload.Services.PATIENT_ORDERS;

import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.workloads.Partner.Request;
import io.actormesh.it.workloads.Partner.Treatment;
import io.actormesh.testkit.jvm.JvmNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The orders that a fault hits at a chosen step, mostly in ways that can hide an attempt from a
 * node. Some are canceled, which is correct only if the hidden charge is refunded.
 */
final class OrderInterruptions {

  /** The number of orders of which at least one moves to a new node, which takes a third. */
  private static final int MOVABLE_ORDERS = 24;

  private final Run run;
  private final Customers customers;
  private final Partner partner;

  /** The requests whose node was killed while it waited for the response. */
  private final List<Request> interrupted = new CopyOnWriteArrayList<>();

  /** The orders of the current fault that are approved or canceled after it. */
  private final List<String> undecided = new ArrayList<>();

  private List<String> charging = List.of();
  private List<String> unstarted = List.of();

  OrderInterruptions(Run run, Customers customers, Partner partner) {
    this.run = run;
    this.customers = customers;
    this.partner = partner;
  }

  void before(Fault fault) throws Exception {
    if (fault.isRolling() || fault == Fault.RESTORE) {
      for (String order : newOrders("waiting")) {
        customers.start(order);
        customers.awaitApprovalStep(order);
      }
    } else if (fault == Fault.JOIN_AND_CRASH) {
      refuseChargesOfCurrentNodes();
    }
  }

  /** The current nodes record that no charge has started, and the new node records nothing. */
  private void refuseChargesOfCurrentNodes() throws Exception {
    List<Long> current = run.deployment().nodes().stream().map(JvmNode::pid).toList();
    for (int i = 0; i < MOVABLE_ORDERS; i++) {
      String order = customers.newOrder(CANCELED, "moving-" + PATIENT_ORDERS);
      undecided.add(order);
      partner.treat(
          order, "charge", pid -> current.contains(pid) ? Treatment.REFUSED : Treatment.WITHHELD);
      customers.start(order);
    }
    undecided.forEach(order -> customers.awaitAttempt(order, "charge"));
  }

  void interrupt(Fault fault, List<JvmNode> victims) throws Exception {
    if (fault.isCrash()) {
      long victim = victims.get(0).pid();
      run.inParallel(
          List.of(
              () -> withholdResponse(SHIPPED, ORDERS, "charge", victim),
              () -> withholdResponse(NOT_SHIPPABLE, ORDERS, "refund", victim),
              () -> withholdResponse(CANCELED, ORDERS, "charge", victim),
              () -> withholdResponse(CANCELED, PATIENT_ORDERS, "charge", victim)));
    }
    if (fault == Fault.JOIN_AND_CRASH) {
      customers.await(
          "a charge by the new node",
          () -> {
            skipBackoff();
            return undecided.stream().anyMatch(order -> partner.effects(order).contains("charge"));
          });
    } else if (fault == Fault.FAILOVER) {
      charging = startUntilInProgress("charge");
      for (String order : charging) {
        if (OrderKind.of(order) == CANCELED) {
          customers.cancel(order);
          undecided.remove(order);
        }
      }
    } else if (fault == Fault.RESTORE) {
      // If the dump lacked the beginning of this step, the partner's 409 would be a rejection.
      customers.orders().stream()
          .filter(order -> OrderKind.of(order) == OrderKind.IN_PROGRESS)
          .forEach(order -> customers.awaitAttempt(order, "ship"));
      charging = startUntilInProgress("charge");
      var unused = startUntilInProgress("reserve");
    }
  }

  /** Starts orders until the victim waits for the response to a request that has taken effect. */
  private void withholdResponse(OrderKind kind, String workflow, String operation, long victim) {
    customers.await(
        "a " + operation + " by the victim",
        () -> {
          String order = customers.newOrder(kind, "crashing-" + workflow);
          partner.treat(
              order, operation, pid -> pid == victim ? Treatment.WITHHELD : Treatment.USUAL);
          customers.start(order);
          if (kind != CANCELED) {
            customers.approve(order);
          }
          customers.awaitAttempt(order, operation);
          Request first = partner.attempts(order, operation).get(0);
          if (kind == CANCELED) {
            customers.cancel(order);
          } else if (first.pid() == victim) {
            interrupted.add(first);
          }
          return first.pid() == victim;
        });
  }

  private List<String> startUntilInProgress(String operation) throws Exception {
    List<String> orders = newOrders("at-" + operation);
    for (String order : orders) {
      partner.treat(order, operation, pid -> Treatment.IN_PROGRESS);
      customers.start(order);
    }
    orders.forEach(order -> customers.awaitAttempt(order, operation));
    return orders;
  }

  /** Advances the orders in the history that a restore loses. */
  void during(Fault fault) throws Exception {
    if (fault != Fault.RESTORE) {
      return;
    }
    partner.treatAllAsUsual();
    unstarted = newOrders("unstarted");
    for (String order : unstarted) {
      customers.start(order);
    }
    for (String order : undecided) {
      if (OrderKind.of(order) == SHIPPED) {
        customers.approve(order);
      }
    }
    for (String order : undecided) {
      customers.awaitAttempt(order, OrderKind.of(order) == SHIPPED ? "ship" : "charge");
    }
    charging.forEach(order -> partner.treat(order, "charge", pid -> Treatment.IN_PROGRESS));
  }

  void after(Fault fault) throws Exception {
    if (fault == Fault.FAILOVER) {
      for (String order : undecided) {
        customers.await("a retry of " + order, () -> partner.attempts(order, "charge").size() > 1);
      }
    } else if (fault == Fault.RESTORE) {
      // The manual asks the operator to repeat the lost starts and signals.
      for (String order : unstarted) {
        customers.start(order);
      }
      // A cancellation cannot compensate a step that only the lost history has reached.
      undecided.stream().filter(it -> !charging.contains(it)).forEach(customers::awaitApprovalStep);
    }
    for (String order : undecided) {
      if (OrderKind.of(order) == CANCELED) {
        customers.cancel(order);
      } else {
        customers.approve(order);
      }
    }
    undecided.clear();
    partner.treatAllAsUsual();
  }

  /** Retries the patient orders, whose refused charges can reach a backoff of a minute. */
  void skipBackoff() throws InterruptedException {
    run.client().consumers("POST", "/" + PATIENT_ORDERS + ".workflow-steps/retry?all=true");
  }

  /** Returns the interrupted requests that no other node has repeated with the same key. */
  List<Request> unrepeatedRequests() {
    return interrupted.stream()
        .filter(
            first ->
                partner.requests(first.order()).stream()
                    .noneMatch(next -> next.key().equals(first.key()) && next.pid() != first.pid()))
        .toList();
  }

  /** Returns an undecided order for each combination of a cancellation and a limit. */
  private List<String> newOrders(String stage) {
    List<String> orders = new ArrayList<>();
    for (OrderKind kind : List.of(SHIPPED, CANCELED)) {
      for (String workflow : List.of(ORDERS, PATIENT_ORDERS)) {
        orders.add(customers.newOrder(kind, stage + "-" + workflow));
      }
    }
    undecided.addAll(orders);
    return orders;
  }
}
