package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.policy.ServicePolicy;
import org.apache.pekko.actor.typed.Signal;

/** Describes what an actor is handling, without invoking the application's {@code toString}. */
final class HandlerSubjects {
  /** The subject while the behavior is being created. */
  static final Object STARTUP = new Object();

  private HandlerSubjects() {}

  static String describe(Object subject) {
    if (subject instanceof HostedCall<?> call) {
      return call.operation();
    }
    if (subject instanceof PipedResult piped) {
      return describe(piped.message());
    }
    if (STARTUP.equals(subject)) {
      return "(startup)";
    }
    String type = subject.getClass().getSimpleName().replace("$", "");
    return subject instanceof Signal ? "(signal " + type + ")" : "(message " + type + ")";
  }

  /** Returns the time that a call had left at its start, or else the service's default timeout. */
  static long timeoutNanos(Object subject, ServicePolicy policy) {
    return subject instanceof HostedCall<?> call
        ? call.context().deadlineNanos() - call.startedNanos()
        : policy.operation("").deadline().toNanos();
  }
}
