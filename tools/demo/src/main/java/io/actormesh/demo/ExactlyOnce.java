package io.actormesh.demo;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that a client has received each stored event of an order exactly once and in order. */
final class ExactlyOnce {

  private ExactlyOnce() {}

  /**
   * Compares the received events with the stored events. Returns one message for each kind of
   * violation found: missing, duplicated, unknown or reordered events.
   */
  static List<String> violations(List<Status> received, List<Status> stored) {
    List<String> violations = new ArrayList<>();
    Set<Status> distinct = new HashSet<>();
    int missing = (int) stored.stream().filter(status -> !received.contains(status)).count();
    int duplicated = (int) received.stream().filter(status -> !distinct.add(status)).count();
    int unknown = (int) distinct.stream().filter(status -> !stored.contains(status)).count();
    count(missing, "missing", violations);
    count(duplicated, "duplicated", violations);
    count(unknown, "not in the order's history", violations);
    if (violations.isEmpty() && !received.equals(stored)) {
      violations.add("The events arrived out of order.");
    }
    return violations;
  }

  private static void count(int number, String problem, List<String> violations) {
    if (number > 0) {
      violations.add(Text.count(number, "event is ", "events are ") + problem + ".");
    }
  }
}
