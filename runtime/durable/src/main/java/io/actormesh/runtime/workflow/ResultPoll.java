package io.actormesh.runtime.workflow;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.Bookkeeping;
import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.GetStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Queries a workflow instance until it has finished or failed. A call that stayed open instead
 * would delay drains, and would count as the service's latency. The result completes in the
 * callback of a query, so the application's code never runs on the timer's thread.
 *
 * <p>A wait counts as one call: after the first reply, the queries are {@link Bookkeeping}. It ends
 * with the request to which its client is bound.
 */
public final class ResultPoll {

  private static final long FIRST_DELAY_NANOS = 4_000_000;
  private static final long MAX_DELAY_NANOS = 500_000_000;
  private static final Duration MAX_TIMEOUT = Duration.ofDays(36_500);

  /** The statuses of the failures that an outage, a move or an overload causes. */
  private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

  private final ServiceClient<Command> bound;
  private volatile ServiceClient<Command> client;
  private final String id;
  private final Duration timeout;
  private final Timers timers = Timers.system();
  private final long endNanos;
  private final CompletableFuture<InstanceStatus> result = new CompletableFuture<>();

  private ResultPoll(ServiceClient<Command> client, String id, Duration timeout) {
    this.bound = client;
    this.client = client;
    this.id = id;
    this.timeout = timeout;
    this.endNanos =
        timers.nowNanos() + (timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT).toNanos();
  }

  /** Returns the final status. Canceling the future ends the queries. */
  public static CompletableFuture<InstanceStatus> start(
      ServiceClient<Command> client, String id, Duration timeout) {
    ResultPoll poll = new ResultPoll(client, id, timeout);
    poll.query(FIRST_DELAY_NANOS);
    return poll.result;
  }

  /** Returns a stream whose only element is the final status. Canceling it ends the queries. */
  public static Source<InstanceStatus, NotUsed> stream(ServiceClient<Command> client, String id) {
    return Source.lazySource(
            () -> {
              var result = start(forPolls(client), id, MAX_TIMEOUT);
              return Source.completionStage(result)
                  .watchTermination(
                      (none, ended) -> ended.whenComplete((done, failure) -> result.cancel(false)));
            })
        .mapMaterializedValue(ended -> NotUsed.getInstance());
  }

  /** Returns a client whose queries neither count as calls nor precede the calls in a queue. */
  private static ServiceClient<Command> forPolls(ServiceClient<Command> client) {
    return Bookkeeping.of(client).withPriority(Priority.NORMAL);
  }

  private void query(long delayNanos) {
    if (result.isDone()) {
      return;
    }
    // A query may outlast a short timeout by a second, so that a finished instance is always found.
    long leftNanos = Math.max(endNanos - timers.nowNanos(), 2 * MAX_DELAY_NANOS);
    ServiceClient<Command> bounded =
        client.withDeadline(Duration.ofNanos(Math.min(leftNanos, 20 * MAX_DELAY_NANOS)));
    MeshFuture<Optional<InstanceStatus>> reply = bounded.ask(GetStatus::new, id);
    var unused =
        reply.whenComplete(
            (status, failure) -> {
              if (failure != null) {
                onFailure(reply, StageFailures.unwrap(failure), delayNanos);
              } else if (status.isEmpty()) {
                result.completeExceptionally(
                    new NoSuchElementException(
                        "No instance of "
                            + client.contract().name()
                            + " has this ID. It has not been started, or has expired"));
              } else if (status.get().hasResult()) {
                result.complete(status.get());
              } else {
                client = forPolls(client);
                repeat(reply, delayNanos, null);
              }
            });
  }

  private void onFailure(MeshFuture<?> reply, Throwable failure, long delayNanos) {
    if (failure instanceof MeshFailure mesh && TEMPORARY.contains(mesh.code().httpStatus())) {
      repeat(reply, delayNanos, failure);
    } else {
      result.completeExceptionally(failure);
    }
  }

  private void repeat(MeshFuture<?> reply, long delayNanos, @Nullable Throwable cause) {
    long leftNanos = endNanos - timers.nowNanos();
    if (leftNanos <= 0) {
      String message =
          "The instance of " + client.contract().name() + " has not finished within " + timeout;
      result.completeExceptionally(new TimeoutException(message).initCause(cause));
      return;
    }
    timers.schedule(
        Duration.ofNanos(Math.min(delayNanos, leftNanos)),
        () -> {
          try {
            MeshFailure end = Bookkeeping.endOfWait(bound, "result");
            if (end == null) {
              query(Math.min(delayNanos * 3 / 2, MAX_DELAY_NANOS));
            } else {
              var unused =
                  reply.handleAsync(
                      (status, failure) -> result.completeExceptionally(end),
                      reply.defaultExecutor());
            }
          } catch (RuntimeException e) {
            result.completeExceptionally(e);
          }
        });
  }
}
