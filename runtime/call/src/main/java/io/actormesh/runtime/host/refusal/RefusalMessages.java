package io.actormesh.runtime.host.refusal;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.context.Framework;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.share.SharedLimit;
import org.apache.pekko.actor.ActorInitializationException;
import org.jspecify.annotations.Nullable;

/**
 * Factory methods for the rejections that the host sends, including their messages and retry hints.
 */
public final class RefusalMessages {

  /** The name of the adaptive concurrency limit. */
  public static final String OVERLOAD = "overload";

  // These are the names of the limits in the configuration and in metrics.
  public static final String QUEUE = "throttle.queue";
  public static final String QUEUE_BYTES = "throttle.queue-bytes";
  public static final String STREAMS = "throttle.instance-streams";
  public static final String CALLS_PER_KEY = "keyed.calls-per-key";

  private RefusalMessages() {}

  /**
   * Releases the payload of a call and rejects the call. The payload must not have been taken yet.
   */
  public static void reject(InboundCall call, Refusal refusal, LoadReport load) {
    if (!call.local()) {
      call.takePayload().release();
    }
    var unused = call.refuse(refusal, load);
  }

  public static Refusal draining(String service) {
    return Refusal.of(
        RefusalReason.DRAINING, "the node is draining and does not accept new calls to " + service);
  }

  public static Refusal leaseNotHeld(String service) {
    return Refusal.of(
        RefusalReason.DRAINING,
        "the node may have been removed from the cluster, so it does not start calls to "
            + service);
  }

  public static Refusal instanceUnavailable(String service, int instance) {
    String subject =
        instance < 0 ? "no instance of " + service : "instance " + instance + " of " + service;
    return Refusal.of(
        RefusalReason.INSTANCE_GONE,
        instance < 0
            ? subject + " is ready on this node"
            : subject + " does not exist on this node or is restarting");
  }

  public static Refusal unhealthy(String service, String detail) {
    return Refusal.of(
        RefusalReason.INSTANCE_GONE, service + " is unhealthy on this node: " + detail);
  }

  public static Refusal queueFull(
      RefusalReason reason, long limit, String holder, long retryAfterMillis) {
    boolean isCallLimit = reason == RefusalReason.QUEUE_FULL;
    String unit = isCallLimit ? " calls" : " bytes";
    return new Refusal(
            reason,
            "the instance's queue is full (limit: " + limit + unit + ")" + holder,
            retryAfterMillis,
            false)
        .withLimit(isCallLimit ? QUEUE : QUEUE_BYTES, limit);
  }

  public static Refusal outOfMemory(MemoryBudget budget, long retryAfterMillis) {
    return new Refusal(
            RefusalReason.BYTES_FULL,
            "the messages of queued and running calls have exhausted the node's memory budget "
                + budget.name()
                + budget.reportRejection(),
            retryAfterMillis,
            false)
        .withLimit("memory." + budget.name(), budget.limit());
  }

  public static Refusal overloaded(Refused refused, String operation, long minRetryAfterMillis) {
    return new Refusal(
            RefusalReason.OVERLOADED,
            "the instance is overloaded and has reached its limit of "
                + refused.value()
                + " concurrent calls of this priority to "
                + operation
                + " ("
                + refused.limit()
                + ")",
            Math.max(minRetryAfterMillis, refused.retryAfter().toMillis()),
            false)
        .withLimit(refused.limit(), refused.value());
  }

  /** Creates the rejection for a call that exceeds a call limit enforced on the serving node. */
  public static Refusal limitExceeded(Refused refused) {
    boolean isRateLimit = refused.reason() == Reason.RATE;
    boolean isConcurrencyLimit = refused.reason() == Reason.IN_FLIGHT;
    return new Refusal(
            isConcurrencyLimit ? RefusalReason.IN_FLIGHT_LIMIT : RefusalReason.RATE_LIMIT,
            "the call exceeds the serving node's limit of "
                + refused.value()
                + (isRateLimit ? " calls per second (" : " concurrent calls (")
                + refused.limit()
                + ")",
            Math.max(1, refused.retryAfter().toMillis()),
            false)
        .withLimit(new LimitReached(refused.limit(), refused.value(), isRateLimit));
  }

