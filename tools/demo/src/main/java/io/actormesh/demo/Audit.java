package io.actormesh.demo;

import io.actormesh.demo.Outcome.Kind;
import io.actormesh.demo.ShopRequest.Order;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares every order with the ledgers of the running warehouses and checks three rules:
 *
 * <ul>
 *   <li>The items of a placed order were reserved exactly once, at the warehouse named on the
 *       receipt.
 *   <li>The items of a rejected order were returned to stock.
 *   <li>An order that failed before it was started appears in no ledger.
 * </ul>
 *
 * <p>A warehouse loses its ledger when it stops, so a missing entry is not a mismatch if a stopped
 * warehouse may have recorded it.
 */
final class Audit {

  private final Collection<Ledger> running;
  private final boolean anyStopped;
  private final List<String> mismatches = new ArrayList<>();
  private int orders;
  private int unknown;
  private int unknownFulfilled;
  private int unitsSold;
  private int unitsUnverified;

  private Audit(Collection<Ledger> running, boolean anyStopped) {
    this.running = running;
    this.anyStopped = anyStopped;
  }

  static Audit of(List<Outcome> outcomes, Collection<Ledger> running, Set<String> stopped) {
    Audit audit = new Audit(running, !stopped.isEmpty());
    outcomes.forEach(audit::check);
    return audit;
  }

  /** Returns a sentence for each mismatch between an order and the ledgers. */
  List<String> mismatches() {
    return List.copyOf(mismatches);
  }

  int orders() {
    return orders;
  }

  /**
   * Returns the number of orders that failed with an unknown outcome, which means that they may or
   * may not have been placed.
   */
  int unknown() {
    return unknown;
  }

  /**
   * Returns the number of orders with an unknown outcome that a running warehouse has fulfilled.
   */
  int unknownFulfilled() {
    return unknownFulfilled;
  }

  /** Returns the total number of units in placed orders. */
  int unitsSold() {
    return unitsSold;
  }

  /** Returns the total number of units in orders that a stopped warehouse may have fulfilled. */
  int unitsUnverified() {
    return unitsUnverified;
  }

  private void check(Outcome outcome) {
    Order order = outcome.order();
    if (order == null) {
      return;
    }
    orders++;
    Set<String> taken = warehouses(order, true);
    Set<String> putBack = warehouses(order, false);
    if (taken.size() > 1 || putBack.size() > 1) {
      mismatches.add(
          order.id()
              + ": the items were reserved at "
              + taken
              + " and restocked at "
              + putBack
              + " (expected: at most one warehouse each).");
    }
    if (outcome.kind() == Kind.SUCCEEDED) {
      checkPlaced(order, outcome.code(), taken, putBack);
    } else if (outcome.kind() == Kind.REJECTED) {
      checkRejected(order, taken, putBack);
    } else if (outcome.started().equals("no")) {
      checkNotStarted(order, taken);
    } else {
      countUnknown(order, taken, putBack);
    }
  }

  private void checkPlaced(Order order, String warehouse, Set<String> taken, Set<String> putBack) {
    boolean isRunning = running.stream().anyMatch(ledger -> ledger.warehouse().equals(warehouse));
    if (!taken.equals(isRunning ? Set.of(warehouse) : Set.of()) || !putBack.isEmpty()) {
      mismatches.add(
          order.id()
              + " was placed at "
              + warehouse
              + ", but its items were reserved at "
              + taken
              + " and restocked at "
              + putBack
              + ".");
    }
    unitsSold += order.units();
  }

  private void checkRejected(Order order, Set<String> taken, Set<String> putBack) {
    if (taken.size() != putBack.size() && !anyStopped) {
      mismatches.add(
          order.id()
              + " was rejected, but its items were reserved at "
              + taken
              + " and restocked at "
              + putBack
              + ".");
    }
  }

  private void checkNotStarted(Order order, Set<String> taken) {
    if (!taken.isEmpty()) {
      mismatches.add(
          order.id()
              + " failed before it was started, but its items were reserved at "
              + taken
              + ".");
    }
  }

  private void countUnknown(Order order, Set<String> taken, Set<String> putBack) {
    unknown++;
    if (taken.isEmpty()) {
      unitsUnverified += order.units();
    } else if (putBack.isEmpty()) {
      unknownFulfilled++;
      unitsSold += order.units();
    }
  }

  private Set<String> warehouses(Order order, boolean taken) {
    return running.stream()
        .filter(ledger -> (taken ? ledger.taken() : ledger.putBack()).containsKey(order.id()))
        .map(Ledger::warehouse)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
