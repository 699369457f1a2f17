package io.actormesh.throttle.quota;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Batches the reports and leases of one tick into as few messages per destination node as possible.
 */
final class QuotaMessageBatcher {

  /**
   * The maximum number of reports or leases per message, which keeps a message well below the 256
   * KiB limit for messages between nodes.
   */
  private static final int MAX_BATCH_SIZE = 500;

  private final Map<String, List<QuotaDemand>> reports = new HashMap<>();
  private final Map<String, List<QuotaLease>> leases = new HashMap<>();
  private final List<QuotaMessage> messages = new ArrayList<>();

  void add(String to, QuotaDemand report) {
    List<QuotaDemand> nodeReports = reports.computeIfAbsent(to, node -> new ArrayList<>());
    nodeReports.add(report);
    if (nodeReports.size() == MAX_BATCH_SIZE) {
      messages.add(new QuotaMessage(to, nodeReports, List.of(), List.of()));
      reports.remove(to);
    }
  }

  void add(String to, QuotaLease lease) {
    List<QuotaLease> nodeLeases = leases.computeIfAbsent(to, node -> new ArrayList<>());
    nodeLeases.add(lease);
    if (nodeLeases.size() == MAX_BATCH_SIZE) {
      messages.add(new QuotaMessage(to, List.of(), nodeLeases, List.of()));
      leases.remove(to);
    }
  }

  /** Adds messages that send the declarations to every reachable peer. */
  void broadcast(QuotaMembers members, List<QuotaDeclaration> declarations) {
    for (int from = 0; from < declarations.size(); from += MAX_BATCH_SIZE) {
      List<QuotaDeclaration> part =
          declarations.subList(from, Math.min(declarations.size(), from + MAX_BATCH_SIZE));
      for (String to : members.reachable()) {
        if (!to.equals(members.self())) {
          messages.add(new QuotaMessage(to, List.of(), List.of(), part));
        }
      }
    }
  }

  List<QuotaMessage> build() {
    reports.forEach(
        (to, nodeReports) -> {
          List<QuotaLease> nodeLeases = leases.remove(to);
          messages.add(
              new QuotaMessage(
                  to, nodeReports, nodeLeases == null ? List.of() : nodeLeases, List.of()));
        });
    leases.forEach(
        (to, nodeLeases) -> messages.add(new QuotaMessage(to, List.of(), nodeLeases, List.of())));
    return messages;
  }
}
