package io.actormesh.membership.formation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.formation.rule.JoinDiagnosis;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node from joining until it has reached every member that the mesh considers reachable. A
 * joiner with a broken connection would otherwise be removed again, and disturb the mesh meanwhile.
 *
 * <p>Each member must answer one padded probe, which also fails if only large packets are lost. A
 * reply may take up to 60 s. While the node waits, it refreshes the member list from one member per
 * second, so a member stops counting when the mesh marks it as unreachable or removes it. A host of
 * singleton or keyed services also waits until one member has connected to its link port. This
 * class is thread-safe.
 */
public final class JoinCheck {

  /** The transport of the probes. */
  @FunctionalInterface
  interface Prober {
    /** Probes a node. The stage never fails, and waits long enough for a starved node. */
    CompletionStage<ProbeResult> probe(String node, boolean padded);
  }

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(JoinCheck.class);

  /** The interval between list refreshes, and between connection attempts to one member. */
  private static final long RETRY_MILLIS = 1_000;

  /** The time after which an unanswered probe is repeated. Its late reply still counts. */
  private static final long RESEND_MILLIS = 10_000;

  /** The time without progress after which the unreached members are logged. */
  private static final long WARN_AFTER_MILLIS = 3_000;

  private static final Duration MAX_WAIT = Duration.ofMillis(500);
  private static final int MAX_CONTACTS = 5;

  private final String self;
  private final Prober prober;
  private final Timers timers;

  /** The nodes that have replied as members, in the order in which they refresh the list. */
  @GuardedBy("this") private final Set<String> sources = new LinkedHashSet<>();

  @GuardedBy("this") private final Set<String> reached = new HashSet<>();

  /** The members that have replied, but could not connect to this node's link port. */
  @GuardedBy("this") private final Set<String> withoutLink = new TreeSet<>();

  @GuardedBy("this") private final Map<String, Long> nextProbeMillis = new HashMap<>();

  @GuardedBy("this") private List<String> required = List.of();

  @GuardedBy("this") private Map<String, String> names = Map.of();

  @GuardedBy("this") private CompletableFuture<Void> found = new CompletableFuture<>();

  @GuardedBy("this") private CompletableFuture<Boolean> passed = new CompletableFuture<>();

  @GuardedBy("this") private @Nullable String link;

  @GuardedBy("this") private boolean replacesMember;

  @GuardedBy("this") private long nextRefreshMillis;

  @GuardedBy("this") private long progressMillis;

  @GuardedBy("this") private String loggedProblem = "";

  JoinCheck(String self, Prober prober, Timers timers) {
    this.self = self;
    this.prober = prober;
    this.timers = timers;
    this.progressMillis = timers.nowMillis();
  }

  /** Sets the address of the link port, which the padded probes must name. */
  synchronized void requireLinkPort(@Nullable String address) {
    link = address;
  }

  /** Returns the obstacle of a node whose link port no member can reach. */
  synchronized Optional<Obstacle> closedLinkPort() {
    return link != null
            && hasFoundMesh()
            && !required.isEmpty()
            && withoutLink.containsAll(required)
        ? Optional.of(LinkPortCheck.describe(link, displayNames(required)))
        : Optional.empty();
  }

  synchronized boolean hasFoundMesh() {
    return !sources.isEmpty();
  }

  /** Returns whether the mesh has yet to remove a former process at this node's address. */
  synchronized boolean replacesMember() {
    return replacesMember;
  }

  /** Returns a stage that completes once a mesh is found. It replaces the previous stage. */
  synchronized CompletionStage<Void> whenMeshFound() {
    found = hasFoundMesh() ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
    return found;
  }

  /** Records the result of probing a node of this cluster, and probes any new members. */
  synchronized void onResult(String node, ProbeResult result) {
    if (result.admitsJoins()) {
      onMember(node, result);
    } else if (result.status() == NodeStatus.MEMBER) {
      sources.remove(node);
    } else if (result.status() != NodeStatus.UNRESPONSIVE && sources.contains(node)) {
      // The whole mesh may have stopped, so the search for a mesh starts again.
      sources.clear();
    }
    completeIfPassed();
  }

