package io.actormesh.runtime.host.actor;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.BehaviorInterceptor.ReceiveTarget;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.jspecify.annotations.Nullable;

/**
 * Decorates an application's restart or resume supervisor, and reports the exceptions that it
 * handles. These exceptions reach neither the host's interceptor nor the actor's parent.
 *
 * <p>All decisions remain with the supervisor. An exception that it does not handle is not
 * reported, because it propagates to an outer supervisor or to the host. A stop supervisor needs no
 * decorator, because Pekko reports its exception to the parent.
 */
final class ObservedSupervisor extends BehaviorInterceptor<Object, Object> {

  private final BehaviorInterceptor<Object, Object> supervisor;
  private final ServiceInterceptor<?> listener;

  private ObservedSupervisor(
      BehaviorInterceptor<Object, Object> supervisor, ServiceInterceptor<?> listener) {
    super(Object.class);
    this.supervisor = supervisor;
    this.listener = listener;
  }

  /**
   * Returns a started behavior with its new supervisors decorated. Pekko keeps an interceptor when
   * the nested behavior changes or restarts, so each supervisor is decorated only once.
   */
  static <C> Behavior<C> decorate(Behavior<C> started, ServiceInterceptor<?> listener) {
    return PekkoInternals.hasSupervisor(started)
        ? PekkoInternals.replaceSupervisors(
            started,
            supervisor ->
                PekkoInternals.stops(supervisor)
                    ? new StopOnStoreFailure(listener)
                    : new ObservedSupervisor(supervisor, listener))
        : started;
  }

  /** Returns the decorated supervisor, or the argument if it is any other interceptor. */
  @SuppressWarnings("unchecked") // The decorator accepts the same messages as its supervisor.
  static BehaviorInterceptor<Object, Object> unwrap(BehaviorInterceptor<?, ?> interceptor) {
    return interceptor instanceof ObservedSupervisor observed
        ? observed.supervisor
        : (BehaviorInterceptor<Object, Object>) interceptor;
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    ObservedReceiveTarget observed = new ObservedReceiveTarget(target);
    Behavior<Object> next = supervisor.aroundReceive(context, message, observed);
    report(observed.thrown, message);
    return next;
  }

  @Override
  public Behavior<Object> aroundSignal(
      TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
    ObservedSignalTarget observed = new ObservedSignalTarget(target);
    Behavior<Object> next = supervisor.aroundSignal(context, signal, observed);
    report(observed.thrown, signal);
    return next;
  }

  private void report(@Nullable Throwable thrown, Object trigger) {
    if (thrown != null) {
      listener.onSupervised(
          new SupervisedFailure(thrown, trigger, PekkoInternals.restarts(supervisor)));
    }
  }

  /**
   * Lets Pekko discard this supervisor when the behavior returns an equivalent one. Otherwise the
   * stack of a behavior that supervises each of its states would grow with every message.
   */
  @Override
  public boolean isSame(BehaviorInterceptor<Object, Object> other) {
    return supervisor.isSame(unwrap(other));
  }

  @Override
  public String toString() {
    return supervisor.toString();
  }

  /** A target that records the exception of a message handler. */
  private static final class ObservedReceiveTarget implements ReceiveTarget<Object> {

    private final ReceiveTarget<Object> target;
    @Nullable Throwable thrown;

    ObservedReceiveTarget(ReceiveTarget<Object> target) {
      this.target = target;
    }

    @Override
    public Behavior<Object> apply(TypedActorContext<?> context, Object message) {
      try {
        return target.apply(context, message);
      } catch (Throwable failure) {
        thrown = failure;
        throw failure;
      }
    }

    @Override
    public void signalRestart(TypedActorContext<?> context) {
      target.signalRestart(context);
    }
  }

  /** A target that records the exception of a signal handler. */
  private static final class ObservedSignalTarget implements SignalTarget<Object> {

    private final SignalTarget<Object> target;
    @Nullable Throwable thrown;

    ObservedSignalTarget(SignalTarget<Object> target) {
      this.target = target;
    }

    @Override
    public Behavior<Object> apply(TypedActorContext<?> context, Signal signal) {
      try {
        return target.apply(context, signal);
      } catch (Throwable failure) {
        // The supervisor sends PreRestart through the same target, and that handler may throw too.
        if (thrown == null) {
          thrown = failure;
        }
        throw failure;
      }
    }
  }
}