  public static Refusal permitsHeld(SharedLimit permits, long retryAfterMillis, long nowNanos) {
    return new Refusal(
            RefusalReason.OVERLOADED,
            "the call exceeds its share of the instance's "
                + permits.limit()
                + " running calls ("
                + permits.name()
                + ")"
                + permits.reportRejection(nowNanos),
            retryAfterMillis,
            false)
        .withLimit(permits.name(), permits.limit());
  }

  public static Refusal surplus(int limit, long retryAfterMillis) {
    return overloaded(
        "the instance is overloaded and is shedding queued calls that it cannot process in time",
        limit,
        retryAfterMillis);
  }

  public static Refusal insufficientTime(int limit, long retryAfterMillis) {
    return overloaded(
        "the call was queued until too little time remained before its deadline; it did not run",
        limit,
        retryAfterMillis);
  }

  private static Refusal overloaded(String detail, int limit, long retryAfterMillis) {
    return new Refusal(RefusalReason.OVERLOADED, detail, retryAfterMillis, false)
        .withLimit(OVERLOAD, limit);
  }

  /** Names a busy actor as the cause of a rejection, if it is one for lack of capacity. */
  public static Refusal ofBusyActor(Refusal shed, String service) {
    if (shed.reason() != RefusalReason.OVERLOADED && shed.reason() != RefusalReason.QUEUE_FULL) {
      return shed;
    }
    String advice =
        "; its actor is busy with one call at a time (actormesh.services."
            + service
            + ".instances)";
    return new Refusal(
        shed.reason(),
        shed.detail() + advice,
        shed.retryAfterMillis(),
        shed.nested(),
        shed.limit());
  }

  public static Refusal tooManyStreams(
      String service, int instance, long maxStreams, String holder) {
    return Refusal.of(
            RefusalReason.TOO_MANY_STREAMS,
            "instance "
                + instance
                + " of "
                + service
                + " has reached the limit of "
                + maxStreams
                + " open streams (throttle.instance-streams)"
                + holder)
        .withLimit(STREAMS, maxStreams);
  }

  public static Refusal tooLarge(int bytes, int max) {
    return Refusal.of(
            RefusalReason.TOO_LARGE,
            "the request size of "
                + bytes
                + " bytes exceeds the limit of "
                + max
                + " bytes (max-payload)")
        .withLimit("max-payload", max);
  }

  /**
   * Creates the rejection for a call whose key belongs to a partition that another node holds or is
   * about to hold.
   */
  public static Refusal partitionNotHeld(String service, String key) {
    return Refusal.of(
        RefusalReason.DRAINING,
        "the node does not currently hold the partition of " + service + " " + key);
  }

  /** Creates the rejection for a call whose entity does not fit into the heap. */
  public static Refusal heapFull(int entities) {
    return new Refusal(
            RefusalReason.OVERLOADED,
            "the node's heap is full and all of its durable entities are busy, so it cannot start another. Raise -Xmx or add nodes",
            1000,
            false)
        .withLimit("heap", entities);
  }

  public static Refusal keyBusy(String service, String key, int maxCalls) {
    return Refusal.of(
            RefusalReason.QUEUE_FULL,
            "the limit of "
                + maxCalls
                + " pending calls for "
                + service
                + " "
                + key
                + " has been reached (keyed.calls-per-key)")
        .withLimit(CALLS_PER_KEY, maxCalls);
  }

  /**
   * Creates the rejection for a call that did not run because the actor cannot load its state.
   *
   * @param actor the service name, followed by the key if there is one
   */
  public static Refusal stateUnavailable(String actor, Throwable cause) {
    return Refusal.of(
        RefusalReason.STATE_UNAVAILABLE,
        "the state of " + actor + " is unavailable: " + StoreFailures.describe(cause));
  }

