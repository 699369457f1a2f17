package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.http.LoopTasks;
import io.actormesh.runtime.ingress.problem.GrpcResponses;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.ConditionalResponses;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.Ranges;
import io.actormesh.runtime.ingress.stream.OpenEndedBody;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Responds to a proxied request exactly once, and releases its resources when it ends. The state is
 * confined to the client's event loop.
 */
final class ProxyReply implements ResponseRelay.Listener {

  private final ProxyRoute route;
  private final AttachedRequest request;
  private final String operation;
  private final EventExecutor loop;
  private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
  private @Nullable ProxyRequestBody requestBody;
  private @Nullable CompletableFuture<UpstreamResponse> call;
  private @Nullable OpenStream stream;
  private @Nullable StreamTimeouts timeouts;
  private @Nullable ResponseRelay relay;
  private @Nullable OpenEndedBody openEnded;
  private boolean ended;

  ProxyReply(ProxyRoute route, AttachedRequest request, String operation, EventExecutor loop) {
    this.route = route;
    this.request = request;
    this.operation = operation;
    this.loop = loop;
  }

  CompletionStage<HttpResponse> response() {
    return response;
  }

  boolean isEnded() {
    return ended;
  }

  void setRequestBody(ProxyRequestBody body) {
    requestBody = body;
  }

  /**
   * Counts the request as an open stream, unless it already is one.
   *
   * @param mayReject whether the limit of open streams can reject the request
   */
  void openStream(boolean mayReject) {
    if (stream != null) {
      return;
    }
    stream = request.openFiniteStream(mayReject);
    stream.setAbortHandler(reason -> loop.execute(() -> abort(reason.end(), reason.problem())));
    timeouts = new StreamTimeouts(route, operation, loop, stream, requestBody, this::abort);
  }

  /** Limits the time until the response headers arrive. */
  void startDeadline(Duration deadline) {
    if (timeouts != null && !ended) {
      timeouts.addDeadline(deadline, deadline, () -> relay == null);
    }
  }

  void await(CompletableFuture<UpstreamResponse> pending, UpstreamRequest sent) {
    call = pending;
    var unused =
        pending.whenComplete(
            (result, failure) -> LoopTasks.run(loop, () -> onResult(sent, result, failure)));
  }

  private void onResult(
      UpstreamRequest sent, @Nullable UpstreamResponse result, Throwable failure) {
    if (result == null) {
      fail(failure);
      return;
    }
    PublicUrls.rewrite(result, sent);
    ResponseStream body = result.stream();
    long expectedBytes = ProxyResponses.expectedBytes(result, request);
    if (body != null) {
      startStreaming(result, body, expectedBytes);
    } else if (expectedBytes >= 0 && expectedBytes != result.body().size()) {
      onLengthMismatch();
    } else if (!ended) {
      HttpResponse converted = select(route.responses.complete(result, request));
      recordGrpcStatus(result.trailers());
      int bytes =
          converted.status().intValue() == result.status()
              ? result.body().size()
              : (int) converted.entity().getContentLengthOption().orElse(0);
      if (stream == null) {
        request.exchange.recordBytes(bytes);
      } else {
        stream.recordBytesSent(bytes);
      }
      HttpResponse recorded = request.respond(converted);
      end(StreamEnd.COMPLETED);
      // Writing the responses of one event loop iteration back to back keeps the CPU caches warm
      // and wakes the clients less often.
      LoopTasks.submit(loop, () -> response.complete(recorded));
    }
  }

  private void startStreaming(UpstreamResponse result, ResponseStream body, long expectedBytes) {
    if (!ended) {
      openStream(false);
    }
    if (ended || stream == null || timeouts == null) {
      body.cancel();
      return;
    }
    if (requestBody != null) {
      requestBody.stopReplay();
    }
    Duration timeout = request.timeout();
    if (timeout != null && route.settings.grpc()) {
      Duration left = timeout.minusNanos(route.ticker.nowNanos() - request.startedNanos());
      timeouts.addDeadline(left, timeout, () -> true);
    }
    relay = new ResponseRelay(loop, body, expectedBytes, this);
    timeouts.onResponse(relay);
    if (ProxyResponses.isEndless(result)) {
      stream.markEndless();
    }
    if (ProxyResponses.isUpgrade(result)) {
      openEnded = OpenEndedBody.webSocket();
    } else if (expectedBytes < 0) {
      HttpHeaders headers = result.headers();
      openEnded = OpenEndedBody.of(headers.get("content-type", ""), headers::contains);
    }
    if (openEnded != null) {
      stream.watchCredentials();
    }
    HttpResponse whole =
        ProxyResponses.isUpgrade(result) && requestBody != null
            ? route.responses.upgraded(result, relay, requestBody)
            : route.responses.streamed(result, relay);
    HttpResponse selected = select(whole);
    selected.getAttribute(Ranges.SELECTED).ifPresent(relay::sendOnly);
    HttpResponse recorded = request.respond(selected);
    if (ConditionalResponses.dropsBody(whole, selected)) {
      end(StreamEnd.COMPLETED);
      body.cancel();
    }
    response.complete(recorded);
  }

