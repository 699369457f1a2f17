package io.actormesh.runtime.controller;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.pekko.MeshReplicator;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.util.ByteString;

/**
 * The actor on each node that stores the mesh's policies and applies them.
 *
 * <p>If a file cannot be written, it keeps its previous content. The policy still applies, and the
 * write is retried every 5 seconds. A node that started without a majority exchanges policies with
 * its peers every second. Until it joins, it neither validates changes nor appears in their
 * responses.
 */
final class PolicyKeeper extends AbstractBehavior<PolicyKeeper.Command> {

  private final Dependencies dependencies;
  private final PendingPolicyChanges pending;
  private final Previews previews;
  private final SharedPolicies shared;
  private final TimerScheduler<Command> timers;
  private final AppliedPolicies applied;
  private final Map<String, StoredPolicy> policies = new HashMap<>();
  private final PolicyExchange exchange;
  private int pendingFetches;
  private boolean readStarted;

  private static final String FILE_RETRY_TIMER = "files";
  private static final String EXCHANGE_TIMER = "exchange";
  private static final Duration EXCHANGE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration JOIN_POLL_INTERVAL = Duration.ofMillis(100);

  /** A message to the keeper. */
  interface Command {}

  record Change(PolicyChange change, CompletableFuture<PolicyOutcome> outcome) implements Command {}

  record Preview(String name, String text, CompletableFuture<PolicyPreview> preview)
      implements Command {}

  /** A request to read all policies once from a majority of the nodes. */
  record CatchUp() implements Command {}

  /** A request to exchange policies with the reachable peers until a majority read succeeds. */
  record Exchange() implements Command {}

  private record Fetch(Set<String> names) implements Command {}

  private record Fetched(Optional<StoredPolicy> policy) implements Command {}

  /**
   * The timer message that triggers another attempt to read or write the policy files that failed.
   */
  private record RetryFiles() implements Command {}

  /** A request to warm up the code for policy changes. */
  record WarmUp() implements Command {}

  /**
   * The dependencies of a keeper.
   *
   * @param self this node's cluster address, by which the writer identifies its responses
   * @param keepers the keepers of all nodes, including this node
   * @param catchUp notified when this node has received the mesh's policies, and of settings that
   *     it cannot enforce
   * @param mesh supplies the registry snapshot, used to detect rules that match no endpoint or
   *     caller
   * @param missingMajority supplies the reason why this node has no majority, if it has none
   * @param fileRetryInterval the interval at which unreadable or unwritable files are retried
   * @param stateListener receives the policies and their problems after each change
   */
  record Dependencies(
      String self,
      ConfiguredPolicies policies,
      PolicyFiles files,
      PolicyKeepers keepers,
      ActorRef<PolicyWriter.Command> writer,
      PolicyCatchUp catchUp,
      Supplier<RegistrySnapshot> mesh,
      Supplier<Optional<String>> missingMajority,
      Duration fileRetryInterval,
      Consumer<PolicyState> stateListener) {}

