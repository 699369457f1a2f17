package io.actormesh.runtime.keyed;

import io.actormesh.runtime.host.actor.RestartBackoff;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.HostedStream;
import io.actormesh.runtime.host.instance.RunningCalls;
import io.actormesh.runtime.link.Refusal;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The state that {@link KeyedActors} keeps for the actor of one key. It is accessed only by the
 * thread of {@code KeyedActors}.
 */
final class KeyActor<C> {

  /**
   * The time after a one-way message during which the actor is not stopped. The behavior may have
   * stashed the message, which the host cannot detect, and stopping the actor would then lose the
   * message.
   */
  private static final long ONE_WAY_GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  final String key;
  final int partition;

  /** The calls of all keys, in a table that all entities of the service share. */
  private final CallsByKey<KeyActor<C>, Delivery<C>> calls;

  /** The open reply streams of this entity. */
  private final List<HostedStream> streams = new ArrayList<>(0);

  /** The current actor, or null if no actor is running for the key. */
  @Nullable ActorRef<Delivery<C>> actor;

  /** The interceptor of the current or most recent actor. */
  @Nullable KeyInterceptor<C> interceptor;

  boolean stopping;
  long spawnedNanos;
  long lastUsedNanos;
  private long lastOneWayNanos;

  /**
   * The restart backoff from recent failures of the key's actors, or {@link RestartBackoff#NONE} if
   * there were none.
   */
  RestartBackoff backoff = RestartBackoff.NONE;

  long notBeforeNanos;

  /**
   * The rejection for calls that arrive before {@link #notBeforeNanos}, or null if such calls wait
   * instead.
   */
  @Nullable Refusal rejection;

  KeyActor(String key, int partition, CallsByKey<KeyActor<C>, Delivery<C>> calls, long nowNanos) {
    this.calls = calls;
    this.key = key;
    this.partition = partition;
    this.lastUsedNanos = nowNanos;
    this.notBeforeNanos = nowNanos;
    this.lastOneWayNanos = nowNanos - ONE_WAY_GRACE_NANOS;
  }

  /** Returns whether the current actor is persistent and has recovered. */
  boolean isDurable() {
    return interceptor != null && interceptor.isDurable();
  }

  /** Returns whether the last actor has failed and the next one may not start yet. */
  boolean isBackingOff(long nowNanos) {
    return actor == null && nowNanos - notBeforeNanos < 0;
  }

  /** Returns whether this entity has at least {@code maxCalls} unfinished calls. */
  boolean isFull(int maxCalls) {
    return calls.hasAtLeast(this, maxCalls);
  }

  /**
   * Returns whether a request is likely to start in time. A one-way message has no caller who would
   * notice its loss, and the messages of an actor reference already wait on their own node.
   */
  boolean isInTimeFor(HostedCall<C> call, long nowNanos) {
    Deque<Delivery<C>> pending = calls.fromOldestUnfinished(this);
    return !call.oneWay()
        && !call.ordered()
        && (pending == null
            || pending.isEmpty()
            || nowNanos - pending.getFirst().startedNanos < call.timeLeftNanos(nowNanos) / 2);
  }

  /** Charges a new call to this key. Returns null on success, or the rejection. */
  @Nullable Refusal tryCharge(RunningCalls<C> running, HostedCall<C> call, long nowNanos) {
    Deque<Delivery<C>> pending = calls.fromOldestUnfinished(this);
    return pending == null || pending.isEmpty()
        ? running.tryChargeKey(call, key, 0, 0, nowNanos)
        : running.tryChargeKey(
            call, key, pending.size(), nowNanos - pending.getFirst().startedNanos, nowNanos);
  }

  void add(Delivery<C> delivery, long nowNanos) {
    calls.add(this, delivery);
    lastUsedNanos = nowNanos;
    if (delivery.call().oneWay()) {
      lastOneWayNanos = nowNanos;
    }
  }

  /**
   * Returns whether a call has finished. If so, starts tracking its reply stream, if it has one.
   */
  boolean checkFinished(Delivery<C> delivery) {
    boolean callFinished = delivery.isFinished();
    if (callFinished) {
      trackReplyStream(delivery);
    }
    return callFinished;
  }

  /**
   * Returns whether this entity has an unfinished call. Finished calls are removed as a side
   * effect.
   */
  boolean isBusy() {
    return calls.hasAtLeast(this, 1);
  }

  private void trackReplyStream(Delivery<C> delivery) {
    HostedStream replyStream = delivery.replyStream();
    if (replyStream != null && !replyStream.terminated()) {
      streams.add(replyStream);
    }
  }

  /** Returns whether the actor can be stopped without losing a call or a one-way message. */
  boolean canStop(long nowNanos) {
    return !isBusy() && nowNanos - lastOneWayNanos >= ONE_WAY_GRACE_NANOS;
  }

  /** Returns whether this entity has neither unfinished calls nor open reply streams. */
  boolean isIdle(long nowNanos) {
    boolean finished = canStop(nowNanos);
    streams.removeIf(HostedStream::terminated);
    return finished && streams.isEmpty();
  }

  /**
   * Removes the answered calls, and returns whether this entity is idle. A caller's next call can
   * arrive while the previous reply is still being sent, so {@link #isIdle} alone would depend on
   * timing.
   */
  boolean isIdleAfterReplies(long nowNanos) {
    for (Iterator<Delivery<C>> each = calls().iterator(); each.hasNext(); ) {
      if (each.next().isAnswered()) {
        each.remove();
      }
    }
    return isIdle(nowNanos);
  }

  /** Removes and returns the reply streams of this entity. */
  List<HostedStream> removeStreams() {
    calls.sweep(this);
    List<HostedStream> removed = List.copyOf(streams);
    streams.clear();
    return removed;
  }

  /** Returns the calls of this entity, oldest first. */
  Iterable<Delivery<C>> calls() {
    return calls.get(this);
  }

  /** Removes and returns the calls of this entity, oldest first. */
  Iterable<Delivery<C>> removeCalls() {
    return calls.removeAll(this);
  }
}
