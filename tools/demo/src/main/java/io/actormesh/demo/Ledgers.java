package io.actormesh.demo;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The current ledgers of all warehouses, and their state at the previous audit. */
final class Ledgers {

  private static final Pattern STOP_LOG_LINE =
      Pattern.compile("(warehouse-\\S+) stopped: (\\d+) units reserved, (\\d+) returned to stock");

  private Map<String, Ledger> previous = Map.of();
  private Map<String, Ledger> current = Map.of();

  /** Fetches the ledger of the warehouse on each running node. */
  void read(DemoMesh mesh) {
    Map<String, Ledger> read = new HashMap<>();
    for (Node node : mesh.alive()) {
      mesh.admin().ledger(node).ifPresent(ledger -> read.put(ledger.warehouse(), ledger));
    }
    current = read;
  }

  /** Returns the ledgers of the running warehouses by warehouse name. */
  Map<String, Ledger> running() {
    return current;
  }

  /**
   * Returns the names of the warehouses that are not running. The candidates are the given
   * warehouses and those that were running at the previous audit.
   */
  Set<String> stopped(Set<String> known) {
    Set<String> stopped = new HashSet<>(previous.keySet());
    stopped.addAll(known);
    stopped.removeAll(current.keySet());
    return stopped;
  }

  /**
   * Returns the net number of units removed from the stock of all warehouses since the previous
   * audit. Returns empty if a warehouse was killed and therefore could not log its totals.
   */
  Optional<Integer> unitsTaken(Set<String> stopped, List<Node> nodes) {
    int units =
        current.values().stream().mapToInt(ledger -> net(ledger) - previousNet(ledger)).sum();
    for (String warehouse : stopped) {
      Optional<Integer> finalUnits = finalNet(warehouse, nodes);
      if (finalUnits.isEmpty()) {
        return Optional.empty();
      }
      units +=
          finalUnits.get()
              - Optional.ofNullable(previous.get(warehouse)).map(Ledgers::net).orElse(0);
    }
    return Optional.of(units);
  }

  /** Makes the current ledgers the baseline for the next audit. */
  void markAudited() {
    previous = current;
  }

  private int previousNet(Ledger ledger) {
    Ledger previousLedger = previous.get(ledger.warehouse());
    return previousLedger == null ? 0 : net(previousLedger);
  }

  private static int net(Ledger ledger) {
    return Ledger.sum(ledger.taken()) - Ledger.sum(ledger.putBack());
  }

  /**
   * Returns the number of reserved units minus the number of returned units, parsed from the line
   * that the warehouse logged when it stopped.
   */
  private static Optional<Integer> finalNet(String warehouse, List<Node> nodes) {
    return nodes.stream()
        .filter(Node::wasStarted)
        .flatMap(node -> node.logLines().stream())
        .map(STOP_LOG_LINE::matcher)
        .filter(Matcher::find)
        .filter(line -> line.group(1).equals(warehouse))
        .map(line -> Integer.parseInt(line.group(2)) - Integer.parseInt(line.group(3)))
        .findFirst();
  }
}
