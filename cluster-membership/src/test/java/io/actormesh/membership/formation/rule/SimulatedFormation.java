package io.actormesh.membership.formation.rule;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.arbiter.ArbiterRule;
import io.actormesh.membership.formation.arbiter.UnreachedVoters;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.recovery.LossDeclaration;
import io.actormesh.membership.formation.recovery.RecoveryRule;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.formation.settings.ArbiterFormation;
import io.actormesh.membership.formation.settings.FormationMethod;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.OutsiderMode;
import io.actormesh.membership.lease.LeaseProtocol;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs the production rules for formation and recovery in one process of the simulation. */
public final class SimulatedFormation {

  /** The name and the saved list of a node, which outlast its process and its address. */
  public static final class Disk {
    private final String name;
    private KnownMesh list = KnownMesh.NONE;
    private String address = "";

    public Disk(String name) {
      this.name = name;
    }
  }

  /** The outcome of connecting to an address, with the process if it responds. */
  public record Contact(@Nullable SimulatedFormation process, boolean refused) {}

  /** The state and the effects of the process. */
  public interface Environment {
    LeaseProtocol lease();

    Map<String, Contact> connectToAll();

    SimulatedFormation process(NodeId id);

    long nowMillis();

    void form();

    void exit(String reason);
  }

  private final Disk disk;
  private final Environment environment;
  private final FormationRule formation;
  private final RecoveryRule recovery;
  private final FormationPromise promise = new FormationPromise();
  private final Set<String> lost = new HashSet<>();
  private final UnreachedVoters unreached;
  private BiFunction<FormationRule.Verdict, Map<String, ProbeResult>, FormationRule.Verdict>
      arbiter = (usual, nodes) -> usual;
  private MembershipView view;
  private long changedAt;
  private boolean saved;
  private List<NodeStatus> statuses = List.of();
  private long stableSince;

  public SimulatedFormation(
      NodeId self, Disk disk, Majority majority, LeaseTerms terms, Environment environment) {
    this.disk = disk;
    this.environment = environment;
    this.view = MembershipView.empty(self);
    this.formation =
        new FormationRule(majority, true, Set.of(), Duration.ofMillis(terms.longestHold() + 3_000));
    this.recovery = new RecoveryRule(majority, terms);
    this.unreached = new UnreachedVoters(terms.acceptablePause());
  }

  public void useArbiter(boolean onlyMethod, OutsiderMode outsider, LeaseProtocol lease) {
    FormationSettings settings = settings(onlyMethod, outsider);
    ArbiterRule rule =
        new ArbiterRule(settings, unreached, lost, Optional::empty, lease::onNoMeshFound);
    arbiter =
        (usual, nodes) -> {
          lease.arbiterStatus().ifPresent(status -> rule.onStatus(status, environment.nowMillis()));
          return rule.evaluate(usual, nodes, lease.arbiterStatus(), Optional.empty());
        };
  }

  public static FormationSettings settings(boolean onlyMethod, OutsiderMode outsider) {
    FormationMethod method = onlyMethod ? new ArbiterFormation() : FormationMethod.self();
    Duration timeout = Duration.ofMinutes(1);
    return new FormationSettings(method, timeout, timeout, true, Set.of(), outsider);
  }

  public boolean wasVoter() {
    return disk.list.hasVoter(disk.address);
  }

  public void onView(MembershipView next) {
    if (next.selfMember().filter(self -> self.status() != MemberStatus.DOWN).isPresent()) {
      changedAt =
          next.members().size() == view.members().size() ? changedAt : environment.nowMillis();
      view = next;
    }
  }

  /** Writes the list that a real node would have saved last. Only the next process reads it. */
  public void save() {
    MemberStatus own = view.selfMember().map(Member::status).orElse(MemberStatus.JOINING);
    if (own != MemberStatus.JOINING && !saved) {
      KnownMesh active = list(member -> member.status().isUpOrWeaklyUp());
      disk.list = (own.isUpOrWeaklyUp() ? withChanges(active) : active).toSave(view);
      disk.address = view.self().address();
    }
    saved = true;
  }

  public void declareLost(Set<String> addresses) {
    lost.addAll(LossDeclaration.resolve(addresses, probeAll(false), List.of()).keySet());
  }

  /** Adds addresses without a check, as {@code lost-nodes} does. */
  public void configureLost(Set<String> addresses) {
    lost.addAll(addresses);
  }

  /** Records that another process may continue the mesh with the vote of this one. */
  private void pledge(SimulatedFormation recipient) {
    if (!disk.list.isEmpty()) {
      disk.list = disk.list.withPledge(recipient.view.self().address(), recipient.disk.name);
    }
  }

