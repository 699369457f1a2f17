package io.actormesh.runtime.external.call;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.external.http.Upstream;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.OutboundCall;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The link to one address of an external service. It sends gRPC calls over HTTP/2, WebSocket
 * handshakes over HTTP/1.1, and other requests over the version that the server negotiates.
 * Thread-safe.
 */
public final class ExternalLink implements Link {

  private final Upstream http;
  private final Upstream grpc;
  private final Upstream webSockets;
  private final LinkLoops loops;
  private final Ticker ticker;
  private final Executor callbacks;
  private final BooleanSupplier reachable;
  private final AtomicLong lastResponseNanos;

  /**
   * Creates a link.
   *
   * @param callbacks the executor for application code that recreates a request
   * @param reachable returns false if the latest connection attempt has failed
   */
  public ExternalLink(
      Upstream http,
      Upstream grpc,
      Upstream webSockets,
      LinkLoops loops,
      Ticker ticker,
      Executor callbacks,
      BooleanSupplier reachable) {
    this.reachable = reachable;
    this.http = http;
    this.grpc = grpc;
    this.webSockets = webSockets;
    this.loops = loops;
    this.ticker = ticker;
    this.callbacks = callbacks;
    this.lastResponseNanos = new AtomicLong(ticker.nowNanos());
  }

  @Override
  public void send(OutboundCall outbound) {
    CallAttempt<?> attempt = (CallAttempt<?>) outbound;
    ExternalExchange exchange = ExternalProtocol.exchangeOf(attempt.call());
    exchange.discardErrorResponse();
    ExternalRequest request = exchange.request();
    Supplier<UpstreamRequest> recreate = request.recreate();
    boolean first = attempt.call().history.attempts() == 1 && !exchange.isMirrored();
    ExternalAttempt external = new ExternalAttempt(attempt, exchange, ticker, lastResponseNanos);
    attempt.canceler = external::cancel;
    Upstream upstream = request.isGrpc() ? grpc : request.http().isUpgrade() ? webSockets : http;
    if (first || recreate == null) {
      external.send(request.http(), upstream, loops);
      return;
    }
    try {
      callbacks.execute(() -> external.recreateAndSend(recreate, upstream, loops));
    } catch (RejectedExecutionException stopped) {
      external.failAsStopped();
    }
  }

  @Override
  public void recall(OutboundCall outbound) {
    Runnable canceler = ((CallAttempt<?>) outbound).canceler;
    if (canceler != null) {
      canceler.run();
    }
  }

  boolean isReachable() {
    return reachable.getAsBoolean();
  }

  /** Returns {@code UP}, because connections are opened on demand. */
  @Override
  public LinkState state() {
    return LinkState.UP;
  }
}
