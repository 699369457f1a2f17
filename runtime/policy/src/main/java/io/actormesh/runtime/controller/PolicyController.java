package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.pekko.MeshReplicator;
import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.time.Timers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.jetbrains.annotations.ApiStatus;

/**
 * Starts the actors that replicate policies and forwards changes to the policy writer. Every node
 * validates a change against its own release and configuration. The change is then stored on a
 * majority of the nodes and applied on all of them. A node that joins later receives the policies
 * before it serves calls.
 *
 * <p>Thread-safe. The returned stages complete on the controller's thread, so run dependent actions
 * on another executor.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PolicyController implements MeshPolicies {

  static final String NAME = "actormesh-policies";

  /** The delay after which a node reports the peers that have not sent their policies. */
  private static final Duration PEER_WARNING_DELAY = Duration.ofSeconds(5);

  /** The interval at which a node retries policy files that it could not read or write. */
  private static final Duration FILE_RETRY_INTERVAL = Duration.ofSeconds(5);

  /**
   * The dispatcher of the policy actors, which is separate from the application's threads because
   * the actors block on disk I/O.
   */
  static final DispatcherSelector DISPATCHER = DispatcherSelector.blocking();

  private final ActorRef<PolicyKeeper.Command> keeper;
  private final PolicyCatchUp catchUp;
  private final Optional<PolicyMirror> mirror;
  private final Supplier<RegistrySnapshot> mesh;
  private volatile PolicyState state = PolicyState.EMPTY;

  private PolicyController(
      ActorSystem<?> system,
      ConfiguredPolicies policies,
      Optional<Path> directory,
      Optional<PolicyArchive> archive,
      Supplier<RegistrySnapshot> mesh,
      Supplier<Optional<String>> missingMajority,
      PolicyKeepers keepers,
      ActorRef<PolicyWriter.Command> writer) {
    this.catchUp = new PolicyCatchUp(system);
    this.mirror =
        archive.map(
            copies ->
                new PolicyMirror(
                    copies,
                    () -> state.policies(),
                    this::restore,
                    Timers.of(system),
                    system.dispatchers().lookup(DISPATCHER)));
    String self = hostPort(Cluster.get(system).selfMember().address());
    PolicyKeeper.Dependencies dependencies =
        new PolicyKeeper.Dependencies(
            self,
            policies,
            new PolicyFiles(directory),
            keepers,
            writer,
            catchUp,
            mesh,
            missingMajority,
            FILE_RETRY_INTERVAL,
            this::onChanged);
    this.keeper =
        system.systemActorOf(
            Behaviors.supervise(PolicyKeeper.create(dependencies))
                .onFailure(SupervisorStrategy.resume()),
            NAME,
            DISPATCHER);
    this.mesh = mesh;
    archive.ifPresent(copies -> system.getWhenTerminated().thenRun(copies::close));
  }

  private void restore(StoredPolicy policy) {
    keeper.tell(new PolicyMessage.Revision(policy));
  }

  private void onChanged(PolicyState changed) {
    state = changed;
    mirror.ifPresent(PolicyMirror::onLocalChange);
  }

  /**
   * Starts the policy controller of this node. Must be called once per actor system, on every node.
   *
   * @param directory the directory for this node's copies of the policies, which survive a restart
   *     of the whole mesh; if empty, no copies are stored
   * @param archive the copies in the database, which the controller closes
   * @param mesh supplies the current registry snapshot
   * @param nodes supplies the nodes that validate a change, including this node
   * @param missingMajority supplies the reason why this node has no majority, if it has none
   * @param clock the source of the timestamps in the revision history
   */
  public static PolicyController start(
      ActorSystem<?> system,
      ConfiguredPolicies policies,
      Optional<Path> directory,
      Optional<PolicyArchive> archive,
      Supplier<RegistrySnapshot> mesh,
      Supplier<List<MeshMember>> nodes,
      Supplier<Optional<String>> missingMajority,
      InstantSource clock) {
    PeerActors<PolicyKeeper.Command> peers = new PeerActors<>(system, NAME);
    PolicyKeepers keepers = new PolicyKeepers(nodes, node -> peers.at(node.address()));
    PolicyWriter.Dependencies dependencies =
        new PolicyWriter.Dependencies(keepers, MeshReplicator.selfAddress(system), clock);
    ActorRef<PolicyWriter.Command> writer =
        ClusterSingleton.get(system)
            .init(
                SingletonActor.of(
                        Behaviors.supervise(PolicyWriter.create(dependencies))
                            .onFailure(SupervisorStrategy.restart()),
                        "actormesh-policy-writer")
                    .withProps(DISPATCHER)
                    .withSettings(writerSettings(system)));
    return new PolicyController(
        system, policies, directory, archive, mesh, missingMajority, keepers, writer);
  }

  /** Returns the writer's settings, which are independent of the application's singletons. */
  private static ClusterSingletonSettings writerSettings(ActorSystem<?> system) {
    Config config = system.settings().config();
    // The proxy finds a newly started singleton only on its next identification attempt.
    Config settings =
        ConfigFactory.parseString("singleton-proxy.singleton-identification-interval = 100ms");
    for (String name : List.of("singleton", "singleton-proxy")) {
      settings =
          settings.withFallback(PekkoDefaults.section(config, "pekko.cluster." + name).atKey(name));
    }
    // No removal margin is needed. Two concurrent writers are harmless because only one of them can
    // reach a majority. Zero would select Pekko's default margin.
    return ClusterSingletonSettings.fromConfig(settings).withRemovalMargin(Duration.ofMillis(1));
  }

  /**
   * Reads the policies from a majority of the nodes. The stage completes only after the read
   * succeeds, because the node would otherwise silently serve calls with outdated access rules and
   * limits. The stage fails if the node terminates first.
   *
   * <p>May be called repeatedly. Once {@link #catchUpWithPeers} has completed, the wait no longer
   * affects {@link #notReadyReason}.
   *
   * @param warnAfter the delay after which the log and {@link #notReadyReason} report the reason
   *     for the wait
   */
  public CompletionStage<Done> catchUp(Duration warnAfter) {
    catchUp.warnAfter(warnAfter);
    afterArchive(new PolicyKeeper.CatchUp());
    return catchUp.caughtUpWithMajority();
  }

  /**
   * Reads the policies from every reachable peer in the registry, for a starting node that has no
   * majority. The stage completes when all of them have responded and this node can enforce the
   * policies, or when {@link #catchUp} completes. The node keeps exchanging policies with its peers
   * until it has read them from a majority.
   */
  public CompletionStage<Done> catchUpWithPeers() {
    catchUp.warnAfter(PEER_WARNING_DELAY);
    afterArchive(new PolicyKeeper.Exchange());
    return catchUp.caughtUp();
  }

  /**
   * Sends a command after the archived policies, which may be the only copy of the access rules.
   */
  private void afterArchive(PolicyKeeper.Command command) {
    BooleanSupplier hasOtherSource =
        () -> !state.policies().isEmpty() || !mesh.get().candidateNodes().isEmpty();
    mirror.ifPresentOrElse(
        copies -> copies.whenRead(hasOtherSource).thenRun(() -> keeper.tell(command)),
        () -> keeper.tell(command));
  }

  /**
   * Returns the warnings about this node's policy files and about policy settings that it does not
   * apply.
   */
  public List<String> warnings() {
    return Stream.concat(state.warnings().stream(), mirror.flatMap(PolicyMirror::problem).stream())
        .toList();
  }

  /**
   * Returns the reason why this node has not yet applied the mesh's policies. Returns empty unless
   * the {@code warnAfter} delay has elapsed or the problem requires operator action.
   */
  public Optional<String> notReadyReason() {
    return catchUp
        .notReadyReason()
        .map(reason -> mirror.flatMap(PolicyMirror::problem).orElse(reason));
  }

  /**
   * Warms up the code for policy changes, so that the first real change is not delayed by class
   * loading.
   */
  public void warmUp() {
    keeper.tell(new PolicyKeeper.WarmUp());
  }

  @Override
  public CompletionStage<PolicyOutcome> change(PolicyChange change) {
    Config settings;
    try {
      settings = PolicyText.parse(change.text());
    } catch (IllegalArgumentException failure) {
      return invalid(List.of(String.valueOf(failure.getMessage())));
    }
    // The nodes validate the change as a stored policy, whose removed values they would replace.
    Findings removed = new Findings();
    var unused = RemovedValues.replace(change.name(), settings, removed);
    if (!removed.errors().isEmpty()) {
      return invalid(removed.errors().stream().map(Finding::toString).toList());
    }
    CompletableFuture<PolicyOutcome> outcome = new CompletableFuture<>();
    keeper.tell(new PolicyKeeper.Change(change.withText(PolicyText.canonical(settings)), outcome));
    return outcome.thenCompose(this::archive);
  }

  private static CompletionStage<PolicyOutcome> invalid(List<String> reasons) {
    return CompletableFuture.completedFuture(
        PolicyOutcome.rejected(PolicyOutcome.Status.INVALID, 0, reasons));
  }

  private CompletionStage<PolicyOutcome> archive(PolicyOutcome outcome) {
    return mirror.isPresent() && outcome.status() == PolicyOutcome.Status.ACCEPTED
        ? mirror.get().synchronize().thenApply(outcome::afterArchiving)
        : CompletableFuture.completedFuture(outcome);
  }

  @Override
  public CompletionStage<PolicyPreview> preview(String name, String text) {
    CompletableFuture<PolicyPreview> preview = new CompletableFuture<>();
    keeper.tell(new PolicyKeeper.Preview(name, text, preview));
    return preview;
  }

  @Override
  public PolicyState state() {
    return state;
  }

  static String hostPort(Address address) {
    return address.host().get() + ":" + address.port().get();
  }
}
