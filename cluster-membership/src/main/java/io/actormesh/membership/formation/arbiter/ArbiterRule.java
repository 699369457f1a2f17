package io.actormesh.membership.formation.arbiter;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.arbiter.ClaimWait;
import io.actormesh.membership.arbiter.ProbedAddresses;
import io.actormesh.membership.arbiter.ProbedAddresses.Finding;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.formation.settings.ArbiterFormation;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.OutsiderMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides whether a node with an arbiter may form a mesh, which requires a successful claim. This
 * class is thread-safe.
 */
public final class ArbiterRule {

  /** Whether the arbiter is the only discovery method. */
  public final boolean onlyMethod;

  public final OutsiderMode outsider;

  private final boolean formsNew;
  private final UnreachedVoters unreached;
  private final Set<String> lost;
  private final Supplier<Optional<Verdict>> otherMeshes;
  private final Consumer<ProbedAddresses> claim;

  /** Whether the last members in the arbiter had bounds, so that the mesh had no others. */
  private volatile boolean meshWasBounded;

  /**
   * Creates the rule.
   *
   * @param lost the live set of the addresses that an operator has declared lost
   * @param otherMeshes supplies the reason to wait for another mesh on the database, if any
   * @param claim receives the findings of the probes if a claim is allowed
   */
  public ArbiterRule(
      FormationSettings settings,
      UnreachedVoters unreached,
      Set<String> lost,
      Supplier<Optional<Verdict>> otherMeshes,
      Consumer<ProbedAddresses> claim) {
    this.onlyMethod = settings.method() instanceof ArbiterFormation;
    this.outsider = settings.outsider();
    this.formsNew = settings.formsNew();
    this.unreached = unreached;
    this.lost = lost;
    this.otherMeshes = otherMeshes;
    this.claim = claim;
  }

  /** Applies the arbiter's latest reply. Call this method about as often as the rows are read. */
  public void onStatus(ArbiterStatus status, long now) {
    unreached.onStatus(status, now);
    // The rows of predecessors disappear, so the last result stays. A copy is another mesh's row.
    if (hasFormerMembers(status)) {
      meshWasBounded =
          status.listed().stream()
              .filter(row -> row.state() != ArbiterRow.State.STARTING)
              .allMatch(row -> row.bound() != ArbiterRow.UNLIMITED && !row.copied());
    }
  }

  /**
   * Returns the next action.
   *
   * @param usual the verdict of {@code FormationRule}
   * @param problem the reason why the arbiter is unavailable, if it is
   */
  public Verdict evaluate(
      Verdict usual,
      Map<String, ProbeResult> nodes,
      Optional<ArbiterStatus> status,
      Optional<String> problem) {
    if (usual instanceof Verdict.Join || !formsNew) {
      return usual;
    }
    if (status.filter(known -> known.own() == ArbiterRow.State.VOTER).isPresent()) {
      return new Verdict.Form();
    }
    // A later renewal disproves a declaration, which must not apply to the next pause of that node.
    unreached.running().forEach(lost::remove);
    List<String> seenAlive = seenAlive();
    if (!seenAlive.isEmpty() && outsider != OutsiderMode.SUCCESSOR) {
      return new Verdict.Wait(ArbiterDiagnosis.outsider(seenAlive), true);
    }
    // While a mesh switches, it has members that only the other discovery method knows.
    if (!onlyMethod && !meshWasBounded && !(usual instanceof Verdict.Form)) {
      return usual;
    }
    if (problem.isPresent() || status.isEmpty()) {
      // A node that knows nothing of the mesh may have a wrong URL, and must not become ready.
      boolean knowsMesh =
          status.isPresent() || nodes.values().stream().anyMatch(node -> !node.known().isEmpty());
      return new Verdict.Wait(
          problem
              .map(cause -> "the arbiter is unavailable: " + cause)
              .orElse("the arbiter has not replied yet"),
          knowsMesh && problem.isPresent());
    }
    return otherMeshes.get().orElseGet(() -> claim(status.get(), nodes));
  }

  private Verdict claim(ArbiterStatus status, Map<String, ProbeResult> nodes) {
    Map<String, Finding> findings = new TreeMap<>();
    nodes.forEach((address, node) -> findings.put(address, finding(address, node)));
    claim.accept(new ProbedAddresses(findings));
    List<NodeId> former =
        status.listed().stream()
            .filter(row -> row.state() != ArbiterRow.State.STARTING && !isForming(row.id(), nodes))
            .map(ArbiterRow::id)
            .toList();
    List<String> running =
        former.stream().filter(status.renewing()::containsKey).map(NodeId::address).toList();
    if (!running.isEmpty()) {
      return new Verdict.Wait(ArbiterDiagnosis.running(running, outsider), true);
    }
    ClaimWait wait = status.claimWait();
    if (former.isEmpty() || wait == null) {
      return new Verdict.Wait("the arbiter selects the node that forms the mesh", false);
    }
    // Unless a process is silent, the claim succeeds within seconds, so a start without a majority
    // would only fail calls.
    return new Verdict.Wait(ArbiterDiagnosis.leases(wait), wait.silent());
  }

  private Finding finding(String address, ProbeResult node) {
    if (isVacant(node)) {
      return Finding.VACANT;
    }
    return lost.contains(address) ? Finding.LOST : Finding.UNKNOWN;
  }

  /** Returns the addresses that an operator can declare lost. */
  public List<String> awaited(ArbiterStatus status, Map<String, ProbeResult> nodes) {
    Set<String> all = new TreeSet<>(unreached.seenAlive());
    if (hasFormerMembers(status)) {
      status.listed().stream()
          .map(row -> row.id().address())
          .filter(address -> !nodes.containsKey(address) || !isVacant(nodes.get(address)))
          .forEach(all::add);
    }
    return List.copyOf(all);
  }

  /**
   * Returns the members because of which a node that has not joined must not be ready.
   *
   * @param current whether the status is current
   */
  public List<String> excludedBy(ArbiterStatus status, boolean current) {
    if (current && !unreached.running().isEmpty()) {
      return unreached.running();
    }
    return switch (outsider) {
      case WAIT -> seenAlive();
      // It serves stateless calls while leases expire, but not in the moment before its takeover.
      case SUCCESSOR -> hasFormerMembers(status) ? List.of() : seenAlive();
    };
  }

  private static boolean hasFormerMembers(ArbiterStatus status) {
    return status.listed().stream().anyMatch(row -> row.state() != ArbiterRow.State.STARTING);
  }

  private List<String> seenAlive() {
    return unreached.seenAlive().stream().filter(address -> !lost.contains(address)).toList();
  }

  private static boolean isVacant(ProbeResult node) {
    return node.status() == NodeStatus.ABSENT || node.status() == NodeStatus.UNJOINED;
  }

  /** Returns whether a process responds, and is only about to have a mesh that others can join. */
  private static boolean isForming(NodeId process, Map<String, ProbeResult> nodes) {
    ProbeResult node = nodes.get(process.address());
    Presence presence = node == null ? null : node.presence();
    return presence != null && presence.id().equals(process) && !presence.lacksMajority();
  }
}
