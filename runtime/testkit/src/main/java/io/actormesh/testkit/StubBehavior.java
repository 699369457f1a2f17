package io.actormesh.testkit;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The adapter that lets the behavior of a stub handle a {@link StubDelivery}. */
final class StubBehavior<C> extends BehaviorInterceptor<Object, C> {

  private static final Logger LOG = LoggerFactory.getLogger(StubBehavior.class);

  private final Behavior<C> initial;

  /** The reason why the behavior is not running, if it has failed to start. */
  private @Nullable RuntimeException startFailure;

  private StubBehavior(Behavior<C> initial) {
    super(Object.class);
    this.initial = initial;
  }

  static <C> Behavior<StubDelivery<C>> of(Behavior<C> behavior) {
    return Behaviors.<Object, C>intercept(() -> new StubBehavior<>(behavior), behavior).narrow();
  }

  /** Keeps the actor running if the behavior fails to start, so that calls fail with the cause. */
  @Override
  public Behavior<C> aroundStart(TypedActorContext<Object> context, PreStartTarget<C> target) {
    try {
      Behavior<C> started = target.start(context);
      if (Behavior.isAlive(started)) {
        return started;
      }
      startFailure =
          new IllegalStateException(
              "The stub stopped while it was starting. A stub cannot use persistence or the cluster.");
    } catch (RuntimeException thrown) {
      startFailure = thrown;
    }
    LOG.error("A stub failed to start.", startFailure);
    return Behaviors.ignore();
  }

  /** Starts a stopped behavior again, as the mesh does for a hosted service. */
  private Behavior<C> orRestart(Behavior<C> next) {
    return Behavior.isAlive(next) ? next : initial;
  }

  @Override
  @SuppressWarnings("unchecked") // All other messages come from the typed reference of the actor.
  public Behavior<C> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    if (!(message instanceof StubDelivery<?> received)) {
      return orRestart(target.apply(context, (C) message));
    }
    StubDelivery<C> delivery = (StubDelivery<C>) received;
    if (startFailure != null) {
      delivery.call().fail(startFailure);
      return Behaviors.same();
    }
    if (delivery.call().operation().oneWay() && !delivery.call().awaitsHandler()) {
      // The call must succeed even if the actor throws before the sending thread has completed it.
      delivery.call().onDelivered();
    }
    List<Behavior<C>> next = new ArrayList<>();
    try {
      delivery.handle(command -> next.add(target.apply(context, command)));
    } catch (AssertionError e) {
      LOG.error("An assertion in the stub of {} failed.", delivery.call().context().service(), e);
      delivery.call().fail(e);
    }
    if (next.isEmpty()) {
      return Behaviors.same();
    }
    if (Behavior.isUnhandled(next.get(0))) {
      delivery.call().failUnhandled();
    } else {
      delivery.call().onHandled();
    }
    return orRestart(next.get(0));
  }
}
