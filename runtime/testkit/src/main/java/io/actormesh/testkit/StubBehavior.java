package io.actormesh.testkit;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The adapter that lets the behavior of a stub handle a {@link StubDelivery}. */
final class StubBehavior<C> extends BehaviorInterceptor<Object, C> {

  private static final Logger LOG = LoggerFactory.getLogger(StubBehavior.class);

  private StubBehavior() {
    super(Object.class);
  }

  static <C> Behavior<StubDelivery<C>> of(Behavior<C> behavior) {
    return Behaviors.<Object, C>intercept(StubBehavior::new, behavior).narrow();
  }

  @Override
  @SuppressWarnings("unchecked") // All other messages come from the typed reference of the actor.
  public Behavior<C> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    if (!(message instanceof StubDelivery<?> received)) {
      return target.apply(context, (C) message);
    }
    StubDelivery<C> delivery = (StubDelivery<C>) received;
    if (delivery.call().operation().oneWay()) {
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
    }
    return next.get(0);
  }
}
