package io.actormesh.runtime.ingress.proxy;

import static io.actormesh.runtime.ingress.proxy.ProxyRoute.MAX_DEADLINE;

import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.external.call.ExternalRequest;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/**
 * Sends one request to an external service through the call path. The state is confined to the
 * client's event loop.
 */
final class ProxyCall implements ProxyRequestBody.Listener {

  /**
   * How long a request waits for the rest of its body. Clients often write the headers and a short
   * body separately, and a complete request is cheaper than a stream and has an ordinary deadline.
   */
  private static final long PREFETCH_MILLIS = 10;

  private final ProxyRoute route;
  private final AttachedRequest request;
  private final String operation;
  private final String target;
  private final EventExecutor loop;
  private final ProxyReply reply;
  private @Nullable ProxyRequestBody body;
  private @Nullable ScheduledFuture<?> prefetchTimer;
  private boolean sent;
  private long bodyBytes;

  ProxyCall(ProxyRoute route, AttachedRequest request, String operation, String target) {
    this.route = route;
    this.request = request;
    this.operation = operation;
    this.target = target;
    this.loop = (EventExecutor) request.client().loop();
    this.reply = new ProxyReply(route, request, operation, loop);
  }

  CompletionStage<HttpResponse> start() {
    RequestClient client = request.client();
    client.disableTimeout();
    client.abortOnHalfClose();
    Publisher<ByteString> source = client.body();
    if (request.exchange.head.webSocket()) {
      startWebSocket();
    } else if (source == null && client.trailers().isEmpty()) {
      send(strictBody(), null);
    } else {
      ProxyRequestBody streamed =
          new ProxyRequestBody(loop, this, () -> route.requestHeaders.trailers(client.trailers()));
      body = streamed;
      reply.setRequestBody(streamed);
      request.exchange.bodyConsumed = true;
      if (source == null) {
        streamed.onNext(strictBody());
        streamed.onComplete();
      } else {
        prefetchTimer = loop.schedule(this::endPrefetch, PREFETCH_MILLIS, TimeUnit.MILLISECONDS);
        source.subscribe(streamed);
      }
    }
    client.whenClosed(reply::onClientGone);
    return reply.response();
  }

  /** Sends the handshake. Its body receives the client's bytes once the service has accepted it. */
  private void startWebSocket() {
    ProxyRequestBody frames = new ProxyRequestBody(loop, this, () -> EmptyHttpHeaders.INSTANCE);
    body = frames;
    reply.setRequestBody(frames);
    send(frames.endPrefetch(), frames);
  }

  private ByteString strictBody() {
    return ((HttpEntity.Strict) request.http().entity()).getData();
  }

  @Override
  public void onRequestChunk(int bytes) {
    bodyBytes += bytes;
    if (bodyBytes > route.settings.maxBody() && !request.exchange.head.webSocket()) {
      reply.abort(StreamEnd.INVALID, ProxyProblems.tooLarge(route.settings.maxBody()));
    } else if (sent) {
      reply.onRequestChunk(bytes);
    } else if (body != null && body.isFull()) {
      endPrefetch();
    }
  }

  @Override
  public void onRequestEnd() {
    if (!sent) {
      endPrefetch();
    } else if (request.timeout() == null) {
      reply.startDeadline(route.responseTimeout(operation));
    }
  }

  @Override
  public void onRequestFailure(Throwable cause) {
    if (cause instanceof ClosedChannelException) {
      reply.onClientGone();
    } else {
      String detail = "The request body is malformed: " + cause.getMessage();
      reply.abort(StreamEnd.INVALID, ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
    }
  }

  private void endPrefetch() {
    if (prefetchTimer != null) {
      prefetchTimer.cancel(false);
    }
    if (body != null && !sent && !reply.isEnded()) {
      ByteString received = body.endPrefetch();
      send(received, body.isEnded() && body.trailers().isEmpty() ? null : body);
    }
  }

  /**
   * Starts the call.
   *
   * @param received the part of the body that has arrived
   * @param stream the whole body, or null if it is complete
   */
  private void send(ByteString received, @Nullable ProxyRequestBody stream) {
    sent = true;
    try {
      request.reserveBodyMemory(received.size());
      request.onBodyRead(received.size());
      boolean webSocket = request.exchange.head.webSocket();
      boolean uploading = stream != null && !stream.isEnded() && !webSocket;
      CallOptions options = options(uploading);
      HttpHeaders headers = route.requestHeaders.headers(request, options.identity());
      if (webSocket) {
        headers.set(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET);
        reply.openStream(true);
      } else if (stream != null && uploading) {
        request
            .http()
            .entity()
            .getContentLengthOption()
            .ifPresent(length -> headers.set(HttpHeaderNames.CONTENT_LENGTH, length));
        // Only a gRPC call that stays open between messages is known to be a stream.
        reply.openStream(route.settings.grpc() && !stream.firstMessage().isPartial());
        request.releasePermit();
      } else if (headers.containsValue(HttpHeaderNames.ACCEPT, "text/event-stream", true)) {
        request.checkStreamLimit();
      }
      String method = request.http().method().value();
      UpstreamRequest http =
          new UpstreamRequest(
              method,
              target,
              headers,
              received,
              stream,
              UpstreamRequest.isIdempotent(method),
              UpstreamRequest.STREAM_RESPONSE);
      reply.await(
          route.calls.send(
              new ExternalRequest(operation, http, true, forwardsTimeout(), null, null), options),
          http);
    } catch (RuntimeException rejected) {
      reply.fail(rejected);
    }
  }

  /**
   * Returns the options of the call. While a body is being uploaded, only the client's own deadline
   * applies. The route's timeout then starts at the end of the body.
   */
  private CallOptions options(boolean uploading) {
    CallOptions options = request.callOptions();
    Duration timeout = request.timeout();
    if (timeout == null) {
      return options.withDeadline(uploading ? MAX_DEADLINE : route.responseTimeout(operation));
    }
    Duration left = timeout.minusNanos(route.ticker.nowNanos() - request.startedNanos());
    return options.withDeadline(left.compareTo(MAX_DEADLINE) < 0 ? left : MAX_DEADLINE);
  }

  private boolean forwardsTimeout() {
    Duration timeout = request.timeout();
    return route.settings.grpc() && timeout != null && timeout.compareTo(MAX_DEADLINE) < 0;
  }
}