  /** Runs one round of a process that has not joined. */
  public void formIfAllowed() {
    FormationRule.Verdict verdict = evaluateFormation(false);
    if (verdict instanceof FormationRule.Verdict.RequestPromises) {
      verdict = evaluateFormation(true);
    }
    if (verdict instanceof FormationRule.Verdict.Form) {
      environment.form();
    }
  }

  private FormationRule.Verdict evaluateFormation(boolean requestsPromises) {
    long now = environment.nowMillis();
    Map<String, ProbeResult> nodes =
        probeAll(requestsPromises && promise.promise(view.self().address(), now));
    List<NodeStatus> current = nodes.values().stream().map(ProbeResult::status).toList();
    stableSince = current.equals(statuses) ? stableSince : now;
    statuses = current;
    FormationCandidates seeds =
        new FormationCandidates(
            List.copyOf(nodes.keySet()), List.of(), true, "", Duration.ofSeconds(5));
    FormationRule.Verdict usual =
        promise.renewIfSilent(nodes, now).isPresent()
            ? new FormationRule.Verdict.Wait("the candidate is silent", true)
            : formation.evaluate(
                view.self().address(), seeds, nodes, Duration.ofMillis(now - stableSince));
    return arbiter.apply(usual, nodes);
  }

  /** Runs one round of a member, and returns the members to remove. */
  public List<NodeId> recover(LeaseProtocol lease) {
    if (lease.isConfirmed()) {
      recovery.reset();
      lost.clear();
    }
    if (!lease.lacksMajority() || lease.hasEnded()) {
      return List.of();
    }
    RecoveryRule.Verdict verdict =
        recovery.evaluate(state(false), probeAll(false), Quorum.of(view), environment.nowMillis());
    if (verdict instanceof RecoveryRule.Verdict.RequestPledges) {
      verdict =
          recovery.evaluate(state(false), probeAll(true), Quorum.of(view), environment.nowMillis());
    }
    if (verdict instanceof RecoveryRule.Verdict.Exit exit) {
      environment.exit(exit.reason());
    }
    return verdict instanceof RecoveryRule.Verdict.Remove remove ? remove.missing() : List.of();
  }

  private Map<String, ProbeResult> probeAll(boolean requestsPromises) {
    Map<String, ProbeResult> nodes = new TreeMap<>();
    environment
        .connectToAll()
        .forEach(
            (address, contact) -> {
              SimulatedFormation other = contact.process();
              unreached.onProbe(address, environment.nowMillis());
              if (other != null) {
                unreached.onReply(address);
              }
              NodeStatus failure = contact.refused() ? NodeStatus.ABSENT : NodeStatus.UNREACHABLE;
              unreached.onFailure(address, failure);
              nodes.put(
                  address,
                  other == null
                      ? ProbeResult.of(failure)
                      : other.state(requestsPromises && other.promiseTo(this)));
            });
    nodes.put(view.self().address(), state(requestsPromises));
    return nodes;
  }

  private boolean promiseTo(SimulatedFormation candidate) {
    boolean promised =
        view.selfMember().isEmpty()
            && promise.promise(candidate.view.self().address(), environment.nowMillis());
    if (promised) {
      pledge(candidate);
    }
    return promised;
  }

  private ProbeResult state(boolean promised) {
    LeaseProtocol lease = environment.lease();
    if (lease.hasEnded()) {
      return ProbeResult.of(NodeStatus.UNRESPONSIVE);
    }
    boolean joined = view.selfMember().isPresent();
    List<NodeId> members =
        view.members().stream()
            .filter(member -> member.status().isActive() || member.status() == MemberStatus.LEAVING)
            .map(Member::id)
            .toList();
    return new ProbeResult(
        joined ? NodeStatus.MEMBER : NodeStatus.UNJOINED,
        disk.name,
        joined ? withChanges(list(member -> true)) : disk.list,
        promised,
        List.of(),
        List.of(),
        "",
        new Presence(view.self(), lease.admitsJoins(), lease.lacksMajority(), true, members, lost));
  }

  private KnownMesh withChanges(KnownMesh list) {
    return list.withChangesOf(view, this::isEstablished)
        .withPledges(isEstablished(view.self()) ? Map.of() : disk.list.pledges());
  }

  private KnownMesh list(Predicate<Member> included) {
    Map<String, String> names = new TreeMap<>();
    view.members().stream()
        .filter(included)
        .forEach(
            member -> names.put(member.id().address(), environment.process(member.id()).disk.name));
    return new KnownMesh(changedAt, names);
  }

  private boolean isEstablished(NodeId member) {
    return environment.lease().isEstablished(member);
  }
}
