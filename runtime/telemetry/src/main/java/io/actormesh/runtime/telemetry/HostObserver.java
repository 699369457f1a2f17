package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.throttle.share.LimitHolder;
import org.jspecify.annotations.Nullable;

/**
 * A listener for the events of hosted instances, used to collect metrics. Its methods are invoked
 * on the request path from any thread, so they must be fast and must not block or throw.
 */
public interface HostObserver {

  /**
   * Returns the observer for an instance. The host calls this method once per instance and caches
   * the result.
   */
  InstanceObserver instance(String service, int instance);

  /**
   * Called when a call is rejected before an instance is selected. The service name is untrusted
   * input from the caller.
   */
  default void onRejected(String service, RefusalReason reason) {}

  /** A listener for the calls and streams of one instance. */
  interface InstanceObserver {
    /** Called when a call is added to the queue. */
    default void onQueued(int payloadBytes) {}

    /** Called when the instance starts a call, with the time that the call spent in the queue. */
    default void onStarted(long queuedNanos) {}

    /**
     * Called when the instance has replied to a call or has processed a one-way call.
     *
     * @param serviceNanos the time since the call was started
     * @param error whether the reply is an application error
     */
    default void onReplied(long serviceNanos, boolean error) {}

    /** Called when a call is rejected on arrival, without being queued. */
    default void onRejected(RefusalReason reason, Priority priority) {}

    /** Called when shadow mode admits a call that a limit would otherwise have rejected. */
    default void onShadowRejected(Priority priority) {}

    /**
     * Called when a call is removed from the queue without being started, because it expired, the
     * caller withdrew it, or the host returned it to the caller.
     */
    default void onEvicted(RefusalReason reason, Priority priority) {}

    /** Called when a started call fails without a reply, with the time for which it ran. */
    default void onFailed(RefusalReason reason, Priority priority, long serviceNanos) {}

    /** Called when a duplicate reply to a call is ignored. */
    default void onDuplicateReply() {}

    /**
     * Called when a reply is ignored because the call has already failed, for example by exceeding
     * its deadline.
     */
    default void onLateReply() {}

    /**
     * Called when an accepted one-way call is discarded because its instance was stopped before it
     * could process the call.
     */
    default void onAbandoned() {}

    /** Called when a reply stream, or the request stream of a started call, is opened. */
    default void onStreamOpened() {}

    /** Called when the instance sends or receives a stream element. */
    default void onStreamElement() {}

    /**
     * Called when a stream terminates.
     *
     * @param fault the cause of the failure, {@code CANCELLED} if the consumer canceled the stream,
     *     or null if the stream completed normally
     */
    default void onStreamEnded(@Nullable StreamFault fault) {}

    /** Called when the instance has failed or stopped and is about to be replaced. */
    default void onReplaced() {}
  }

  /** Returns an observer that ignores all events. */
  static HostObserver none() {
    InstanceObserver noop = new InstanceObserver() {};
    return (service, instance) -> noop;
  }

  /** Called with the largest holder of a limit that has rejected a call. */
  default void onLimitHeld(LimitHolder holder) {}
}