  @GuardedBy("this") private void onMember(String node, ProbeResult result) {
    if (nextProbeMillis.isEmpty()) {
      progressMillis = timers.nowMillis();
    }
    if (!hasFoundMesh()) {
      nextRefreshMillis = timers.nowMillis() + RETRY_MILLIS;
    }
    sources.add(node);
    required = result.reachableMembers().stream().filter(other -> !other.equals(self)).toList();
    replacesMember = result.hasMemberAt(self);
    names = result.known().members();
    probeUnreached();
    found.complete(null);
  }

  /**
   * Sends the probes that are due, and returns the members to join through. The stage completes as
   * soon as every member has been reached, or after 500 ms with an empty list. Calls must not
   * overlap.
   */
  synchronized CompletionStage<List<String>> poll() {
    if (hasFoundMesh() && timers.nowMillis() >= nextRefreshMillis) {
      nextRefreshMillis = timers.nowMillis() + RETRY_MILLIS;
      String source = sources.iterator().next();
      sources.remove(source);
      sources.add(source);
      var unused = prober.probe(source, false).thenAccept(result -> onResult(source, result));
    }
    probeUnreached();
    logProblem();
    passed =
        contacts().isEmpty() ? new CompletableFuture<>() : CompletableFuture.completedFuture(true);
    return timers.completeOnTimeout(passed, false, MAX_WAIT).thenApply(ignored -> contacts());
  }

  @GuardedBy("this") private void probeUnreached() {
    long now = timers.nowMillis();
    for (String node : closedLinkPort().isPresent() ? required : unreached()) {
      if (now >= nextProbeMillis.getOrDefault(node, now)) {
        nextProbeMillis.put(node, now + RESEND_MILLIS);
        var unused = prober.probe(node, true).thenAccept(result -> onPaddedResult(node, result));
      }
    }
  }

  private synchronized void onPaddedResult(String node, ProbeResult result) {
    // An unjoined node has replaced the member at this address, and proves the connection as well.
    if (result.hasResponded()) {
      if (reached.add(node)) {
        progressMillis = timers.nowMillis();
      }
      withoutLink.remove(node);
      if (result.linkClosed()) {
        withoutLink.add(node);
        nextProbeMillis.put(node, timers.nowMillis() + RETRY_MILLIS);
      }
    } else if (result.status() != NodeStatus.UNRESPONSIVE) {
      nextProbeMillis.put(node, timers.nowMillis() + RETRY_MILLIS);
    }
    // A node of another cluster may have taken the address of a dead member.
    if (isOfSameMesh(node, result)) {
      onResult(node, result);
    }
    completeIfPassed();
  }

  /** Returns whether a node that has replied belongs to the mesh that this node has found. */
  synchronized boolean isOfSameMesh(String node, ProbeResult result) {
    return sources.contains(node) || !Collections.disjoint(result.members(), sources);
  }

  @GuardedBy("this") private void completeIfPassed() {
    if (!contacts().isEmpty()) {
      passed.complete(true);
    }
  }

  @GuardedBy("this") private List<String> unreached() {
    List<String> unreached = new ArrayList<>(hasFoundMesh() ? required : List.of());
    unreached.removeAll(reached);
    return unreached;
  }

  private synchronized List<String> contacts() {
    if (!unreached().isEmpty() || closedLinkPort().isPresent()) {
      return List.of();
    }
    List<String> contacts = new ArrayList<>(required);
    contacts.retainAll(sources);
    return contacts.stream().limit(MAX_CONTACTS).toList();
  }

  /** Returns the time since this node found the mesh or last reached another member. */
  public synchronized Duration sinceProgress() {
    return Duration.ofMillis(timers.nowMillis() - progressMillis);
  }

  /** Returns the display names of the members that keep this node from joining. */
  public synchronized List<String> unreachedNames() {
    return displayNames(unreached());
  }

  private List<String> displayNames(List<String> nodes) {
    return nodes.stream().map(this::displayName).sorted().toList();
  }

  private synchronized String displayName(String node) {
    return (names.getOrDefault(node, "") + " (" + node + ")").strip();
  }

  @GuardedBy("this") private void logProblem() {
    if (sinceProgress().toMillis() >= WARN_AFTER_MILLIS) {
      String problem =
          unreached().isEmpty()
              ? closedLinkPort().map(Obstacle::describe).orElse(loggedProblem)
              : JoinDiagnosis.unreachedMembersMessage(unreachedNames());
      if (!problem.equals(loggedProblem)) {
        loggedProblem = problem;
        LOG.warn("{}", problem);
      }
    }
  }
}
