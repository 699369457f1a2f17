package io.actormesh.throttle.simulation;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.queue.AdmissionQueue;
import io.actormesh.throttle.queue.QueuedWork;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;

/**
 * A server with the {@link AdmissionQueue} of a service instance in front of it. Unlike a bare
 * limit, the queue also sheds requests that it admitted before it detected the overload. A rejected
 * request completes immediately, with {@link Request#rejected} set.
 */
final class InstanceServer implements Server {

  /** The default of {@code throttle.instance-in-flight} with 512 MiB of heap. */
  static final int DEFAULT_MAX_RUNNING = 8192;

  /** The length at which an instance treats its queue as saturated. */
  private static final int MAX_QUEUED = 1024;

  private final class Call extends QueuedWork {
    final Request request;

    Call(Request request) {
      this.request = request;
    }

    @Override
    protected int priorityClass() {
      return 2;
    }

    @Override
    protected long arrivedNanos() {
      return request.arrived;
    }

    @Override
    public long timeLeftNanos(long nowNanos) {
      return request.timeLeftNanos(nowNanos);
    }

    @Override
    protected boolean isRetry() {
      return request.attempt > 1;
    }

    @Override
    protected boolean ended() {
      return timeLeftNanos(now) < 0;
    }
  }

  private final AdmissionQueue<Call> queue = new AdmissionQueue<>("overload");
  private final IdentityHashMap<Request, Call> running = new IdentityHashMap<>();
  private final ArrayDeque<Request> rejected = new ArrayDeque<>();
  private final int maxRunning;
  private final Server service;
  private int queued;
  private long now;

  InstanceServer(int maxRunning, Server service) {
    this.maxRunning = maxRunning;
    this.service = service;
  }

  @Override
  public void accept(Request request, long nowNanos) {
    now = nowNanos;
    Call call = new Call(request);
    if (!queue.tryAdmit(call, now).admitted()) {
      reject(call);
    } else if (queued == MAX_QUEUED) {
      queue.markSaturated(call);
      queue.release(call, Outcome.UNUSED, now);
      reject(call);
    } else {
      queued++;
      queue.add(call);
      startCalls();
    }
  }

  @Override
  public long nextCompletionTime() {
    return rejected.isEmpty() ? service.nextCompletionTime() : now;
  }

  @Override
  public Request completeNext() {
    if (!rejected.isEmpty()) {
      return rejected.remove();
    }
    Request request = service.completeNext();
    now = request.completionTime;
    Call call = requireNonNull(running.remove(request));
    queue.release(call, call.ended() ? Outcome.DROPPED : Outcome.SUCCESS, now);
    startCalls();
    return request;
  }

  private void startCalls() {
    while (queued > 0 && running.size() < maxRunning) {
      queued--;
      Call surplus = queue.takeSurplus();
      Call call = surplus != null ? surplus : requireNonNull(queue.take(false, now));
      if (surplus != null || call.ended()) {
        queue.release(call, call.ended() ? Outcome.DROPPED : Outcome.IGNORED, now);
        reject(call);
      } else {
        running.put(call.request, call);
        service.accept(call.request, now);
      }
    }
  }

  private void reject(Call call) {
    call.request.rejected = true;
    rejected.add(call.request);
  }
}
