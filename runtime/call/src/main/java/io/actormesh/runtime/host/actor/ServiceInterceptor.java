package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.host.dispatch.Handler;
import io.actormesh.runtime.host.dispatch.HandlerSlot;
import io.actormesh.runtime.host.instance.CallState;
import io.actormesh.runtime.host.instance.ConcurrentBehavior;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.refusal.RecoveryFailedException;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.host.refusal.StoreFailures;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;
import scala.util.control.NonFatal;

/**
 * Tracks when each call actually starts and finishes in a service actor. Subclasses define which
 * mailbox messages represent calls; all other messages reach the behavior unchanged.
 *
 * <p>A persistent behavior stashes commands while it recovers or writes, and a stashed command
 * would run without its context, its deadline or any limit. The interceptor therefore tracks the
 * behavior's {@link ActorPhase} and defers calls until the behavior can handle them immediately. A
 * one-way call that persists data completes when the write completes. Calls are also deferred while
 * the application's supervisor delays a restart.
 *
 * <p>An interceptor must be used only on its actor's thread, except for the methods of {@link
 * Handler}.
 */
public abstract class ServiceInterceptor<C> extends BehaviorInterceptor<Object, C>
    implements Handler {

  public final Instance<C> instance;

  private final MessageScopes scopes = new MessageScopes();
  private ActorStage stage = ActorStage.STARTING;
  private final Deferral deferral = new Deferral();
  private long phaseStartNanos;

  /** The actor, or null before its start. The watchdog's slot publishes it to other threads. */
  private @Nullable ActorRef<?> selfRef;

  /** Whether the behavior consists of functions. It is published like {@link #selfRef}. */
  private boolean functions;

  /** The call that has just run or that triggered the current write, or null if there is none. */
  private @Nullable HostedCall<C> currentCall;

  /** The one-way calls whose messages the behavior has stashed, or null if there are none. */
  private @Nullable StashedCalls stashed;

  /** The exception that a supervisor handled during the current message, or null. */
  private @Nullable SupervisedFailure supervisedFailure;

  public ServiceInterceptor(Instance<C> instance) {
    super(Object.class);
    this.instance = instance;
  }

  /** Returns whether a mailbox message represents a call. */
  protected abstract boolean isCall(Object message);

  /** Runs the call that a mailbox message represents, using {@link #run}. */
  protected abstract Behavior<C> runCall(
      Object message, TypedActorContext<?> context, ReceiveTarget<C> target);

  /** Defers the call that a mailbox message represents until {@link #runDeferred} is invoked. */
  protected abstract void defer(Object message);

  protected abstract boolean hasDeferred();

  /** Runs the oldest deferred call, using {@link #run}. */
  protected abstract Behavior<C> runDeferred(TypedActorContext<?> context, ReceiveTarget<C> target);

  /** Fails the deferred calls, except for one-way calls that have already been accepted. */
  protected abstract void rejectDeferred(Refusal refusal);

  /** Returns the name that identifies the actor in error messages. */
  protected abstract String describe();

  /** Returns whether calls are deferred until {@link #resumePaused}, whatever the phase. */
  protected boolean isPaused() {
    return false;
  }

  /** Handles a mailbox message that is not a call. */
  protected Behavior<C> receiveOther(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    @SuppressWarnings("unchecked") // Behaviors also receive messages outside their protocol.
    C command = (C) (message instanceof PipedResult piped ? piped.message() : message);
    WorkScope scope = scopes.ofMessage(message, instance.context(), phase()).forMessage(command);
    return resume(context, observe(context, scope.call(() -> forward(context, command, target))));
  }

  /** Returns the context of the request that piped a message, or null for any other message. */
  protected static @Nullable CallContext pipedContextOf(Object message) {
    RequestOrigin origin = message instanceof PipedResult piped ? piped.scope().origin() : null;
    return origin == null ? null : origin.context();
  }

  /**
   * Runs after the behavior has started or has handled a message or signal.
   *
   * @param started the new behavior, or null if the behavior is unchanged or has stopped
   * @param failed whether a supervisor has handled an exception
   */
  protected void afterBehavior(@Nullable Behavior<C> started, boolean failed) {}

  /** Runs when the actor is about to stop, and {@link #isReplaceable} has become true. */
  protected void onReplaceable() {}

  /**
   * Returns whether the actor has stopped because of an exception, has failed the affected calls
   * itself, and must be replaced without a backoff.
   */
  public final boolean isReplaceable() {
    return stage == ActorStage.REPLACEABLE;
  }

  /** Runs when the actor stops. */
  protected void onStopped() {}

  protected final ActorPhase phase() {
    return deferral.phase();
  }

  /** Returns whether the behavior has ever been able to handle a command. */
  public final boolean wasReady() {
    return stage.wasReady();
  }

  @Override
  public final String service() {
    return instance.service();
  }

  @Override
  public final String operationOf(Object subject) {
    return HandlerSubjects.describe(subject);
  }

  @Override
  public final long timeoutNanosOf(Object subject) {
    return HandlerSubjects.timeoutNanos(subject, instance.policy());
  }

  @Override
  public final boolean isInterruptible(Object subject) {
    return functions && subject instanceof HostedCall<?> call && !call.oneWay();
  }

  @Override
  public final boolean rejectsAllCalls() {
    return instance.actors().checkStuck() != null;
  }

  @Override
  public final void abandon() {
    if (selfRef != null) {
      PekkoInternals.reportTerminated(selfRef);
    }
  }

  @Override
  public Behavior<C> aroundStart(TypedActorContext<Object> context, PreStartTarget<C> target) {
    selfRef = context.asJava().getSelf();
    HandlerSlot thread = instance.watchdog().enter(this, HandlerSubjects.STARTUP);
    try {
      return observe(context, target.start(context));
    } catch (Throwable thrown) {
      if (NonFatal.apply(thrown)) {
        throw thrown;
      }
      throw new IllegalStateException(
          "The behavior failed to start: " + RefusalMessages.describe(thrown), thrown);
    } finally {
      thread.leave();
    }
  }

  @Override
  public final Behavior<C> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    HandlerSlot thread = instance.watchdog().enter(this, message);
    Object trigger = message;
    try {
      if (message instanceof LateMessage late) {
        Object adopted = late.adoptBy(this);
        if (adopted == null) {
          return Behaviors.same();
        }
        stage = stage.onWork();
        if (PekkoInternals.needsRegisteredAdapter(adopted)) {
          context.asJava().getSelf().tell(adopted);
          return Behaviors.same();
        }
        trigger = adopted;
      }
      return receive(context, trigger, target);
    } catch (Throwable thrown) {
      if (!NonFatal.apply(thrown)) {
        return stopAfterError(thrown, trigger);
      }
      if (!tryContain(thrown, trigger)) {
        throw thrown;
      }
      return Behaviors.stopped();
    } finally {
      thread.leave();
    }
  }

  private Behavior<C> receive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    if (!isCall(message)) {
      return deferral.tryHold(message) ? Behaviors.same() : receiveOther(context, message, target);
    }
    if (canRunCalls()) {
      return runCall(message, context, target);
    }
    defer(message);
    Refusal rejection = deferral.rejection();
    if (rejection != null) {
      rejectDeferred(rejection);
    }
    return Behaviors.same();
  }

  @SuppressWarnings("unchecked") // The context is this actor's, regardless of its type argument.
  private Behavior<C> runHeld(TypedActorContext<?> context, ReceiveTarget<C> target) {
    Behavior<C> next =
        receiveOther((TypedActorContext<Object>) context, deferral.startResult(), target);
    deferral.finishResult();
    return next;
  }

  private Behavior<C> forward(
      TypedActorContext<Object> context, C message, ReceiveTarget<C> target) {
    try {
      return target.apply(context, message);
    } catch (Throwable failure) {
      recordPhaseEnd(false);
      throw failure;
    }
  }

  @Override
  public final Behavior<C> aroundSignal(
      TypedActorContext<Object> context, Signal signal, SignalTarget<C> target) {
    HandlerSlot thread = instance.watchdog().enter(this, signal);
    try {
      if (signal instanceof PostStop) {
        deferral.returnResultsTo(context.asJava().getSelf());
        onStopped();
      }
      Behavior<C> next = target.apply(context, signal);
      return signal instanceof PostStop || signal instanceof PreRestart
          ? next
          : resume(context, observe(context, next));
    } catch (Throwable thrown) {
      if (!NonFatal.apply(thrown)) {
        return stopAfterError(thrown, signal);
      }
      if (signal instanceof PostStop || !tryContain(thrown, signal)) {
        throw thrown;
      }
      return Behaviors.stopped();
    } finally {
      thread.leave();
    }
  }

  /**
   * Stops the actor after a throwable that Pekko does not supervise. Pekko would pass the next
   * message to the same behavior, so a recovery would skip the event that has failed.
   *
   * <p>An {@link OutOfMemoryError} still ends the node, except in a recovery. The recovery's state
   * is garbage now, and the same events would end each node that takes over the entity.
   */
  private Behavior<C> stopAfterError(Throwable error, Object trigger) {
    boolean recovering = phase() == ActorPhase.RECOVERING;
    Throwable cause = recovering ? new RecoveryFailedException(error) : error;
    if (!(trigger instanceof PostStop) && tryContain(cause, trigger)) {
      return Behaviors.stopped();
    }
    if (isFatal(cause)) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
    }
    instance.exceptions().log("The actor of " + describe() + " failed", error);
    return PekkoInternals.failed(cause).narrow();
  }

  private static boolean isFatal(Throwable cause) {
    return cause instanceof VirtualMachineError && !(cause instanceof StackOverflowError);
  }

  /**
   * Fails the call that caused an exception, and prepares the immediate replacement of the actor.
   * Returns false if the next actor would probably fail too, so that it needs a backoff.
   */
  private boolean tryContain(Throwable thrown, Object trigger) {
    Object result = deferral.currentResult();
    SupervisedFailure failure =
        new SupervisedFailure(thrown, result == null ? trigger : result, true);
    Throwable cause = failure.cause();
    if (isFatal(cause) || StoreFailures.isStoreFailure(cause)) {
      return false;
    }
    stage = stage.onException();
    if (!isReplaceable()) {
      return false;
    }
    onReplaceable();
    Refusal refusal = RefusalMessages.failed(cause);
    failStashed(refusal);
    boolean causedByCall = failCurrentCall(refusal);
    failure.failEarlierCalls(this, refusal, causedByCall);
    instance
        .exceptions()
        .log("The actor of " + describe() + " failed and is being replaced", cause);
    return true;
  }

  /** Fails all calls of an actor whose own supervisor has stopped it, if it can be replaced. */
  private Behavior<C> containStop(Behavior<C> next) {
    Throwable cause = PekkoInternals.failureOf(next);
    if (cause == null || !tryContain(cause, PostStop.instance())) {
      return next;
    }
    failOpenCalls(RefusalMessages.failed(PekkoInternals.unwrapUnstashed(cause)));
    return Behaviors.stopped();
  }

  /** Returns the calls that this actor has received and has not answered. */
  final List<HostedCall<?>> openCalls() {
    List<HostedCall<?>> open = new ArrayList<>();
    instance.forEachCall(
        call -> {
          if (call.isAwaitingReplyFrom(this)) {
            open.add(call);
          }
        });
    return open;
  }

  final void failOpenCalls(Refusal refusal) {
    var unused = failCurrentCall(refusal);
    openCalls().forEach(call -> call.fail(refusal, Outcome.IGNORED));
  }

  /** Fails the stashed calls, because Pekko does not reveal whether their messages survive. */
  private void failStashed(Refusal refusal) {
    if (stashed != null) {
      stashed.fail(refusal);
      stashed = null;
    }
  }

  /** Fails the call that has just run, and returns whether there was one. */
  private boolean failCurrentCall(Refusal refusal) {
    HostedCall<C> call = currentCall;
    currentCall = null;
    if (call != null) {
      call.fail(refusal, Outcome.IGNORED);
    }
    return call != null;
  }

  /** Applies the behavior to a started call, and returns the next behavior. */
  public final Behavior<C> run(
      HostedCall<C> call, C message, TypedActorContext<?> context, ReceiveTarget<C> target) {
    stage = stage.onWork();
    currentCall = call;
    instance.watchdog().onCallStarted(this, call);
    StashBuffer<?> stash = call.oneWay() && !call.promised() ? scopes.stash() : null;
    int stashSize = stash == null ? 0 : stash.size();
    Behavior<C> result;
    try {
      result = scopes.ofCall(call, message, phase()).call(() -> target.apply(context, message));
    } catch (RuntimeException thrown) {
      // A user without permission must not be able to restart the actor and erase its state.
      Refusal denied = RefusalMessages.denied(thrown);
      if (denied == null) {
        throw thrown;
      }
      var unused = failCurrentCall(denied);
      return Behaviors.same();
    }
    if (Behavior.isUnhandled(result)) {
      currentCall = null;
      call.fail(RefusalMessages.unhandled(call.operation()), Outcome.IGNORED);
      return result;
    }
    if (call.state() != CallState.COMPLETED) {
      scopes.onCallLeftOpen();
      call.awaitReplyFrom(this);
    }
    if (stash != null && stash.size() > stashSize) {
      currentCall = null;
      stashed = stashed == null ? new StashedCalls(stash) : stashed;
      stashed.add(call);
    }
    return observe(context, result);
  }

  /**
   * Reverts the actor to its start, after its first call has ended without an effect. The behavior
   * must recover before that call runs again.
   */
  protected final void withdraw(HostedCall<C> call) {
    stage = ActorStage.STARTING;
    currentCall = null;
    call.onWithdrawn();
  }

  /**
   * Runs deferred calls while the current message is still being processed. If the calls were sent
   * through the mailbox again, an actor that keeps sending commands to itself would starve them.
   */
  private Behavior<C> resume(TypedActorContext<?> context, Behavior<C> next) {
    if (deferral.currentResult() != null) {
      // An outer invocation is running this loop.
      return next;
    }
    Behavior<C> current = next;
    while ((deferral.hasResults() ? phase().acceptsCommands() : canRunCalls() && hasDeferred())
        && isNew(current)) {
      ReceiveTarget<C> target = new BehaviorTarget<>(current);
      Behavior<C> result =
          deferral.hasResults() ? runHeld(context, target) : runDeferred(context, target);
      if (isNew(result) || !Behavior.isAlive(result)) {
        current = result;
      }
    }
    return current;
  }

  /** Runs the deferred calls after {@link #isPaused} has become false. */
  protected final Behavior<C> resumePaused(TypedActorContext<?> context, ReceiveTarget<C> target) {
    while (canRunCalls() && hasDeferred()) {
      Behavior<C> result = runDeferred(context, target);
      if (isNew(result) || !Behavior.isAlive(result)) {
        return resume(context, result);
      }
    }
    return Behaviors.same();
  }

  private boolean canRunCalls() {
    return phase().acceptsCommands() && !isPaused();
  }

  private static boolean isNew(Behavior<?> result) {
    return !result.equals(Behaviors.same())
        && !Behavior.isUnhandled(result)
        && Behavior.isAlive(result);
  }

  /** Starts the behavior that resulted from a message, and updates the phase and the calls. */
  @SuppressWarnings("unchecked") // The context is this actor's, regardless of its type argument.
  private Behavior<C> observe(TypedActorContext<?> context, Behavior<C> result) {
    Behavior<C> next =
        isNew(result) ? Behavior.start(result, (TypedActorContext<C>) context) : result;
    ActorPhase before = phase();
    if (isNew(next)) {
      functions = next instanceof ConcurrentBehavior;
      next = ObservedSupervisor.decorate(next, this);
      enter(PekkoInternals.phase(next));
    } else if (!Behavior.isAlive(next)) {
      recordPhaseEnd(!PekkoInternals.isFailed(next));
    }
    boolean supervised = supervisedFailure != null || before.failsInto(phase());
    if (supervised) {
      failCalls(before);
    }
    scopes.afterBehavior(isNew(next) ? next : null, phase(), supervised);
    afterBehavior(isNew(next) ? next : null, supervised || PekkoInternals.isFailed(next));
    if (currentCall != null && (phase() != ActorPhase.WRITING || !Behavior.isAlive(next))) {
      // If the actor has failed, the call is left open here. The host fails it later, when the
      // exception is known.
      if (currentCall.oneWay() && !PekkoInternals.isFailed(next)) {
        currentCall.completeOneWay();
      }
      currentCall = null;
    }
    if (stashed != null && Behavior.isAlive(next) && stashed.tryComplete(phase())) {
      stashed = null;
    }
    return containStop(next);
  }

  private void enter(ActorPhase next) {
    boolean restarted = supervisedFailure != null && supervisedFailure.restarted();
    if (next != phase() || restarted) {
      recordPhaseEnd(!restarted && !phase().failsInto(next));
      deferral.enter(next);
    }
    if (phase().acceptsCommands()) {
      stage = stage.onReady();
    }
    if (next == ActorPhase.RECOVERING || next == ActorPhase.IDLE) {
      instance.context().markDurable();
    } else if (next == ActorPhase.PLAIN && instance.context().tryMarkInMemory()) {
      instance.forEachCall(HostedCall::acceptIfRetained);
    }
  }

  private void recordPhaseEnd(boolean succeeded) {
    long now = instance.nowNanos();
    if (phase() == ActorPhase.WRITING) {
      instance.persistence().written(phaseStartNanos, now, succeeded);
    } else if (phase() == ActorPhase.RECOVERING) {
      instance.persistence().recovered(phaseStartNanos, now, succeeded);
    }
    phaseStartNanos = now;
  }

  /** Records an exception that the application's supervisor has just handled. */
  final void onSupervised(SupervisedFailure failure) {
    supervisedFailure = failure;
  }

  /**
   * Fails the affected calls after the application's supervisor has handled a failure. The actor's
   * parent is not notified of such a failure, so it cannot fail them.
   */
  private void failCalls(ActorPhase failedIn) {
    SupervisedFailure failure = supervisedFailure;
    supervisedFailure = null;
    // The exception is unknown if a new supervisor caught it while starting its behavior.
    Refusal refusal =
        failure == null
            ? Refusal.of(
                RefusalReason.FAILED, "the actor failed and is being restarted by its supervisor")
            : RefusalMessages.actorFailed(describe(), failure.cause());
    failStashed(refusal);
    boolean causedByCall = failCurrentCall(refusal);
    if (failure == null) {
      return;
    }
    failure.failEarlierCalls(this, refusal, causedByCall);
    if (failedIn == ActorPhase.RECOVERING && StoreFailures.isStoreFailure(failure.cause())) {
      Refusal unavailable = RefusalMessages.stateUnavailable(describe(), failure.cause());
      deferral.rejectUntilRestart(unavailable);
      rejectDeferred(unavailable);
    }
  }
}
