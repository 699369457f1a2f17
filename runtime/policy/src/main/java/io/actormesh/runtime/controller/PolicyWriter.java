package io.actormesh.runtime.controller;

import io.actormesh.membership.pekko.MeshReplicator;
import io.actormesh.runtime.controller.PolicyOutcome.Status;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;
import org.apache.pekko.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import org.apache.pekko.util.ByteString;

/**
 * The cluster singleton that applies policy changes one at a time. For each change, the writer
 * reads the policy from a majority of the nodes, has every responding node validate the new
 * revision, writes the revision to a majority, and then instructs all nodes to apply it.
 */
final class PolicyWriter {

  private static final int MAX_QUEUED = 100;
  private static final int MAX_SEEN_REQUESTS = 1_000;
  private static final Duration MAJORITY_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(3);

  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private final StashBuffer<Command> stash;
  private final ActorRef<Command> self;
  private final ReplicatorMessageAdapter<Command, LWWMap<String, ByteString>> replicator;
  private final Set<RequestId> seenRequests = new LinkedHashSet<>();
  private long lastRound;

  /** A message to the writer. */
  interface Command {}

  private record Read(Optional<StoredPolicy> policy, boolean majority) implements Command {}

  private record Written(boolean majority) implements Command {}

  private record TimedOut(long round) implements Command {}

  private record RequestId(ActorRef<?> keeper, long number) {}

  private record Queued(PolicyMessage.Wanted request) implements Command {}

  /** The dependencies of the writer. */
  record Dependencies(PolicyKeepers keepers, SelfUniqueAddress address, InstantSource clock) {}