  /**
   * Creates the failure for a call whose data could not be persisted. The write may nevertheless
   * have been committed.
   */
  public static Refusal writeFailed(String actor, Throwable cause) {
    return Refusal.of(
        RefusalReason.STATE_FAILED,
        "the state of " + actor + " could not be read or stored: " + StoreFailures.describe(cause));
  }

  /** Creates the failure for a call that was in progress when its actor failed. */
  public static Refusal actorFailed(String actor, Throwable cause) {
    if (StoreFailures.isStoreFailure(cause)
        && StoreFailures.causes(cause).stream().anyMatch(CodecException.class::isInstance)) {
      // The value is at fault, so waiting for the database would not help.
      return Refusal.of(RefusalReason.FAILED, StoreFailures.describeFully(cause));
    }
    return StoreFailures.isStoreFailure(cause) ? writeFailed(actor, cause) : failed(cause);
  }

  /** Creates the rejection for a call that was waiting for an actor that failed to start. */
  public static Refusal startFailed(String actor, Throwable cause) {
    return StoreFailures.isStoreFailure(cause) ? stateUnavailable(actor, cause) : failed(cause);
  }

  /** Creates the failure for a call that is nested too deeply. The instance is not at fault. */
  public static Refusal tooDeep(String limit, String path) {
    return new Refusal(
        RefusalReason.FAILED,
        "the nested calls exceed the limit of "
            + limit
            + ", on the path "
            + path
            + ". End the cycle, or continue the work with a one-way message",
        0,
        true);
  }

  public static Refusal unhandled(String operation) {
    return Refusal.of(
        RefusalReason.UNHANDLED, "the service returned Behaviors.unhandled() for " + operation);
  }

  /** Creates the failure for a call that was open during a restart and was never answered. */
  public static Refusal lostInRestart(Class<?> exception) {
    // The exception's message is omitted, because it may describe another client's request.
    return Refusal.of(
        RefusalReason.UNANSWERED,
        "the service did not reply before the deadline; its actor was restarted after "
            + exception.getName()
            + " and may have lost the reply reference");
  }

  public static Refusal stopped() {
    return Refusal.of(RefusalReason.STOPPED, "the actor stopped before it replied");
  }

  /** Returns the failure for a denial by the application's framework, or null for other errors. */
  public static @Nullable Refusal denied(Throwable error) {
    Throwable cause = RelayedFailures.unwrap(error);
    if (cause instanceof MeshFailure nested) {
      // An access rule rejects a call before it starts. That concerns the calling service, so it
      // is not passed on as a denial of the user.
      return nested.code() == FailureCode.FORBIDDEN && nested.started() == Started.YES
          ? new Refusal(RefusalReason.DENIED, nested.detail().message(), 0, true)
          : null;
    }
    return Framework.isDenial(cause)
        ? Refusal.of(RefusalReason.DENIED, "the service denied access: " + cause.getMessage())
        : null;
  }

  public static Refusal failed(Throwable cause) {
    Refusal denied = denied(cause);
    if (denied != null) {
      return denied;
    }
    // If the cause is a failed downstream call, upstream callers must not retry, so that retries do
    // not multiply across hops.
    boolean nested = StoreFailures.causes(cause).stream().anyMatch(MeshFailure.class::isInstance);
    String description = describe(cause);
    return new Refusal(
        RefusalReason.FAILED, description + StoreFailures.suggestedFix(description), 0, nested);
  }

  /** Returns the exception that an actor threw, without Pekko's wrapper for failed starts. */
  public static Throwable unwrap(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof ActorInitializationException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Returns the class name and the message of an exception. */
  public static String describe(Throwable cause) {
    String message = cause.getMessage();
    String type = cause.getClass().getName();
    return message == null || message.isEmpty() ? type : type + ": " + message;
  }
}
