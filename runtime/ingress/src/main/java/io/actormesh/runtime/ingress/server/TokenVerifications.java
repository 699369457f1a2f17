package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.time.Threads;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Verifies the tokens that are not cached. Anyone can send such a token, so they are verified off
 * the event loops, on half of the cores, and in turns for each client address and connection. A
 * waiting request exchanges its permit for one of a separate limit, so that it displaces no request
 * with a cached token. Thread-safe.
 */
final class TokenVerifications {

  private static final int MIN_WAITING = 1024;

  private final FairTaskQueue queue = new FairTaskQueue();
  private final SharedLimit waiting;
  private final Executor threads;

  /** Creates the queue for an ingress with the given limit of requests in flight. */
  TokenVerifications(long maxInFlight) {
    this.waiting = new SharedLimit("tokens", Math.max(MIN_WAITING, maxInFlight), true, any -> {});
    int count = Math.max(1, ResourceLimits.usableCores() / 2);
    // Idle threads end soon, so the pool needs no shutdown.
    var pool =
        new ThreadPoolExecutor(
            count,
            count,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Threads.daemonFactory("actormesh-token-verifier"));
    pool.allowCoreThreadTimeOut(true);
    this.threads = pool;
  }

  /** The executor of one request, whose steps run one after another. */
  final class Ticket implements Executor {
    private final RequestExchange exchange;
    private final RequestCompletion completion;
    private boolean queued;
    private boolean hadPermit;

    Ticket(RequestExchange exchange, RequestCompletion completion) {
      this.exchange = exchange;
      this.completion = completion;
    }

    /**
     * Queues a task.
     *
     * @throws InvalidRequestException if this is the request's first task, and its client has used
     *     up its share of the queue
     */
    @Override
    public void execute(Runnable task) {
      Integer client = exchange.flow();
      // Each connection has one buffer account.
      Object connection = exchange.client().buffers();
      if (!queued) {
        Share slot =
            waiting.tryAcquire(Claimant.of(client, connection, null), 1, exchange.startedNanos);
        if (slot == null) {
          throw new InvalidRequestException(
              ProblemDetails.of(
                  FailureCode.INGRESS_LIMIT,
                  "The limit of "
                      + waiting.limit()
                      + " requests that wait for the verification of a token has been reached."));
        }
        queued = true;
        hadPermit = exchange.permit != null;
        completion.release(exchange);
        exchange.permit = slot;
      }
      queue.add(client, connection, task);
      threads.execute(() -> queue.remove().run());
    }

    /**
     * Restores the permit of a request that has been authorized.
     *
     * @throws InvalidRequestException if the limit of requests in flight has been reached
     */
    void leave() {
      if (queued) {
        completion.release(exchange);
        if (hadPermit) {
          completion.acquire(exchange);
        }
      }
    }
  }
}
