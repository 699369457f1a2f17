package io.actormesh.membership.formation;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Lets other members test this member's link port, which the failure detectors do not use. The
 * founder of a mesh has passed no {@link JoinCheck}, and a firewall can change later. This class is
 * thread-safe.
 */
public final class LinkPortCheck {

  /**
   * A link port that other members cannot reach.
   *
   * @param message the problem and its fix
   * @param oneSided whether this node reaches the link port of one of those members. Otherwise, no
   *     node is known to serve its partitions better
   */
  public record Fault(String message, boolean oneSided) {}

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(LinkPortCheck.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_WITNESSES = 3;
  private static final int FAILED_ROUNDS = 2;

  private final String link;
  private final Supplier<List<NodeDescriptor>> members;
  private final Function<String, CompletionStage<ProbeResult>> prober;
  private final Function<String, CompletionStage<Boolean>> isOpen;
  private final Timers timers;
  private volatile Optional<Fault> fault = Optional.empty();

  // Rounds do not overlap.
  private volatile int rounds;
  private volatile int failedRounds;

  LinkPortCheck(
      String link,
      Supplier<List<NodeDescriptor>> members,
      Function<String, CompletionStage<ProbeResult>> prober,
      Function<String, CompletionStage<Boolean>> isOpen,
      Timers timers) {
    this.link = link;
    this.members = members;
    this.prober = prober;
    this.isOpen = isOpen;
    this.timers = timers;
    timers.schedule(INTERVAL, this::round);
  }

  /** Starts a check that runs until the actor system terminates. */
  public static LinkPortCheck start(
      ActorSystem<?> system,
      HostPort link,
      Supplier<MembershipView> view,
      Supplier<RegistrySnapshot> registry) {
    NodeProbe probe = new NodeProbe(system);
    FormationDecider decider = FormationDecider.of(system);
    return new LinkPortCheck(
        link.toString(),
        () -> otherMembers(view.get(), registry.get()),
        node -> probe.probeMember(decider.address(node), false, link.toString()),
        PortProbe::isOpen,
        Timers.of(system));
  }

  private static List<NodeDescriptor> otherMembers(MembershipView view, RegistrySnapshot registry) {
    if (view.selfMember().filter(self -> self.status() == MemberStatus.UP).isEmpty()) {
      return List.of();
    }
    return view.members().stream()
        .filter(member -> member.reachable() && member.status() == MemberStatus.UP)
        .map(Member::id)
        .filter(id -> !id.equals(view.self()))
        .flatMap(id -> registry.entry(id).stream())
        .map(NodeEntry::node)
        .toList();
  }

  static Obstacle describe(String link, List<String> witnesses) {
    return new Obstacle(
        "the members " + witnesses + " cannot connect to its link port " + link,
        "Open that port to all nodes, or correct MESH_HOST and MESH_LINK_PORT.");
  }

  /** Returns the fault that the last rounds have found. */
  public Optional<Fault> fault() {
    return fault;
  }

  private void round() {
    List<NodeDescriptor> all = new ArrayList<>(members.get());
    int round = rounds;
    rounds = round + 1;
    Collections.rotate(all, round);
    List<NodeDescriptor> witnesses = all.subList(0, Math.min(all.size(), MAX_WITNESSES));
    CompletionStage<?> done = witnesses.isEmpty() ? onOpen() : ask(witnesses, 0);
    var unused =
        done.whenComplete(
            (result, failure) ->
                timers.schedule(failedRounds > 0 ? RETRY_INTERVAL : INTERVAL, this::round));
  }

  /** Asks one witness after another, until one has connected. Silence changes nothing. */
  private CompletionStage<Void> ask(List<NodeDescriptor> witnesses, int index) {
    if (index == witnesses.size()) {
      return onClosed(witnesses);
    }
    return timers
        .orTimeout(
            prober.apply(witnesses.get(index).id().address()).toCompletableFuture().copy(),
            REPLY_TIMEOUT)
        .thenCompose(
            result -> {
              if (!result.hasResponded()) {
                return CompletableFuture.completedFuture(null);
              }
              return result.linkClosed() ? ask(witnesses, index + 1) : onOpen();
            });
  }

  private CompletionStage<Void> onOpen() {
    if (fault.isPresent()) {
      LOG.info("The link port {} no longer keeps this node from serving its partitions", link);
    }
    failedRounds = 0;
    fault = Optional.empty();
    return CompletableFuture.completedFuture(null);
  }

  private CompletionStage<Void> onClosed(List<NodeDescriptor> witnesses) {
    int failed = Math.min(FAILED_ROUNDS, failedRounds + 1);
    failedRounds = failed;
    if (failed < FAILED_ROUNDS) {
      return CompletableFuture.completedFuture(null);
    }
    CompletionStage<Boolean> reachesAny = CompletableFuture.completedFuture(false);
    for (NodeDescriptor witness : witnesses) {
      String address = new HostPort(witness.linkHost(), witness.linkPort()).toString();
      reachesAny = reachesAny.thenCombine(isOpen.apply(address), Boolean::logicalOr);
    }
    return reachesAny.thenAccept(oneSided -> report(witnesses, oneSided));
  }

  private void report(List<NodeDescriptor> witnesses, boolean oneSided) {
    Obstacle obstacle =
        describe(link, witnesses.stream().map(NodeDescriptor::name).sorted().toList());
    String consequence =
        oneSided
            ? "This node gives up its partitions and cannot serve its singletons to other nodes"
            : "Calls between this node and other nodes fail in both directions";
    Fault found =
        new Fault(
            consequence + ", because " + obstacle.problem() + ". " + obstacle.fix(), oneSided);
    if (fault.filter(before -> before.oneSided() == oneSided).isEmpty()) {
      LOG.warn("{}", found.message());
    }
    fault = Optional.of(found);
  }
}
