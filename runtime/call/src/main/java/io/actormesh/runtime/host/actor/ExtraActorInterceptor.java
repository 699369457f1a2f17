package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.InstanceActor;
import io.actormesh.runtime.host.instance.InstanceActors;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import java.time.Duration;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs calls in an extra actor; see {@link InstanceActors}. If the actor stops, only its own calls
 * fail. A surplus actor stops after an idle timeout of 15 s.
 */
final class ExtraActorInterceptor<C> extends CallInterceptor<C> {
  private enum Idle implements DeadLetterSuppression {
    CHECK
  }

  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

  private boolean used;

  ExtraActorInterceptor(Instance<C> instance) {
    super(instance);
  }

  @Override
  void onStarted(InstanceActor actor, ActorContext<?> context) {
    instance.actors().onExtraStarted(actor);
    scheduleIdleCheck(context);
  }

  private static void scheduleIdleCheck(ActorContext<?> context) {
    context.scheduleOnce(IDLE_TIMEOUT, context.getSelf().unsafeUpcast(), Idle.CHECK);
  }

  @Override
  protected Behavior<C> runCall(
      Object token, TypedActorContext<?> context, ReceiveTarget<C> target) {
    used = true;
    return super.runCall(token, context, target);
  }

  @Override
  protected Behavior<C> receiveOther(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    if (message != Idle.CHECK) {
      return super.receiveOther(context, message, target);
    }
    // A reply stream may depend on the actor that created it.
    boolean idle = !used && openCalls().isEmpty() && instance.streams().openCount() == 0;
    if (idle && instance.actors().tryRetire(actor())) {
      return Behaviors.stopped();
    }
    used = false;
    scheduleIdleCheck(context.asJava());
    return Behaviors.same();
  }

  @Override
  void onStopping() {
    instance.actors().remove(actor());
  }

  @Override
  protected void onReplaceable() {
    onStopping();
  }

  @Override
  protected void onStopped() {
    if (!hasStarted()) {
      return;
    }
    onStopping();
    if (!isReplaceable()) {
      failOpenCalls(RefusalMessages.stopped());
    }
  }
}
