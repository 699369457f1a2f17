package io.actormesh.runtime.host.actor;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.InstanceActor;
import io.actormesh.runtime.host.instance.RunToken;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.BatchWindow;
import io.actormesh.runtime.link.Refusal;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Runs calls in an actor of a stateless or singleton instance. Each {@link RunToken} claims the
 * next call from the instance's queue. Deferred calls stay in that queue, where they can still
 * expire or be rejected. If an extra actor stops, only its own calls fail.
 */
public final class CallInterceptor<C> extends ServiceInterceptor<C> {

  private final boolean extra;
  private boolean tokenDropped;

  /** The actor as its instance knows it, or null until the behavior has started. */
  private volatile @Nullable InstanceActor actor;

  /** Whether the behavior is persistent, so that a second actor would write the same data. */
  private volatile boolean persistent;

  private CallInterceptor(Instance<C> instance, boolean extra) {
    super(instance);
    this.extra = extra;
  }

  /** Returns the behavior of an actor that passes an instance's calls to the application. */
  public static <C> Behavior<RunToken> behavior(
      Instance<C> instance, boolean extra, Supplier<Behavior<C>> application) {
    // Only functions may run in an extra actor, because they have no state.
    Behavior<C> behavior =
        extra
            ? requireNonNullElse(instance.actors().functions(), Behaviors.stopped())
            : Behaviors.setup(context -> application.get());
    return Behaviors.<Object, C>intercept(() -> new CallInterceptor<>(instance, extra), behavior)
        .narrow();
  }

  @Override
  public Behavior<C> aroundStart(TypedActorContext<Object> context, PreStartTarget<C> target) {
    Behavior<C> started = super.aroundStart(context, target);
    if (Behavior.isAlive(started)) {

      InstanceActor self = new InstanceActor(context.asJava().getSelf().narrow());
      actor = self;
      if (extra) {
        instance.actors().onExtraStarted(self);
      } else {
        instance.actors().onBehaviorStarted(started, PekkoInternals.innermost(started));
        instance.lifecycle().onActorStarted(self);
      }
    }
    return started;
  }

  private InstanceActor actor() {
    return requireNonNull(actor);
  }

  @Override
  protected void afterBehavior(@Nullable Behavior<C> started, boolean failed) {
    if (!persistent && phase() != ActorPhase.PLAIN && phase() != ActorPhase.RESTARTING) {
      persistent = true;
    }
  }

  @Override
  public @Nullable String key() {
    return null;
  }

  @Override
  public boolean isExclusive() {
    return instance.isLeased();
  }

  @Override
  public void onSampled(RunningHandler running) {
    InstanceActor self = actor;
    if (self != null && !persistent && !isExclusive()) {
      self.onSampled(running);
    }
  }

  @Override
  protected boolean isCall(Object message) {
    return message == RunToken.RUN;
  }

  @Override
  protected Behavior<C> runCall(
      Object token, TypedActorContext<?> context, ReceiveTarget<C> target) {
    actor().onTokenReceived();
    BatchWindow window = instance.scheduler().window();
    if (!window.isOpen()) {
      return runNext(context, target);
    }
    window.enter();
    try {
      return runNext(context, target);
    } finally {
      window.leave();
    }
  }

  @Override
  protected void defer(Object token) {
    actor().onTokenReceived();
    instance.scheduler().window().close();
    tokenDropped = true;
  }

  @Override
  protected boolean hasDeferred() {
    return tokenDropped;
  }

  /** Runs one deferred call. If more calls are queued, a new run token is issued afterward. */
  @Override
  protected Behavior<C> runDeferred(TypedActorContext<?> context, ReceiveTarget<C> target) {
    tokenDropped = false;
    return runNext(context, target);
  }

  @Override
  protected void rejectDeferred(Refusal refusal) {
    instance.rejectQueued(refusal);
  }

  @Override
  protected String describe() {
    return instance.service();
  }

  private Behavior<C> runNext(TypedActorContext<?> context, ReceiveTarget<C> target) {
    HostedCall<C> call = instance.scheduler().claim(extra);
    C message = call == null ? null : call.decode();
    Behavior<C> next =
        call == null || message == null ? Behaviors.same() : apply(call, message, context, target);
    instance.scheduler().onTokenProcessed(call, actor());
    return next;
  }

  private Behavior<C> apply(
      HostedCall<C> call, C message, TypedActorContext<?> context, ReceiveTarget<C> target) {
    Behavior<C> next = run(call, message, context, target);
    if (!Behavior.isAlive(next) && extra) {
      instance.actors().remove(actor().ref());
    } else if (!Behavior.isAlive(next) && !isReplaceable()) {
      instance.lifecycle().onActorStopping();
    }
    return next;
  }

  @Override
  protected void onReplaceable() {
    if (extra) {
      instance.actors().remove(actor().ref());
    } else {
      instance.lifecycle().onReplacementStarted();
    }
  }

  @Override
  protected void onStopped() {
    if (extra && !isReplaceable()) {
      failOpenCalls(RefusalMessages.stopped());
    }
  }
}
