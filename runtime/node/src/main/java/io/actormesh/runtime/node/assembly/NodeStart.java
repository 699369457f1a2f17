package io.actormesh.runtime.node.assembly;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.formation.rule.JoinFailedException;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.config.NodeSettings.Profile;
import io.actormesh.runtime.durable.store.StoreVerifier;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.NodeContainer;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.hosting.HostedEntries;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.parts.OpenPorts;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;
import io.actormesh.runtime.node.port.IngressStart;
import io.actormesh.runtime.node.process.StartWithoutLogging;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.node.system.Guardian;
import io.actormesh.runtime.node.system.NodeSystem;
import io.actormesh.runtime.warmup.StartupCache;
import io.actormesh.runtime.warmup.WarmUp;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The startup sequence of a node. */
final class NodeStart {

  private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);

  private final NodeAssembly assembly;
  private final NodeParts node;
  private final StartedParts parts;
  private final StartWithoutLogging consoleFallback = StartWithoutLogging.create();
  private final MeshNode meshNode;
  private final AtomicBoolean callable = new AtomicBoolean();
  private final MajoritySteps majoritySteps;
  private volatile String currentStep = "";
  private volatile CompletionStage<Done> guardianEnded = new CompletableFuture<>();

  private NodeStart(NodeAssembly assembly, StartedParts parts) {
    this.assembly = assembly;
    this.node = assembly.parts();
    this.parts = parts;
    this.meshNode = new StartedNode(assembly);
    this.majoritySteps =
        new MajoritySteps(
            node.membership().whenServingWithoutMajority(),
            node.state()::isLeaving,
            this::onLateFailure);
  }

  /**
   * Starts a node. The returned stage completes when the node is serving calls and is known to
   * every reachable node. If a step fails, all started components are stopped before the stage
   * fails.
   *
   * @param parts an empty collection in which the started components are registered
   */
  static CompletionStage<MeshNode> start(NodePlan plan, StartedParts parts) {
    // Log the warnings first, because an ignored setting may explain why a port cannot be bound.
    plan.warnings().forEach(warning -> LOG.warn("{}", warning));
    checkStartupCache(plan);
    NodeStart start = new NodeStart(assemble(plan, parts), parts);
    CompletableFuture<Done> run = start.run();
    // Abort startup if the node terminates before it is ready, for example because it receives
    // SIGTERM or is removed from the cluster.
    start
        .assembly
        .lifecycle()
        .whenTerminated()
        .thenRun(() -> run.completeExceptionally(StartFailures.terminatedDuringStart(start.node)));
    CompletionStage<MeshNode> started =
        run.handle(
                (done, failure) ->
                    failure == null ? start.onStarted() : start.onStartFailed(failure))
            .thenCompose(stage -> stage);
    if (run.isCompletedExceptionally()) {
      var unused = run.whenComplete((done, failure) -> restoreInterrupt(failure));
    }
    return started;
  }

  /**
   * Sets the caller's interrupt status again if a step has consumed it. Scala throws it unchecked.
   */
  private static void restoreInterrupt(Throwable failure) {
    if (StartFailures.unwrap(failure) instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
  }

  private static void checkStartupCache(NodePlan plan) {
    StartupCache cache = StartupCache.current();
    Optional<String> outdated = cache.outdatedClasses();
    if (outdated.isPresent()) {
      throw new StartException("The node failed to start.", List.of(outdated.get()), null);
    }
    cache.log(plan.settings().profile() == Profile.PROD);
  }

  @SuppressForbidden("blocking is acceptable because newly started components stop quickly")
  private static NodeAssembly assemble(NodePlan plan, StartedParts parts) {
    try {
      NodeAssembly assembly = new NodeAssembly(plan, parts);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return assembly;
    } catch (Throwable e) {
      // Throwable is caught because incompatible library versions cause a LinkageError.
      parts.stop().toCompletableFuture().join();
      restoreInterrupt(e);
      throw StartFailures.of(NodeSystem.threadNamePrefix(plan.settings()), plan.settings(), "", e);
    }
  }

  private CompletableFuture<Done> run() {
    try {
      return steps().toCompletableFuture();
    } catch (Throwable e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Runs the startup steps in order. Each step depends on the previous one, and the last step
   * announces that the node is ready.
   */
  private CompletionStage<Done> steps() {
    node.deploymentWarnings().forEach(warning -> LOG.warn("{}", warning));
    assembly.lifecycle().install();
    assembly.periodicTasks().start();
    CompletionStage<Done> warmedUp = startWarmUp();
    // Open the admin port first, so that health probes get a response while the node is joining.
    return OpenPorts.withBindTimeout(runStep("open the admin port", assembly.admin()::open))
        .thenCompose(
            open ->
                majoritySteps.run(
                    () ->
                        runStep("join the mesh", this::join)
                            .thenCompose(joined -> runPhase(Phase.JOINED))))
        .thenCompose(joined -> joined ? hostAll() : hostStateless())
        .thenCompose(done -> majoritySteps.run(() -> runPhase(Phase.HOSTED)))
        .thenCompose(done -> startGuardian())
        .thenCompose(done -> runPhase(Phase.OPENING))
        .thenCompose(done -> awaitContainer())
        .thenCompose(done -> runStep("warm up", () -> warmedUp))
        .thenCompose(
            done ->
                majoritySteps.run(
                    () -> runStep("verify the state database", this::awaitVerifiedDatabase)))
        .thenCompose(done -> runStep("announce readiness", this::publishReady))
        .thenCompose(done -> enterCallablePhase())
        .thenApply(done -> becomeReady());
  }

  private CompletionStage<Boolean> hostAll() {
    return runPhase(Phase.HOSTING).thenApply(hosted -> true);
  }

  private CompletionStage<Boolean> hostStateless() {
    LOG.warn("Node {} is starting its stateless services without a majority", node.name());
    return runStep("load the policies of the reachable nodes", node.controller()::catchUpWithPeers)
        .thenCompose(done -> runStep("start the stateless services", node.hosting()::hostStateless))
        .thenCompose(done -> majoritySteps.run(this::hostAll));
  }

  private void onLateFailure(Throwable failure) {
    assembly.lifecycle().onLateStartFailure(StartFailures.unwrap(failure));
  }

  private CompletionStage<?> runPhase(Phase phase) {
    CompletionStage<?> all = CompletableFuture.completedFuture(Done.getInstance());
    for (FeatureHooks.Step step : assembly.hooks().steps) {
      if (step.phase() == phase) {
        all =
            all.thenCompose(
                done -> runStep(step.name(), () -> step.action().get().thenRun(() -> {})));
      }
    }
    return all;
  }

  private <T> CompletionStage<T> runStep(String name, Supplier<CompletionStage<T>> next) {
    currentStep = name;
    parts.onStep(name);
    return next.get();
  }

  /** Starts the warm-up in the background, and returns a stage that completes when it has ended. */
  private CompletionStage<Done> startWarmUp() {
    Duration time = node.settings().warmUp();
    if (time.isZero()) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    boolean ingress = node.settings().ingress().port().isPresent();
    WarmUp warmUp =
        WarmUp.start(
            node.warmUp(), time, ingress ? () -> IngressStart.settings(node.plan()) : null);
    return parts.add("warm-up", StopPhase.CALLER, warmUp, WarmUp::stop).whenDone();
  }

  private CompletionStage<MembershipView> join() {
    CompletionStage<MembershipView> joined = node.membership().join();
    FormationSettings formation = node.formation();
    consoleFallback.reportSlowJoin(
        joined.toCompletableFuture(),
        node.name(),
        formation.method().describe(),
        formation.joinTimeout());
    var unused = joined.thenRun(node.state()::onJoined);
    // A mesh that has formed during a database outage learns of another mesh only afterward.
    var unusedRejection =
        joined
            .thenCompose(view -> node.membership().admission().whenRejected())
            .thenAccept(
                cause ->
                    assembly.lifecycle().onDatabaseRejected(cause.problem() + " " + cause.fix()));
    return joined;
  }

  private CompletionStage<Done> startGuardian() {
    var factory = node.plan().system().guardian();
    if (factory.isEmpty()) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    // Instances are published asynchronously, and the guardian may call them in its setup.
    return runStep("start the guardian", node.hosting()::awaitConfirmation)
        .thenCompose(
            published -> {
              Guardian guardian =
                  Guardian.start(node.system(), () -> factory.get().apply(meshNode));
              guardianEnded = guardian.whenEnded();
              // Leave the guardian's thread, because the next steps must not delay its messages.
              return guardian
                  .whenStarted()
                  .thenApplyAsync(done -> done, node.system().executionContext());
            });
  }

  /** Hands the node to its container, if it has one, and waits until the container has started. */
  private CompletionStage<?> awaitContainer() {
    NodeContainer container = node.plan().container().orElse(null);
    if (container == null) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    // The container may call services while it starts, and so may the containers of other nodes.
    node.endpoints().useStartingNodes();
    return node.hosting()
        .awaitConfirmation()
        .thenCompose(published -> enterCallablePhase())
        .thenCompose(
            done -> runStep("wait for the application", () -> container.onUsable(meshNode)));
  }

  private CompletionStage<?> enterCallablePhase() {
    return callable.compareAndSet(false, true)
        ? majoritySteps.run(() -> runPhase(Phase.CALLABLE))
        : CompletableFuture.completedFuture(Done.getInstance());
  }

  /** Waits until the database is verified again, if it has been replaced during the startup. */
  private CompletionStage<Done> awaitVerifiedDatabase() {
    return node.durable()
        .verifier
        .map(StoreVerifier::whenVerified)
        .orElseGet(() -> CompletableFuture.completedFuture(Done.getInstance()));
  }

  private CompletionStage<Done> publishReady() {
    if (guardianEnded.toCompletableFuture().isCompletedExceptionally()) {
      currentStep = "run the guardian";
      return guardianEnded;
    }
    NodeDescriptor descriptor =
        node.descriptor(node.ports().http().orElse(0), assembly.admin().port());
    return node.membership()
        .registry()
        .publish(entry -> HostedEntries.withReadyDescriptor(entry, descriptor))
        .thenCombine(node.membership().becomeVoter(), (confirmed, voter) -> Done.getInstance());
  }

  private Done becomeReady() {
    OptionalInt http = node.ports().http();
    node.state().becomeReady();
    assembly.admin().markStarted();
    assembly.consulRegistrations().publish(http, assembly.admin()::notReadyReasons);
    node.controller().warmUp();
    Optional<String> exclusion =
        node.membership().exclusion().filter(any -> PlannedStorage.isStateful(node.plan()));
    if (exclusion.isPresent()) {
      LOG.warn("Node {} has started, but is not ready. {}", node.name(), exclusion.get());
      return Done.getInstance();
    }
    LOG.info(
        "Node {} is ready: cluster {}, link {}, http {}, admin {}, profile {}, store {}",
        node.name(),
        node.id().address(),
        node.transport().boundPort(),
        http.isPresent() ? http.getAsInt() : "none",
        assembly.admin().port(),
        node.settings().profile().name().toLowerCase(Locale.ROOT),
        node.plan().state().describe(node.settings()));
    return Done.getInstance();
  }

  private CompletionStage<MeshNode> onStarted() {
    guardianEnded.whenComplete((done, failure) -> assembly.lifecycle().onGuardianEnded(failure));
    node.durable()
        .verifier
        .ifPresent(
            verifier ->
                verifier.whenRejected().thenAccept(assembly.lifecycle()::onDatabaseRejected));
    return CompletableFuture.completedFuture(meshNode);
  }

  private CompletionStage<MeshNode> onStartFailed(Throwable failure) {
    Throwable cause = StartFailures.unwrap(failure);
    RuntimeException reason =
        StartFailures.of(
            node.name(),
            node.settings(),
            currentStep,
            StartFailures.causeOf(node.name(), cause, assembly.lifecycle().rejection()));
    if (node.settings().profile() == Profile.PROD && cause instanceof JoinFailedException) {
      consoleFallback.reportFailure(reason);
    }
    return assembly
        .lifecycle()
        .stopAfterFailedStart(cause)
        .thenCompose(ended -> CompletableFuture.failedFuture(reason));
  }
}
