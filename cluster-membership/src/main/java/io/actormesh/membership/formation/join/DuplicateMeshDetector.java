package io.actormesh.membership.formation.join;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.formation.FormationDecider;
import io.actormesh.membership.formation.Introductions.Introduced;
import io.actormesh.membership.formation.NodeProbe;
import io.actormesh.membership.formation.settings.CommonSettings;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.FormationMethod;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.formation.settings.ListedNodes;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Detects a second mesh with the same name. The detector probes seed nodes, discovered nodes and
 * former members that are not currently members, and checks whether they belong to a mesh that does
 * not include this node.
 */
public final class DuplicateMeshDetector {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(DuplicateMeshDetector.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

  /**
   * The number of consecutive detections required for a warning. A joining or leaving node can
   * briefly report an outdated state.
   */
  private static final int REQUIRED_DETECTIONS = 2;

  private static final int MAX_FORMER_MEMBERS = 20;

  private final ActorSystem<?> system;
  private final Supplier<MembershipView> view;
  private final NodeProbe probe;
  private final Map<String, String> localSettings;
  private final Address self;
  private final Supplier<CompletionStage<Collection<String>>> listed;

  @GuardedBy("this") private final Set<String> formerMembers = new LinkedHashSet<>();

  @GuardedBy("this") private Set<String> members = Set.of();

  @GuardedBy("this") private int consecutiveDetections;

  private volatile Collection<String> lastListed = List.of();
  private volatile List<String> warnings = List.of();

  private DuplicateMeshDetector(
      ActorSystem<?> system,
      Supplier<MembershipView> view,
      FormationSettings settings,
      Supplier<ContactPoints> contacts) {
    this.system = system;
    this.view = view;
    this.probe = new NodeProbe(system);
    this.localSettings = CommonSettings.of(system.settings().config());
    this.self = Cluster.get(system).selfMember().address();
    this.listed = listed(settings.method(), contacts);
  }

  /** Starts a detector that runs every 10 seconds until the actor system terminates. */
  public static DuplicateMeshDetector start(
      ActorSystem<?> system,
      Supplier<MembershipView> view,
      FormationSettings settings,
      Supplier<ContactPoints> contacts) {
    DuplicateMeshDetector detector = new DuplicateMeshDetector(system, view, settings, contacts);
    system
        .scheduler()
        .scheduleWithFixedDelay(
            CHECK_INTERVAL,
            CHECK_INTERVAL,
            detector::check,
            system
                .dispatchers()
                .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
    return detector;
  }

  /**
   * Returns a warning with a fix if another mesh with the same name was detected, or an empty list
   * otherwise.
   */
  public List<String> warnings() {
    return warnings;
  }

  /** Returns the addresses of the seed nodes or the discovered nodes at the last check. */
  public Collection<String> lastListed() {
    return lastListed;
  }

  private Supplier<CompletionStage<Collection<String>>> listed(
      FormationMethod method, Supplier<ContactPoints> contacts) {
    if (method instanceof DiscoveredNodes nodes) {
      DiscoveredAddresses source = new DiscoveredAddresses(system, nodes);
      ContactPoints points = contacts.get();
      return () ->
          isFirstMember() ? source.get().thenCompose(found -> addresses(points, found)) : none();
    }
    HostPort own = HostPort.of(self);
    return () ->
        ((ListedNodes) method)
            .contactPoints(own)
            .thenApply(found -> found.stream().map(HostPort::toString).toList());
  }

  /**
   * Returns whether this node is the first reachable member in node ID order. Only that member
   * queries service discovery, to limit the load on the discovery source.
   */
  private boolean isFirstMember() {
    return view.get().members().stream()
        .filter(member -> member.reachable() || member.id().equals(view.get().self()))
        .findFirst()
        .filter(member -> member.id().equals(view.get().self()))
        .isPresent();
  }

  private static CompletionStage<Collection<String>> none() {
    return CompletableFuture.completedFuture(List.of());
  }

  private static CompletionStage<Collection<String>> addresses(
      ContactPoints points, List<HostPort> found) {
    CompletionStage<Collection<String>> all = CompletableFuture.completedFuture(new ArrayList<>());
    for (HostPort point : found) {
      all =
          all.thenCombine(
              points.query(point).thenApply(ContactReply::address).handle((node, failure) -> node),
              (collected, node) -> {
                if (node != null) {
                  collected.add(HostPort.of(node).toString());
                }
                return collected;
              });
    }
    return all;
  }

  private void check() {
    if (view.get().selfMember().isPresent()) {
      var unused =
          listed
              .get()
              .exceptionally(failure -> List.of())
              .thenCompose(found -> probeAll(nonMembers(found)))
              .thenAccept(this::updateWarnings);
    }
  }

  private synchronized List<String> nonMembers(Collection<String> found) {
    lastListed = List.copyOf(found);
    Set<String> currentMembers = new TreeSet<>();
    view.get().members().forEach(member -> currentMembers.add(member.id().address()));
    formerMembers.addAll(members.stream().filter(node -> !currentMembers.contains(node)).toList());
    while (formerMembers.size() > MAX_FORMER_MEMBERS) {
      formerMembers.remove(formerMembers.iterator().next());
    }
    members = currentMembers;
    return Stream.concat(found.stream(), formerMembers.stream())
        .filter(node -> !currentMembers.contains(node))
        .distinct()
        .toList();
  }

  private CompletionStage<Set<String>> probeAll(List<String> nonMembers) {
    Set<String> others = ConcurrentHashMap.newKeySet();
    CompletionStage<?> all = CompletableFuture.completedFuture(null);
    for (String nonMember : nonMembers) {
      Address node = HostPort.parse("former member address", nonMember).addressLike(self);
      all =
          all.thenCombine(
              probe
                  .queryState(node)
                  .thenAccept(reply -> others.addAll(otherMeshMembers(reply)))
                  .exceptionally(failure -> null),
              (before, ignored) -> null);
    }
    return all.thenApply(ignored -> others);
  }

  /**
   * Returns the members listed in the reply if they form a mesh with the same name that does not
   * include this node, or an empty list otherwise.
   */
  private List<String> otherMeshMembers(Introduced reply) {
    // A mesh without a majority runs no singletons, and ends when it meets the other one.
    boolean member =
        reply.toProbeResult(true).admitsJoins()
            && !FormationDecider.of(system).state().lacksMajority();
    List<String> mesh = reply.mesh();
    boolean other =
        member
            && !mesh.contains(HostPort.of(self).toString())
            && CommonSettings.mismatches(reply.settings(), localSettings).isEmpty();
    return other ? mesh : List.of();
  }

  private synchronized void updateWarnings(Set<String> others) {
    consecutiveDetections = others.isEmpty() ? 0 : consecutiveDetections + 1;
    List<String> before = warnings;
    warnings =
        consecutiveDetections < REQUIRED_DETECTIONS
            ? List.of()
            : List.of(describe(members, new TreeSet<>(others)));
    if (!warnings.isEmpty() && !warnings.equals(before)) {
      LOG.error("{}", warnings.get(0));
    }
  }

  /** Returns the warning text, which is identical on both meshes. */
  static String describe(Set<String> localMembers, Set<String> otherMembers) {
    boolean localIsLarger =
        localMembers.size() == otherMembers.size()
            ? localMembers.iterator().next().compareTo(otherMembers.iterator().next()) < 0
            : localMembers.size() > otherMembers.size();
    return "Two separate meshes have the same name: calls cannot cross between them, and singleton"
        + " services run in both. Stop all of the nodes "
        + (localIsLarger ? otherMembers : localMembers)
        + ", then restart them so that they join "
        + (localIsLarger ? localMembers : otherMembers)
        + ".";
  }
}
