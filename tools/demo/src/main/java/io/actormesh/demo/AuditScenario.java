package io.actormesh.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares every order with the ledgers of the warehouses while the customers are paused. If the
 * same scenario object runs again, it checks only the orders since its previous run.
 */
final class AuditScenario implements Scenario {

  private static final int MAX_SHOWN = 5;

  private final Ledgers ledgers = new Ledgers();
  private int position;
  private List<String> mismatches = List.of();

  @Override
  public String title() {
    return "Check all orders";
  }

  @Override
  public String description() {
    return "The responses to all orders are compared with the warehouses' ledgers.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    List<Outcome> orders =
        mesh.outcomes().from(position).filter(outcome -> outcome.order() != null).outcomes();
    position = mesh.outcomes().position();
    // The check is retried until it passes, because the workflow of an order continues after its
    // request has failed.
    mesh.await(
        () -> {
          mismatches = findMismatches(mesh, orders);
          return mismatches.isEmpty();
        });
    Audit audit = audit(orders);
    ledgers.markAudited();
    return mismatches.isEmpty() ? passed(audit) : failed();
  }

  private static Result passed(Audit audit) {
    String summary = Text.count(audit.orders(), "order", "orders") + ", none lost or duplicated";
    List<String> details = new ArrayList<>(List.of("Checked " + summary + "."));
    if (audit.unknown() > 0) {
      details.add(
          Text.count(audit.unknown(), "order", "orders")
              + " failed with an unknown outcome; according to the ledgers, "
              + audit.unknownFulfilled()
              + " succeeded.");
    }
    return new Result(summary, details, List.of());
  }

  private Result failed() {
    List<String> shown = mismatches.stream().limit(MAX_SHOWN).collect(Collectors.toList());
    if (mismatches.size() > MAX_SHOWN) {
      shown.add("... and " + (mismatches.size() - MAX_SHOWN) + " more.");
    }
    return new Result("", List.of(), shown);
  }

  private List<String> findMismatches(DemoMesh mesh, List<Outcome> orders) {
    ledgers.read(mesh);
    Audit audit = audit(orders);
    List<String> found = new ArrayList<>(audit.mismatches());
    ledgers
        .unitsTaken(stoppedWarehouses(orders), mesh.nodes())
        .filter(
            units ->
                units < audit.unitsSold() || units > audit.unitsSold() + audit.unitsUnverified())
        .ifPresent(
            units ->
                found.add(
                    units
                        + " units were removed from stock, but "
                        + audit.unitsSold()
                        + " were sold."));
    int missing = mesh.alive().size() - ledgers.running().size();
    if (missing > 0) {
      found.add(Text.count(missing, "ledger", "ledgers") + " could not be read.");
    }
    return found;
  }

  private Audit audit(List<Outcome> orders) {
    return Audit.of(orders, ledgers.running().values(), stoppedWarehouses(orders));
  }

  private Set<String> stoppedWarehouses(List<Outcome> orders) {
    return ledgers.stopped(
        orders.stream()
            .filter(outcome -> outcome.kind() == Outcome.Kind.SUCCEEDED)
            .map(Outcome::code)
            .collect(Collectors.toSet()));
  }
}
