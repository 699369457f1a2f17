package io.actormesh.runtime.host;

import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import java.util.Objects;

/** Creates refusals with their messages and hints. */
final class RefusalMessages {

  // What limits are called in configuration and metrics.
  static final String QUEUE = "throttle.queue";
  static final String QUEUE_BYTES = "throttle.queue-bytes";
  static final String STREAMS = "throttle.instance-streams";
  static final String CALLS_PER_KEY = "keyed.calls-per-key";

  /** Chains of causes may be circles. */
  private static final int MOST_CAUSES = 16;

  private RefusalMessages() {}

  /** Refuses a call whose payload has not been taken: releases it first. */
  static void refuse(InboundCall call, Refusal refusal, LoadReport load) {
    if (!call.local()) {
      call.takePayload().release();
    }
    var unused = call.refuse(refusal, load);
  }

  static Refusal draining(String service) {
    return Refusal.of(RefusalReason.DRAINING, "the node takes no new calls to " + service);
  }

  static Refusal withoutRight(String service) {
    return Refusal.of(
        RefusalReason.DRAINING,
        "the node may have been removed from the mesh, and begins no calls to " + service);
  }

  static Refusal gone(String service, int instance) {
    String who =
        instance < 0 ? "no instance of " + service : "instance " + instance + " of " + service;
    return Refusal.of(
        RefusalReason.INSTANCE_GONE,
        instance < 0 ? who + " is ready here" : who + " is not here or is being replaced");
  }

  static Refusal unhealthy(String service, String why) {
    return Refusal.of(RefusalReason.INSTANCE_GONE, service + " is unhealthy on this node: " + why);
  }

  static Refusal full(RefusalReason reason, long bound, long retryAfterMillis) {
    boolean calls = reason == RefusalReason.QUEUE_FULL;
    String unit = calls ? " calls" : " bytes";
    return new Refusal(
            reason,
            "the instance's queue is full (bound: " + bound + unit + ")",
            retryAfterMillis,
            false)
        .by(calls ? QUEUE : QUEUE_BYTES, bound);
  }

  static Refusal overloaded(Refused refused, long leastMillis) {
    return new Refusal(
            RefusalReason.OVERLOADED,
            "the instance is overloaded: it accepts "
                + refused.value()
                + " calls of this priority at a time ("
                + refused.limit()
                + ")",
            Math.max(leastMillis, refused.retryAfter().toMillis()),
            false)
        .by(refused.limit(), refused.value());
  }

  /** A limit that the policy sets where the service is served has refused it. */
  static Refusal limited(Refused refused) {
    boolean rate = refused.reason() == Reason.RATE;
    boolean shared = refused.reason() == Reason.IN_FLIGHT;
    return new Refusal(
            shared ? RefusalReason.IN_FLIGHT_LIMIT : RefusalReason.RATE_LIMIT,
            "the node serves no more than "
                + refused.value()
                + (rate ? " such calls a second (" : " such calls at a time (")
                + refused.limit()
                + ")",
            Math.max(1, refused.retryAfter().toMillis()),
            false)
        .by(new LimitReached(refused.limit(), refused.value(), rate));
  }

  static Refusal surplus(int limit, long retryAfterMillis) {
    return overloaded(
        "the queue is longer than the instance can work off in time", limit, retryAfterMillis);
  }

  static Refusal late(int limit, long retryAfterMillis) {
    return overloaded(
        "it waited until too little time was left to answer it; it was not run",
        limit,
        retryAfterMillis);
  }

  private static Refusal overloaded(String why, int limit, long retryAfterMillis) {
    return new Refusal(RefusalReason.OVERLOADED, why, retryAfterMillis, false)
        .by(Instance.OVERLOAD, limit);
  }

  static Refusal tooManyStreams(String service, int instance, int most) {
    return Refusal.of(
            RefusalReason.TOO_MANY_STREAMS,
            "instance "
                + instance
                + " of "
                + service
                + " has "
                + most
                + " streams open (throttle.instance-streams)")
        .by(STREAMS, most);
  }

  static Refusal tooLarge(int bytes, int max) {
    return Refusal.of(
            RefusalReason.TOO_LARGE,
            "the request has " + bytes + " bytes, the service takes " + max + " (max-payload)")
        .by("max-payload", max);
  }

  /** The node does not hold a key: another one does, or will in a moment. */
  static Refusal elsewhere(String service, String key) {
    return Refusal.of(
        RefusalReason.DRAINING, "the node does not have " + service + " " + key + " at present");
  }

  static Refusal keyBusy(String service, String key, int most) {
    return Refusal.of(
            RefusalReason.QUEUE_FULL,
            most + " calls wait for " + service + " " + key + " already (keyed.calls-per-key)")
        .by(CALLS_PER_KEY, most);
  }

  /** A key's actor has failed a moment ago because of its store, and is not tried again yet. */
  static Refusal stateAway(String service, String key, Throwable cause) {
    return Refusal.of(
        RefusalReason.STATE_UNAVAILABLE,
        "the state of " + service + " " + key + " cannot be had at present: " + withRoot(cause));
  }

  /** A key's actor has failed while it had the call. */
  static Refusal keyFailed(String key, Throwable cause) {
    return ofState(cause)
        ? Refusal.of(
            RefusalReason.STATE_FAILED,
            "the state of " + key + " could not be read or stored: " + withRoot(cause))
        : failed(cause);
  }

  static Refusal stopped() {
    return Refusal.of(RefusalReason.STOPPED, "the actor stopped before it answered the call");
  }

  /**
   * Whether an actor has failed because of its store. Told by the name, as nodes without persistent
   * actors do not have the class.
   */
  static boolean ofState(Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++) {
      if (cause.getClass().getName().startsWith("org.apache.pekko.persistence.")) {
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  static Refusal failed(Throwable cause) {
    return new Refusal(RefusalReason.FAILED, describe(cause), 0, nested(cause));
  }

  /** Whether it stems from a call that the service had made. */
  private static boolean nested(Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++) {
      if (cause instanceof MeshFailure) {
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  /**
   * Adds what the store has said, which Pekko leaves out of the message of a failed write. Only its
   * first line: the others may quote stored values.
   */
  private static String withRoot(Throwable failure) {
    Throwable root = failure;
    for (int depth = 0; depth < MOST_CAUSES; depth++) {
      Throwable next = root.getCause();
      root = next == null ? root : next;
    }
    String described = describe(failure);
    String said = Objects.requireNonNullElse(root.getMessage(), "").lines().findFirst().orElse("");
    return described.contains(said) ? described : described + ", due to: " + said;
  }

  /** The exception's class and message. */
  static String describe(Throwable cause) {
    String message = cause.getMessage();
    String type = cause.getClass().getName();
    return message == null || message.isEmpty() ? type : type + ": " + message;
  }
}
