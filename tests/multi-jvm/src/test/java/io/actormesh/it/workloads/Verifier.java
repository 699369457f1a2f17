package io.actormesh.it.workloads;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.actormesh.it.workloads.History.Destination;
import io.actormesh.it.workloads.History.Guarantee;
import io.actormesh.it.workloads.History.Write;
import io.actormesh.it.workloads.Violation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the journal with the acknowledged writes, and each destination with the journal. This
 * class performs no I/O.
 */
final class Verifier {

  static final String JOURNAL = "journal";
  static final String VIEW = "view";

  private Verifier() {}

  /**
   * Returns all violations. The writes of each account must be listed in the order in which they
   * were acknowledged, and must not have overlapped.
   */
  static List<Violation> verify(History history) {
    if (history.writes().isEmpty()) {
      return List.of(new Violation(Kind.EMPTY, JOURNAL, ""));
    }
    Map<String, List<String>> acknowledged =
        history.writes().stream().collect(groupingBy(Write::account, mapping(Write::id, toList())));
    List<Violation> violations = new ArrayList<>();
    Destination journal =
        new Destination(JOURNAL, Guarantee.EXACTLY_ONCE, history.journal(), Set.of());
    violations.addAll(compare(acknowledged, journal));
    violations.addAll(checkResponses(history));
    history.destinations().forEach(each -> violations.addAll(compare(history.journal(), each)));
    return violations;
  }

  private static List<Violation> checkResponses(History history) {
    List<Violation> violations = new ArrayList<>();
    for (Write write : history.writes()) {
      long stored = history.journal().getOrDefault(write.account(), List.of()).indexOf(write.id());
      if (stored >= 0 && write.replies().stream().anyMatch(reply -> reply != stored + 1)) {
        violations.add(new Violation(Kind.WRONG_REPLY, JOURNAL, write.id()));
      }
      if (write.staleRead()) {
        violations.add(new Violation(Kind.STALE_READ, VIEW, write.id()));
      }
    }
    return violations;
  }

  private static List<Violation> compare(
      Map<String, List<String>> source, Destination destination) {
    Set<String> accounts = new TreeSet<>(source.keySet());
    accounts.addAll(destination.received().keySet());
    List<Violation> violations = new ArrayList<>();
    for (String account : accounts) {
      violations.addAll(
          compareAccount(
              source.getOrDefault(account, List.of()),
              destination.received().getOrDefault(account, List.of()),
              destination));
    }
    return violations;
  }

  private static List<Violation> compareAccount(
      List<String> expected, List<String> received, Destination destination) {
    Map<String, Integer> positions = new HashMap<>();
    expected.forEach(write -> positions.putIfAbsent(write, positions.size()));
    List<Violation> violations = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    int highest = -1;
    for (String write : received) {
      Integer position = positions.get(write);
      if (position == null) {
        violations.add(new Violation(Kind.UNEXPECTED, destination.name(), write));
      } else if (!seen.add(write)) {
        if (destination.guarantee() == Guarantee.EXACTLY_ONCE) {
          violations.add(new Violation(Kind.APPLIED_TWICE, destination.name(), write));
        }
      } else if (position < highest) {
        violations.add(new Violation(Kind.OUT_OF_ORDER, destination.name(), write));
      } else {
        highest = position;
      }
    }
    for (String write : expected) {
      if (!seen.contains(write) && !destination.optional().contains(write)) {
        violations.add(new Violation(Kind.MISSED, destination.name(), write));
      }
    }
    return violations;
  }
}