  /** Evaluates the preconditions and the range, which the service may have ignored. */
  private HttpResponse select(HttpResponse upstream) {
    HttpRequest http = request.http();
    // The service has received If-Match, and may have compared it with a tag that it does not send.
    boolean versionChecked =
        http.getHeader("If-Match").isPresent()
            && upstream.getHeader("ETag").filter(tag -> !tag.value().startsWith("W/")).isEmpty();
    // Without a validator, the service may generate different bytes for each request.
    boolean ranges =
        http.getHeader("Range").isPresent()
            && (upstream.getHeader("ETag").isPresent()
                || upstream.getHeader("Last-Modified").isPresent());
    return ConditionalResponses.apply(
        request.exchange, upstream, new ConditionalResponses.Options(versionChecked, ranges, 0));
  }

  void onRequestChunk(int bytes) {
    if (stream != null && timeouts != null) {
      stream.recordElementReceived(bytes);
      timeouts.onRequestChunk();
    }
  }

  @Override
  public void onResponseChunk(ByteString chunk) {
    int bytes = chunk.size();
    if (openEnded != null) {
      openEnded.onChunk(chunk);
    }
    if (stream != null && timeouts != null) {
      stream.recordBytesSent(bytes);
      stream.recordElementsSent(1);
      timeouts.onResponseChunk(bytes);
    }
  }

  @Override
  public void onResponseEnd(HttpHeaders trailers) {
    if (!ended && relay != null) {
      recordGrpcStatus(trailers);
      end(StreamEnd.COMPLETED);
      relay.end(route.responses.trailers(trailers));
    }
  }

  @Override
  public void onResponseFailure(Throwable cause) {
    abort(
        StreamEnd.FAILED,
        ProblemDetails.of(FailureCode.ENDPOINT_LOST, "The service's response ended prematurely."));
  }

  @Override
  public void onLengthMismatch() {
    String detail = "The service's response body does not match its Content-Length.";
    abort(StreamEnd.FAILED, ProblemDetails.of(FailureCode.ENDPOINT_LOST, detail));
  }

  @Override
  public void onClientGone() {
    if (!ended) {
      abort(
          StreamEnd.CANCELLED,
          ProblemDetails.of(FailureCode.CANCELLED, "The client canceled the request."));
    }
  }

  /** Ends the request with a problem, which never claims that a sent request has not started. */
  void abort(StreamEnd outcome, ProblemDetails problem) {
    if (ended) {
      return;
    }
    Throwable failure = new InvalidRequestException(call == null ? problem : problem.afterCall());
    if (relay == null) {
      fail(failure, outcome);
      return;
    }
    // A client that stops reading a stream is not an error, and needs no status.
    ProblemDetails reported = outcome == StreamEnd.CANCELLED ? null : request.failStream(failure);
    end(outcome);
    ByteString last =
        reported != null && openEnded != null && outcome.isUnauthorized()
            ? openEnded.lastChunk(
                reported, request.exchange.head.requestId(), route.ingress.stream().retry())
            : null;
    if (last != null) {
      relay.endWith(last);
      return;
    }
    relay.end(
        reported != null && route.settings.grpc() && outcome != StreamEnd.STALLED
            ? GrpcResponses.trailers(reported, route.isIdempotent(operation))
            : null);
  }

  /** Responds with the failure of the call, or with a rejection that precedes the call. */
  void fail(Throwable failure) {
    fail(failure, StreamEnd.REFUSED);
  }

  private void fail(Throwable failure, StreamEnd outcome) {
    if (!ended) {
      HttpResponse problem = request.fail(failure);
      end(outcome);
      response.complete(problem);
    }
  }

  private void recordGrpcStatus(HttpHeaders trailers) {
    String status = route.settings.grpc() ? trailers.get(GrpcHeaders.STATUS) : null;
    if (status != null) {
      request.recordGrpcStatus(GrpcStatus.parse(status));
    }
  }

  private void end(StreamEnd outcome) {
    ended = true;
    if (call != null && !call.isDone()) {
      call.cancel(false);
    }
    if (requestBody != null) {
      requestBody.close();
    }
    if (stream != null && timeouts != null) {
      timeouts.cancel();
      stream.end(outcome);
    }
  }
}
