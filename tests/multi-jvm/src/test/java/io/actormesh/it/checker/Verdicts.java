package io.actormesh.it.checker;

import static java.util.stream.Collectors.toSet;

import io.actormesh.it.checker.History.Destination;
import io.actormesh.it.checker.History.Guarantee;
import io.actormesh.it.checker.History.Write;
import io.actormesh.it.checker.Violation.Kind;
import io.actormesh.test.report.MarkdownTable;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A table with one verdict for each fault. A row covers the writes that were in flight while its
 * fault was active, so a write appears in several rows if faults overlap.
 */
final class Verdicts {

  private final History history;
  private final List<Violation> violations;
  private final MarkdownTable table =
      new MarkdownTable(
          "Fault",
          "Writes",
          "Repeated requests",
          "Deliveries",
          "Redeliveries",
          "Missed",
          "Out of order",
          "Applied twice",
          "Other violations",
          "Verdict");

  private Verdicts(History history, List<Violation> violations) {
    this.history = history;
    this.violations = violations;
  }

  static MarkdownTable of(History history, List<Violation> violations) {
    Verdicts verdicts = new Verdicts(history, violations);
    for (Fault fault : Fault.values()) {
      verdicts.addFault(fault);
    }
    verdicts.addRow("Whole run", history.writes(), violations);
    return verdicts.table;
  }

  private void addFault(Fault fault) {
    List<Write> writes =
        history.writes().stream().filter(write -> write.faults().contains(fault)).toList();
    Set<String> ids = ids(writes);
    addRow(
        fault.title,
        writes,
        violations.stream().filter(violation -> ids.contains(violation.write())).toList());
  }

  private void addRow(String title, List<Write> writes, List<Violation> found) {
    Set<String> ids = ids(writes);
    long deliveries = 0;
    long redeliveries = 0;
    for (Destination destination : history.destinations()) {
      List<String> received =
          destination.received().values().stream()
              .flatMap(List::stream)
              .filter(ids::contains)
              .toList();
      deliveries += received.size();
      if (destination.guarantee() == Guarantee.AT_LEAST_ONCE) {
        redeliveries += received.size() - Set.copyOf(received).size();
      }
    }
    Stream<String> counts =
        Stream.of(
                (long) writes.size(),
                writes.stream().mapToLong(write -> write.requests() - 1).sum(),
                deliveries,
                redeliveries,
                count(found, Kind.MISSED),
                count(found, Kind.OUT_OF_ORDER),
                count(found, Kind.APPLIED_TWICE),
                count(found, Kind.UNEXPECTED)
                    + count(found, Kind.WRONG_REPLY)
                    + count(found, Kind.STALE_READ))
            .map(count -> MarkdownTable.number(count.doubleValue(), 0));
    String verdict = !found.isEmpty() ? "FAILED" : writes.isEmpty() ? "not tested" : "passed";
    table.row(title, Stream.concat(counts, Stream.of(verdict)).toList());
  }

  private static Set<String> ids(List<Write> writes) {
    return writes.stream().map(Write::id).collect(toSet());
  }

  private static long count(List<Violation> violations, Kind kind) {
    return violations.stream().filter(violation -> violation.kind() == kind).count();
  }
}
