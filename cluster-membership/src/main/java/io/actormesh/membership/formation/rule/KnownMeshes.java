package io.actormesh.membership.formation.rule;

import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Merges the member lists that several nodes have saved of their previous mesh, ignoring old lists.
 *
 * <p>A quorum is safe because the previous mesh cannot have changed without one of its nodes saving
 * the change. A node whose list is {@linkplain KnownMesh#outdated() outdated} gives no such
 * guarantee, so it counts as missing. A {@linkplain KnownMesh#pending() pending} node counts only
 * against a quorum, which therefore holds whether or not its change took effect. A node that has
 * {@linkplain KnownMesh#pledges() pledged} its vote counts only together with the recipient, which
 * may have continued the mesh without it.
 */
public final class KnownMeshes {

  /**
   * The maximum age of a member list relative to the newest list. All members record a change at
   * about the same time, so an older list comes from a node that has been offline since then.
   */
  private static final long MAX_RELATIVE_AGE_MILLIS = Duration.ofMinutes(10).toMillis();

  private record MemberList(String holder, String name, KnownMesh mesh) {

    /**
     * Returns whether the node may still have been a member when it stopped, rather than having
     * left gracefully.
     */
    boolean crashed() {
      return mesh.outdated()
          || mesh.members().containsKey(holder)
          || (!name.isEmpty() && mesh.members().containsValue(name));
    }
  }

  private final Map<String, ProbeResult> nodes;
  private final Predicate<ProbeResult> eligible;
  private final Set<String> lost;
  private final List<MemberList> newest;

  /**
   * Collects the recent member lists from the probe results.
   *
   * @param nodes the probe results of the seed nodes or discovered nodes and of the former members,
   *     by address
   * @param lost the names or addresses of nodes that are permanently lost
   * @param eligible tests whether a node may count toward a quorum
   */
  public KnownMeshes(
      Map<String, ProbeResult> nodes, Set<String> lost, Predicate<ProbeResult> eligible) {
    this.eligible = eligible.and(node -> !node.known().outdated());
    this.lost = lost;
    this.nodes = nodes;
    long latest =
        nodes.values().stream().mapToLong(node -> node.known().changedAt()).max().orElse(0);
    this.newest =
        nodes.entrySet().stream()
            .filter(node -> latest - node.getValue().known().changedAt() <= MAX_RELATIVE_AGE_MILLIS)
            .map(
                node ->
                    new MemberList(
                        node.getKey(),
                        node.getValue().name(),
                        node.getValue().known().without(lost)))
            .filter(known -> !known.mesh().isEmpty())
            .toList();
  }

  /** Returns the nodes that an operator has declared lost on any of the responding nodes. */
  public static Stream<String> declaredLost(Map<String, ProbeResult> nodes) {
    return nodes.values().stream()
        .map(ProbeResult::presence)
        .filter(Objects::nonNull)
        .flatMap(presence -> presence.lost().stream());
  }

  /** Returns whether any responding node was still a member when it stopped. */
  public boolean anyCrashed() {
    return newest.stream().anyMatch(MemberList::crashed);
  }

  /**
   * Returns whether the former members that are waiting to join have a quorum of the previous mesh,
   * so that the other members cannot keep that mesh running. A node that is not running counts for
   * the other side, because it may have saved a more recent member list.
   */
  public boolean hasQuorum(Majority majority) {
    return newest.stream()
        .allMatch(
            known -> {
              List<String> present = new ArrayList<>();
              List<String> absent = new ArrayList<>();
              for (Map.Entry<String, String> member : members(known).toList()) {
                if (!isPresent(member)) {
                  absent.add(member.getKey());
                } else if (!known.mesh().pending().contains(member.getKey())) {
                  present.add(member.getKey());
                }
              }
              return majority.survives(present, absent);
            });
  }

  /** Returns the display names of the former members that are not running and waiting to join. */
  public List<String> missing() {
    return newest.stream()
        .flatMap(KnownMeshes::members)
        .filter(member -> !isPresent(member))
        .map(member -> (member.getValue() + " (" + member.getKey() + ")").strip())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the addresses of the responding nodes whose lists are outdated. */
  List<String> outdatedNodes() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().known().outdated())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Returns the addresses of all members of the previous mesh. */
  Stream<String> addresses() {
    return newest.stream().flatMap(KnownMeshes::members).map(Map.Entry::getKey).distinct().sorted();
  }

  /**
   * Returns the addresses of the former members that are not waiting to join, either at their old
   * address or at a new address.
   */
  public Stream<String> missingAddresses() {
    return newest.stream()
        .flatMap(KnownMeshes::members)
        .filter(member -> !isPresent(member))
        .map(Map.Entry::getKey)
        .distinct();
  }

  private static Stream<Map.Entry<String, String>> members(MemberList known) {
    return known.mesh().addresses().map(address -> Map.entry(address, known.mesh().name(address)));
  }

  /**
   * Returns the current addresses of the former members that are waiting to join. Members are
   * matched by name, so their addresses may have changed.
   */
  Stream<String> returnedAddresses() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().status() == NodeStatus.UNJOINED)
        .filter(node -> isMemberName(node.getValue().name()))
        .map(Map.Entry::getKey)
        .sorted();
  }

  private boolean isMemberName(String name) {
    return !name.isEmpty()
        && newest.stream().anyMatch(known -> known.mesh().members().containsValue(name));
  }

  /**
   * Returns whether a node with the former member's name is waiting to join. A member that has
   * moved to another member's address is counted only once.
   */
  private boolean isPresent(Map.Entry<String, String> member) {
    return isPresent(member, eligible.and(this::hasNoOpenPledge));
  }

  private boolean isPresent(Map.Entry<String, String> member, Predicate<ProbeResult> counts) {
    ProbeResult result = nodes.get(member.getKey());
    return (result != null && counts.test(result) && standsIn(result, member))
        || nodes.values().stream().filter(node -> hasName(node, member)).anyMatch(counts);
  }

  /**
   * Returns whether the node at the address of a member without a known name counts as that member.
   * An address never overrides a name, because the member may be running at another address.
   */
  private boolean standsIn(ProbeResult node, Map.Entry<String, String> member) {
    String address = member.getKey();
    return member.getValue().isEmpty()
        && (!isMemberName(node.name())
            || newest.stream()
                .noneMatch(
                    known ->
                        known.mesh().hasVoter(address) && known.mesh().name(address).isEmpty()));
  }

  /** Consults the node's own list if the other list lacks the name, as it does for a joiner. */
  private static boolean hasName(ProbeResult node, Map.Entry<String, String> member) {
    String name =
        member.getValue().isEmpty() ? node.known().name(member.getKey()) : member.getValue();
    return !name.isEmpty() && node.name().equals(name);
  }

  private boolean hasNoOpenPledge(ProbeResult node) {
    return node.known().pledges().isEmpty()
        || node.known().without(lost).pledges().entrySet().stream()
            .allMatch(recipient -> isPresent(recipient, eligible));
  }
}
