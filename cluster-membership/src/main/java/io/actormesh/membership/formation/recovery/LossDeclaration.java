package io.actormesh.membership.formation.recovery;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.formation.rule.KnownMeshes;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.membership.roster.Roster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates an operator's declaration that nodes are permanently lost. */
public final class LossDeclaration {

  private LossDeclaration() {}

  /**
   * Returns the display names of the declared nodes, by address.
   *
   * @param nodes a fresh round of probes
   * @param recorded the processes in the roster, which may be in no saved list
   * @throws MembershipException if a node is unknown or responds, or if the mesh has a majority
   */
  public static Map<String, String> resolve(
      Set<String> namesOrAddresses, Map<String, ProbeResult> nodes, List<Roster.Entry> recorded) {
    Map<String, String> known = new TreeMap<>();
    for (Roster.Entry entry : recorded) {
      // A StatefulSet gives the name to the next pod, so only the address identifies the former
      // one.
      boolean isReused = nodes.values().stream().anyMatch(node -> node.name().equals(entry.name()));
      known.put(entry.process().address(), isReused ? "" : entry.name());
    }
    for (ProbeResult node : nodes.values()) {
      known.putAll(node.known().pledges());
      node.known()
          .addresses()
          .forEach(
              address ->
                  known.merge(
                      address,
                      node.known().name(address),
                      (first, next) -> first.isEmpty() ? next : first));
    }
    Map<String, String> lost = new TreeMap<>();
    for (String declared : namesOrAddresses) {
      requireSilent(declared, declared, nodes);
      if (declared.isEmpty() || (!known.containsKey(declared) && !known.containsValue(declared))) {
        throw new MembershipException(
            "Unknown node '" + declared + "'.",
            "Use the name or the cluster address of one of these members: "
                + known.entrySet().stream()
                    .map(LossDeclaration::display)
                    .collect(Collectors.joining(", "))
                + ".");
      }
      for (Map.Entry<String, String> member : known.entrySet()) {
        if (declared.equals(member.getKey()) || declared.equals(member.getValue())) {
          requireSilent(member.getKey(), member.getValue(), nodes);
          lost.put(member.getKey(), display(member));
        }
      }
    }
    if (nodes.values().stream().anyMatch(ProbeResult::admitsJoins)) {
      throw new MembershipException(
          "The mesh has a majority.",
          "It removes dead nodes by itself, so no declaration is needed.");
    }
    return lost;
  }

  /**
   * Returns the declared addresses of a mesh with an arbiter, each as its own display name.
   *
   * @param awaited the addresses that keep this node from claiming the arbiter
   * @param renewing the addresses at which a member still renews its row
   * @throws MembershipException if a node is not awaited, responds or renews its row
   */
  static Map<String, String> resolveAwaited(
      Set<String> addresses,
      List<String> awaited,
      List<String> renewing,
      Map<String, ProbeResult> nodes) {
    if (awaited.isEmpty()) {
      throw new MembershipException(
          "This mesh has an arbiter, which removes dead nodes by itself.",
          "No declaration is needed. If this node lacks a majority, restore its connection to the database.");
    }
    Map<String, String> lost = new TreeMap<>();
    for (String address : addresses) {
      requireSilent(address, "", nodes);
      if (renewing.contains(address)) {
        throw new MembershipException(
            "Node " + address + " is not lost: it still renews its row in the arbiter.",
            "Open the cluster ports between both nodes, or stop one of them. If it has just stopped, repeat the command in a few seconds.");
      }
      if (!awaited.contains(address)) {
        throw new MembershipException(
            "Unknown node '" + address + "'.",
            "The arbiter knows no names, so use one of these cluster addresses: "
                + String.join(", ", awaited)
                + ".");
      }
      lost.put(address, address);
    }
    return lost;
  }

  /**
   * Verifies that the responding nodes are a quorum without the lost ones.
   *
   * @throws MembershipException if too many other nodes are missing
   */
  static void requireSufficient(
      Set<String> lost, Map<String, ProbeResult> nodes, Majority majority) {
    Set<String> all =
        Stream.concat(lost.stream(), KnownMeshes.declaredLost(nodes)).collect(Collectors.toSet());
    KnownMeshes rest = new KnownMeshes(nodes, all, ProbeResult::hasResponded);
    if (!rest.hasQuorum(majority) && !rest.missing().isEmpty()) {
      throw new MembershipException(
          "The mesh would still have no majority, because it also lacks the votes of "
              + String.join(", ", rest.missing())
              + ".",
          "Start these nodes first, or declare them lost in the same command.");
    }
  }

  private static void requireSilent(String address, String name, Map<String, ProbeResult> nodes) {
    nodes.forEach(
        (at, node) -> {
          boolean runs =
              node.hasResponded() || node.status() == ProbeResult.NodeStatus.UNRESPONSIVE;
          boolean byAddress = name.isEmpty() || node.name().isEmpty();
          if (runs && (byAddress ? at.equals(address) : name.equals(node.name()))) {
            throw new MembershipException(
                "Node "
                    + (name.isEmpty() ? address : name)
                    + " is not lost: it responds to connections at "
                    + at
                    + ".",
                "Omit it, or stop its process first.");
          }
        });
  }

  private static String display(Map.Entry<String, String> member) {
    return (member.getValue() + " (" + member.getKey() + ")").strip();
  }
}