  private PolicyKeeper(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      SharedPolicies shared,
      Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    this.timers = timers;
    this.applied = new AppliedPolicies(dependencies.policies());
    this.pending =
        new PendingPolicyChanges(
            timers, dependencies.writer(), context.getSelf(), dependencies.missingMajority());
    this.previews = new Previews(timers, dependencies.keepers(), context.getSelf());
    this.shared = shared;
    PeerActors<Command> peers = new PeerActors<>(context.getSystem(), PolicyController.NAME);
    this.exchange =
        new PolicyExchange(
            policies, dependencies.mesh(), (address, message) -> peers.at(address).tell(message));
    dependencies.files().load().forEach(this::restore);
    publishState();
  }

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            MeshReplicator.<Command, LWWMap<String, ByteString>>withAdapter(
                replicator ->
                    Behaviors.withTimers(
                        timers ->
                            new PolicyKeeper(
                                context,
                                timers,
                                SharedPolicies.start(context.getSystem(), replicator),
                                dependencies))));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(
            Change.class, request -> handle(() -> pending.add(request.change(), request.outcome())))
        .onMessage(
            PendingPolicyChanges.Resend.class,
            resend -> handle(() -> pending.resend(resend.request())))
        .onMessage(
            PolicyMessage.Taken.class,
            taken -> handle(() -> pending.onAcknowledged(taken.number())))
        .onMessage(
            PolicyMessage.Done.class,
            done -> handle(() -> pending.complete(done.number(), done.outcome())))
        .onMessage(
            PendingPolicyChanges.TimedOut.class,
            timeout -> handle(() -> pending.onTimeout(timeout.number())))
        .onMessage(WarmUp.class, this::onWarmUp)
        .onMessage(PolicyMessage.Prepare.class, this::onPrepare)
        .onMessage(PolicyMessage.Apply.class, this::onApply)
        .onMessage(
            Preview.class,
            request ->
                handle(() -> previews.start(request.name(), request.text(), request.preview())))
        .onMessage(PolicyMessage.Foresee.class, this::onPreviewRequest)
        .onMessage(PolicyMessage.Foreseen.class, response -> handle(() -> previews.add(response)))
        .onMessage(
            Previews.TimedOut.class, timeout -> handle(() -> previews.complete(timeout.number())))
        .onMessage(CatchUp.class, this::onCatchUp)
        .onMessage(Exchange.class, this::onExchange)
        .onMessage(PolicyMessage.Digest.class, this::onDigest)
        .onMessage(
            PolicyMessage.Revision.class, revision -> handle(() -> restore(revision.policy())))
        .onMessage(Fetch.class, this::onFetch)
        .onMessage(Fetched.class, this::onFetched)
        .onMessage(RetryFiles.class, retry -> handle(this::retryFiles))
        .onMessage(SharedPolicies.Names.class, names -> onNames(names.names()))
        .onMessage(SharedPolicies.Changed.class, changed -> applyIfNewer(changed.policy()))
        .onMessage(SharedPolicies.NoOp.class, nothing -> this)
        .onMessage(SharedPolicies.ReadTimedOut.class, this::onReadTimedOut)
        .build();
  }

  /**
   * Applies and replicates a policy from disk or from a peer, unless a later revision is already
   * known.
   */
  private void restore(StoredPolicy policy) {
    if (isNewer(policy)) {
      shared.put(policy);
      applyIfNewer(policy);
    }
  }

  private boolean isNewer(StoredPolicy policy) {
    StoredPolicy known = policies.get(policy.name());
    return known == null || known.order() < policy.order();
  }

  private Behavior<Command> onNames(Set<String> names) {
    names.forEach(shared::subscribe);
    return this;
  }

  private Behavior<Command> handle(Runnable step) {
    step.run();
    return this;
  }

  private Behavior<Command> onWarmUp(WarmUp warmUp) {
    try {
      PolicyWarmUp.run(getContext().getSystem(), getContext().getSelf(), shared.address());
      String settings = PolicyText.canonical(PolicyText.parse(PolicyWarmUp.SETTINGS));
      var unused =
          applied.preview("default", PolicyText.parse(settings), dependencies.mesh().get());
    } catch (IOException | RuntimeException e) {
      getContext()
          .getLog()
          .warn("Policy warm-up failed; policy changes are likely to fail on this node", e);
    }
    return this;
  }

  private Behavior<Command> onPrepare(PolicyMessage.Prepare prepare) {
    StoredPolicy policy = prepare.policy();
    PolicyPreview preview =
        applied.preview(
            policy.name(),
            PolicyText.of(policy.name(), policy.current()),
            dependencies.mesh().get());
    prepare
        .replyTo()
        .tell(response(prepare.round(), preview.problems(), preview.warnings(), false));
    return this;
  }

  private Behavior<Command> onPreviewRequest(PolicyMessage.Foresee request) {
    PolicyPreview preview;
    try {
      preview =
          applied.preview(
              request.name(), PolicyText.parse(request.text()), dependencies.mesh().get());
    } catch (IllegalArgumentException failure) {
      preview = PolicyPreview.unreadable(failure);
    }
    request
        .replyTo()
        .tell(new PolicyMessage.Foreseen(request.number(), dependencies.self(), preview));
    return this;
  }

  private Behavior<Command> onApply(PolicyMessage.Apply apply) {
    applyIfNewer(apply.policy());
    String name = apply.policy().name();
    List<String> problems = applied.unreadable().getOrDefault(name, List.of());
    apply
        .replyTo()
        .tell(response(apply.round(), problems, List.of(), dependencies.files().isSaved(name)));
    return this;
  }

  private PolicyMessage.Answer response(
      long round, List<String> problems, List<String> warnings, boolean persisted) {
    return new PolicyMessage.Answer(round, dependencies.self(), problems, warnings, persisted);
  }

  private Behavior<Command> applyIfNewer(StoredPolicy policy) {
    if (isNewer(policy)) {
      policies.put(policy.name(), policy);
      dependencies.files().save(policy);
      applied.apply(policy);
      publishState();
    }
    return this;
  }

  /**
   * Publishes the current policy state, and schedules retries for as long as any policy file has a
   * problem.
   */
  private void publishState() {
    PolicyFiles files = dependencies.files();
    dependencies
        .catchUp()
        .setBlockers(ProtectionCheck.findBlockers(policies.keySet(), applied, files));
    List<String> warnings = new ArrayList<>(applied.warnings());
    warnings.addAll(files.warnings());
    dependencies.stateListener().accept(new PolicyState(policies, applied.unreadable(), warnings));
    if (files.warnings().isEmpty()) {
      timers.cancel(FILE_RETRY_TIMER);
    } else if (!timers.isTimerActive(FILE_RETRY_TIMER)) {
      timers.startTimerWithFixedDelay(
          FILE_RETRY_TIMER, new RetryFiles(), dependencies.fileRetryInterval());
    }
  }

  private void retryFiles() {
    PolicyFiles files = dependencies.files();
    files.load().forEach(this::restore);
    files.unsaved().stream().map(policies::get).filter(Objects::nonNull).forEach(files::save);
    publishState();
  }

  /**
   * Reads the policies from a majority, so that a joining node does not serve calls with outdated
   * policies.
   */
  private Behavior<Command> onCatchUp(CatchUp catchUp) {
    if (Cluster.get(getContext().getSystem())
        .selfMember()
        .status()
        .equals(MemberStatus.removed())) {
      // The replicator of a node that has not joined would regard itself as a majority.
      timers.startSingleTimer(catchUp, JOIN_POLL_INTERVAL);
    } else if (!readStarted) {
      readStarted = true;
      shared.fetchNames(Fetch::new);
    }
    return this;
  }

  private Behavior<Command> onExchange(Exchange request) {
    if (!dependencies.catchUp().hasReadMajority()) {
      timers.startSingleTimer(EXCHANGE_TIMER, request, EXCHANGE_INTERVAL);
      exchange.request();
      dependencies.catchUp().setPendingPeers(exchange.pendingPeers());
    }
    return this;
  }

  private Behavior<Command> onDigest(PolicyMessage.Digest digest) {
    exchange.onDigest(digest);
    if (timers.isTimerActive(EXCHANGE_TIMER)) {
      dependencies.catchUp().setPendingPeers(exchange.pendingPeers());
    }
    return this;
  }

  /**
   * Retries a majority read that timed out. A timeout must not be treated as an empty set of
   * policies.
   */
  private Behavior<Command> onReadTimedOut(SharedPolicies.ReadTimedOut timedOut) {
    timedOut.retry().run();
    return this;
  }

  private Behavior<Command> onFetch(Fetch fetch) {
    pendingFetches = fetch.names().size();
    fetch.names().forEach(name -> shared.fetch(name, Fetched::new));
    return completeCatchUpIfDone();
  }

  private Behavior<Command> onFetched(Fetched fetched) {
    fetched.policy().ifPresent(this::applyIfNewer);
    pendingFetches--;
    return completeCatchUpIfDone();
  }

  private Behavior<Command> completeCatchUpIfDone() {
    if (pendingFetches == 0) {
      dependencies.catchUp().onMajorityRead();
    }
    return this;
  }
}