  private PolicyWriter(
      Dependencies dependencies,
      TimerScheduler<Command> timers,
      StashBuffer<Command> stash,
      ActorRef<Command> self,
      ReplicatorMessageAdapter<Command, LWWMap<String, ByteString>> replicator) {
    this.dependencies = dependencies;
    this.timers = timers;
    this.stash = stash;
    this.self = self;
    this.replicator = replicator;
  }

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            MeshReplicator.<Command, LWWMap<String, ByteString>>withAdapter(
                replicator ->
                    Behaviors.withTimers(
                        timers ->
                            Behaviors.withStash(
                                MAX_QUEUED,
                                stash ->
                                    new PolicyWriter(
                                            dependencies,
                                            timers,
                                            stash,
                                            context.getSelf(),
                                            replicator)
                                        .idle()))));
  }

  private Behavior<Command> idle() {
    return Behaviors.receive(Command.class)
        .onMessage(
            PolicyMessage.Wanted.class,
            request -> acknowledge(request) ? read(request) : Behaviors.same())
        .onMessage(Queued.class, queued -> read(queued.request()))
        .onAnyMessage(stale -> Behaviors.same())
        .build();
  }

  /**
   * Acknowledges a request and returns whether it is new. Keepers resend a request until they
   * receive the acknowledgment.
   */
  private boolean acknowledge(PolicyMessage.Wanted request) {
    request.replyTo().tell(new PolicyMessage.Taken(request.number()));
    if (seenRequests.size() > MAX_SEEN_REQUESTS) {
      seenRequests.remove(seenRequests.iterator().next());
    }
    return seenRequests.add(new RequestId(request.replyTo(), request.number()));
  }

  private Behavior<Command> read(PolicyMessage.Wanted request) {
    replicator.askGet(
        replyTo ->
            new Replicator.Get<>(
                PolicyTable.keyOf(request.change().name()),
                new Replicator.ReadMajority(MAJORITY_TIMEOUT),
                replyTo),
        PolicyWriter::read);
    return awaitMessage(Read.class, read -> prepare(request, read));
  }

  private static Command read(Replicator.GetResponse<LWWMap<String, ByteString>> response) {
    if (response instanceof Replicator.GetSuccess<LWWMap<String, ByteString>> found) {
      return new Read(PolicyTable.read(found.dataValue()), true);
    }
    return new Read(Optional.empty(), response instanceof Replicator.NotFound<?>);
  }

  private Behavior<Command> prepare(PolicyMessage.Wanted request, Read read) {
    PolicyChange change = request.change();
    long revision = read.policy().map(policy -> policy.current().revision()).orElse(0L);
    if (!read.majority()) {
      return reject(
          request,
          Status.UNAVAILABLE,
          revision,
          "Failed to read the policy from a majority of the nodes.");
    }
    if (change.expectedRevision() != PolicyChange.ANY && change.expectedRevision() != revision) {
      String reason =
          "Revision conflict: the policy is at revision "
              + revision
              + ", but the request expected revision "
              + change.expectedRevision()
              + ". Nothing was changed. Review the current revision, and repeat the change.";
      return reject(request, Status.CONFLICT, revision, reason);
    }
    long now = dependencies.clock().millis();
    String text =
        change.patches()
            ? MeshPolicies.patched(
                change.text(),
                read.policy()
                    .map(old -> MeshPolicies.restoring(old.name(), old.current()))
                    .orElse(""))
            : change.text();
    PolicyRevision next = new PolicyRevision(revision + 1, text, change.author(), now);
    StoredPolicy policy =
        read.policy()
            .map(old -> old.withRevision(next))
            .orElseGet(() -> new StoredPolicy(change.name(), List.of(next)));
    PolicyRound round =
        broadcast((number, reply) -> new PolicyMessage.Prepare(number, policy, reply));
    return awaitResponses(round, VALIDATION_TIMEOUT, () -> write(request, policy, round));
  }

  private Behavior<Command> write(
      PolicyMessage.Wanted request, StoredPolicy policy, PolicyRound validation) {
    if (!validation.problems().isEmpty()) {
      List<String> problems =
          validation.problems().entrySet().stream()
              .map(node -> node.getKey() + ": " + node.getValue())
              .toList();
      long revision = policy.current().revision() - 1;
      return complete(request, PolicyOutcome.rejected(Status.INVALID, revision, problems));
    }
    SelfUniqueAddress writer = dependencies.address();
    // The name is written first. A name without a policy is harmless, but other nodes cannot find a
    // policy whose name is missing.
    update(PolicyTable.NAMES, names -> PolicyTable.withName(names, writer, policy.name()));
    update(
        PolicyTable.keyOf(policy.name()), existing -> PolicyTable.write(existing, writer, policy));
    return awaitMessage(
        Written.class,
        firstWrite ->
            awaitMessage(
                Written.class,
                secondWrite -> apply(request, policy, validation, firstWrite, secondWrite)));
  }

  private void update(
      Key<LWWMap<String, ByteString>> map,
      Function<LWWMap<String, ByteString>, LWWMap<String, ByteString>> change) {
    replicator.askUpdate(
        replyTo ->
            new Replicator.Update<>(
                map,
                LWWMap.empty(),
                new Replicator.WriteMajority(MAJORITY_TIMEOUT),
                replyTo,
                change),
        response -> new Written(response instanceof Replicator.UpdateSuccess<?>));
  }

  private Behavior<Command> apply(
      PolicyMessage.Wanted request,
      StoredPolicy policy,
      PolicyRound validation,
      Written firstWrite,
      Written secondWrite) {
    long revision = policy.current().revision();
    if (!firstWrite.majority() || !secondWrite.majority()) {
      String reason =
          "Timed out writing the policy to a majority of the nodes. The change may still take"
              + " effect when they become reachable again.";
      return reject(request, Status.UNAVAILABLE, revision - 1, reason);
    }
    PolicyRound round =
        broadcast((number, reply) -> new PolicyMessage.Apply(number, policy, reply));
    return awaitResponses(
        round,
        request.change().patience(),
        () ->
            complete(
                request,
                new PolicyOutcome(
                    Status.ACCEPTED,
                    revision,
                    round.nodes(),
                    round.accepted(),
                    round.missing(),
                    round.persisted(),
                    List.of(),
                    validation.warnings())));
  }

  private interface RequestFactory {
    PolicyKeeper.Command of(long round, ActorRef<Command> replyTo);
  }

  private PolicyRound broadcast(RequestFactory factory) {
    PolicyRound round = new PolicyRound(++lastRound, dependencies.keepers().nodes().get());
    PolicyKeeper.Command request = factory.of(round.number(), self);
    round
        .pendingNodes()
        .forEach(node -> dependencies.keepers().keeperOf().apply(node).tell(request));
    return round;
  }

  private interface Continuation {
    Behavior<Command> proceed();
  }

  /**
   * Collects responses until all nodes have responded or the timeout expires, then continues with
   * {@code next}.
   */
  private Behavior<Command> awaitResponses(PolicyRound round, Duration timeout, Continuation next) {
    if (round.isComplete()) {
      return next.proceed();
    }
    timers.startSingleTimer(round.number(), new TimedOut(round.number()), timeout);
    return Behaviors.receive(Command.class)
        .onMessage(
            PolicyMessage.Answer.class,
            response -> {
              round.add(response);
              if (!round.isComplete()) {
                return Behaviors.same();
              }
              timers.cancel(round.number());
              return next.proceed();
            })
        .onMessage(
            TimedOut.class,
            timedOut -> timedOut.round() == round.number() ? next.proceed() : Behaviors.same())
        .onAnyMessage(this::stashRequest)
        .build();
  }

  private <M extends Command> Behavior<Command> awaitMessage(
      Class<M> awaited, Function<M, Behavior<Command>> next) {
    return Behaviors.receive(Command.class)
        .onMessage(awaited, next::apply)
        .onAnyMessage(this::stashRequest)
        .build();
  }

  private Behavior<Command> stashRequest(Command command) {
    if (command instanceof Queued) {
      stash.stash(command);
    } else if (command instanceof PolicyMessage.Wanted request && acknowledge(request)) {
      if (stash.isFull()) {
        PolicyOutcome full =
            PolicyOutcome.rejected(
                Status.UNAVAILABLE,
                0,
                List.of("Too many policy changes are queued. Try again later."));
        request.replyTo().tell(new PolicyMessage.Done(request.number(), full));
      } else {
        stash.stash(new Queued(request));
      }
    }
    return Behaviors.same();
  }

  private Behavior<Command> reject(
      PolicyMessage.Wanted request, Status status, long revision, String reason) {
    return complete(request, PolicyOutcome.rejected(status, revision, List.of(reason)));
  }

  private Behavior<Command> complete(PolicyMessage.Wanted request, PolicyOutcome outcome) {
    request.replyTo().tell(new PolicyMessage.Done(request.number(), outcome));
    return stash.unstashAll(idle());
  }
}
