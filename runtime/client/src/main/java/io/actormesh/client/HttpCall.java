package io.actormesh.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.time.ExponentialBackoff;
import io.actormesh.runtime.time.Timers;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * A call with its attempts, its deadline and its retry rules. The lock of this object guards all
 * mutable state, and is never held while the application's code runs.
 */
final class HttpCall {

  /**
   * The parts of a call that do not change. If {@code keepsStatus}, the result is a status reply.
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
  record Request(
      String method,
      String path,
      Map<String, String> headers,
      byte[] body,
      Duration deadline,
      boolean keepsStatus) {}

  /** The temporary failures that concern one ingress, so that another can be tried immediately. */
  private static final Set<FailureCode> LOCAL =
      EnumSet.of(
          FailureCode.NO_ROUTE,
          FailureCode.ENDPOINT_LOST,
          FailureCode.DRAINING,
          FailureCode.NO_MAJORITY,
          FailureCode.INGRESS_LIMIT,
          FailureCode.STREAM_LIMIT,
          FailureCode.KEYS_UNAVAILABLE,
          FailureCode.AUTHENTICATOR_FAILED,
          FailureCode.BODY_TIMEOUT,
          FailureCode.CANCELLED);

  private static final Pattern MAX_DEADLINE =
      Pattern.compile("^Mesh-Deadline .* at most (\\d{1,9})ms");
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(2));
  private static final Duration MAX_SILENCE = Duration.ofSeconds(10);
  private static final int MAX_REPORTED_ATTEMPTS = 10;
  private static final String CHECK_URL =
      "Check the URL's host and port, and that the ingress is running and reachable.";
  private static final String CHECK_PROXY =
      "The proxy refused the CONNECT request. Check that the proxy allows the URL's host and port and can reach them.";
  private static final String CHECK_OUTCOME =
      "Repeat the call only with the same idempotency key, or check first whether it took effect.";

  /**
   * The time that is reserved for a response. The ingress can then report the phase of a timeout.
   */
  private static final long MARGIN_MILLIS = 50;

  private final Transport transport;
  private final Request request;
  private final Replies replies;
  private final boolean repeatable;
  private final long startNanos;
  private final CompletableFuture<Object> result = new CompletableFuture<>();
  private final List<Timers.Timer> timers = new ArrayList<>();
  private final Map<String, Exchange> inFlight = new HashMap<>();

  /** The earliest time of the next attempt at each URL, measured from the start of the call. */
  private final Map<String, Duration> notBefore = new HashMap<>();

  private final List<Attempt> attempts = new ArrayList<>();
  private Started started = Started.NO;

  /** The failure of the latest call of the token supplier, or null if it returned a token. */
  private @Nullable MeshFailure tokenFailure;

  private int failures;
  private boolean tokenRenewed;
  private boolean done;

  /** One attempt. */
  private final class Exchange {
    final String url;
    final Duration start = elapsed();
    final OneShotBody body = new OneShotBody(request.body());
    @Nullable CompletableFuture<?> response;
    String token = "";

    /** Whether the ingress received less than the remaining time as its deadline. */
    boolean capped;

    /** Whether the URL appears to be misconfigured, so that the call must not try it again. */
    boolean unusable;

    Exchange(String url) {
      this.url = url;
    }

    /** Ends the attempt, and returns whether the service may have received the message. */
    Started abort() {
      boolean sent = body.seal();
      CompletableFuture<?> pending = response;
      if (pending != null && !pending.isDone()) {
        Transport.EXECUTOR.execute(() -> pending.cancel(true));
      }
      return sent ? Started.MAYBE : Started.NO;
    }
  }

  HttpCall(Transport transport, Request request, Replies replies) {
    this.transport = transport;
    this.request = request;
    this.replies = replies;
    this.repeatable =
        replies.operation().idempotent()
            || request.headers().containsKey(RequestHeaders.IDEMPOTENCY_KEY);
    this.startNanos = transport.timers.nowNanos();
  }

  synchronized CompletableFuture<Object> start() {
    schedule(request.deadline(), this::onDeadline);
    var unused = result.whenComplete((reply, failure) -> finish(FailureCode.CANCELLED));
    if (transport.admit(this)) {
      begin();
    }
    return result;
  }

  synchronized void begin() {
    if (!done) {
      attempt(transport.urls().get(0));
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(transport.timers.nowNanos() - startNanos);
  }

  private void schedule(Duration delay, Runnable task) {
    timers.add(
        transport.timers.schedule(
            delay,
            () -> {
              synchronized (this) {
                if (!done) {
                  task.run();
                }
              }
            }));
  }

  private void attempt(String url) {
    Exchange exchange = new Exchange(url);
    inFlight.put(url, exchange);
    Transport.EXECUTOR.execute(() -> authorize(exchange));
  }

  private void authorize(Exchange exchange) {
    Supplier<String> tokens =
        request.headers().containsKey(RequestHeaders.AUTHORIZATION) ? null : transport.tokens;
    String token;
    try {
      token = tokens == null ? "" : Objects.toString(tokens.get(), "").strip();
    } catch (Throwable e) {
      onTokenFailure(exchange, e.toString(), e);
      return;
    }
    if (tokens != null && (token.isEmpty() || !RequestHeaders.isPrintable(token))) {
      onTokenFailure(exchange, "Invalid token (expected: one line of ASCII text)", null);
      return;
    }
    try {
      send(exchange, token);
    } catch (RuntimeException e) {
      onResponse(exchange, null, e);
    }
  }

  /** Retries if the supplier threw an exception. No URL has been tried, so none is demoted. */
  private synchronized void onTokenFailure(
      Exchange exchange, String reason, @Nullable Throwable cause) {
    if (!inFlight.remove(exchange.url, exchange)) {
      return;
    }
    MeshFailure failure =
        replies.failure(
            FailureCode.UNAUTHENTICATED,
            Started.NO,
            "The token supplier failed: " + reason,
            "Check the supplier and its token endpoint.",
            cause);
    tokenFailure = failure;
    if (cause == null || !retryAfter(backoff(), transport.urls())) {
      fail(failure, "");
    }
  }

  private synchronized void send(Exchange exchange, String token) {
    if (done) {
      return;
    }
    exchange.token = token;
    tokenFailure = null;
    long remaining = request.deadline().minus(elapsed()).toMillis();
    long millis = Math.max(1, remaining - Math.min(MARGIN_MILLIS, remaining / 10));
    exchange.capped = millis > transport.maxDeadlineMillis;
    // With HTTP/2, JDK 17 fails all calls on a connection that a draining node closes gracefully.
    var http =
        HttpRequest.newBuilder(URI.create(exchange.url + request.path()))
            .version(HttpClient.Version.HTTP_1_1)
            .method(request.method(), exchange.body)
            .header(RequestHeaders.DEADLINE, Math.min(millis, transport.maxDeadlineMillis) + "ms");
    request.headers().forEach(http::header);
    if (!token.isEmpty()) {
      http.header(RequestHeaders.AUTHORIZATION, "Bearer " + token);
    }
    var response =
        transport.http.sendAsync(
            http.build(), head -> replies.subscriber(head, transport.timers, request.deadline()));
    exchange.response = response;
    var unused =
        response.whenCompleteAsync(
            (received, error) -> onResponse(exchange, received, error), Transport.EXECUTOR);
    int urls = transport.urls().size();
    if (urls > 1) {
      Duration share = request.deadline().dividedBy(urls + 1L);
      schedule(share.compareTo(MAX_SILENCE) < 0 ? share : MAX_SILENCE, () -> onSilence(exchange));
    }
  }

  private void onResponse(
      Exchange exchange, @Nullable HttpResponse<Object> response, @Nullable Throwable error) {
    if (response == null) {
      onFailure(exchange, connectionFailure(exchange, StageFailures.unwrap(requireNonNull(error))));
      return;
    }
    if (response.headers().firstValue("connection").orElse("").equalsIgnoreCase("close")) {
      // A draining node announces its stop in this way. A later request could be cut off.
      transport.demote(exchange.url);
    }
    try {
      Object reply = replies.read(response);
      if (reply == null) {
        MeshFailure failure = replies.foreign(exchange.url, response);
        // Other errors may be the service's own in a custom format, which every URL would repeat.
        exchange.unusable =
            response.statusCode() < 400
                || response.statusCode() == 407
                || failure.code() == FailureCode.NOT_FOUND;
        transport.demote(exchange.url);
        onFailure(exchange, failure);
      } else if (finish(FailureCode.CANCELLED)
          && result.complete(request.keepsStatus() ? StatusReply.success(reply) : reply)) {
        // The caller now owns a streamed reply.
        return;
      }
    } catch (MeshFailure failure) {
      onFailure(exchange, failure);
    } catch (RuntimeException | LinkageError e) {
      onFailure(
          exchange,
          replies.failure(
              FailureCode.INTERNAL,
              Started.MAYBE,
              "Failed to read the response: " + e,
              CHECK_OUTCOME,
              e));
    }
    if (response.body() instanceof ReplyStream stream) {
      stream.close();
    }
  }

  private MeshFailure connectionFailure(Exchange exchange, Throwable error) {
    List<Throwable> causes =
        Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(10).toList();
    // Without a body, only the error shows whether the request has been sent.
    boolean unconnected =
        request.body().length == 0 && causes.stream().anyMatch(HttpCall::isConnectError);
    if (exchange.body.seal() && !unconnected) {
      return replies.failure(
          FailureCode.ENDPOINT_LOST,
          Started.MAYBE,
          "The connection to " + exchange.url + " was lost: " + error,
          CHECK_OUTCOME);
    }
    exchange.unusable = causes.stream().anyMatch(CertificateException.class::isInstance);
    // The JDK reports an unknown host as a ConnectException without a message.
    boolean unknownHost = causes.stream().anyMatch(UnresolvedAddressException.class::isInstance);
    String advice = causes.stream().anyMatch(HttpCall::isTunnelError) ? CHECK_PROXY : CHECK_URL;
    return replies.failure(
        FailureCode.NO_ROUTE,
        Started.NO,
        "Failed to connect to " + exchange.url + ": " + (unknownHost ? "unknown host" : error),
        exchange.unusable
            ? "Check that the certificate is valid for this host. For a private certificate authority, pass an httpClient whose SSLContext trusts it."
            : advice,
        error);
  }

  private static boolean isConnectError(Throwable error) {
    return error instanceof ConnectException
        || error instanceof SSLHandshakeException
        || isTunnelError(error);
  }

  private static boolean isTunnelError(Throwable error) {
    // The JDK has no exception type for a proxy that refuses CONNECT.
    return String.valueOf(error.getMessage()).startsWith("Tunnel failed");
  }

  /**
   * Tries another URL if that is safe. An attempt that has been sent continues, because a slow
   * operation cannot be distinguished from an ingress that has stopped.
   */
  private void onSilence(Exchange exchange) {
    if (!exchange.equals(inFlight.get(exchange.url))) {
      return;
    }
    transport.demote(exchange.url);
    if (!exchange.body.seal()) {
      var unused = exchange.abort();
      onFailure(
          exchange,
          replies.failure(
              FailureCode.NO_ROUTE,
              Started.NO,
              "Timed out while connecting to " + exchange.url,
              CHECK_URL));
    } else if (repeatable) {
      var unused = retry();
    }
  }

  private synchronized void onFailure(Exchange exchange, MeshFailure failure) {
    if (!inFlight.remove(exchange.url, exchange)) {
      return;
    }
    record(exchange, failure.code(), failure.started());
    if (failure.started() == Started.NO && correctsRequest(exchange, failure)) {
      attempt(exchange.url);
      return;
    }
    FailureCode code = failure.code();
    boolean local = exchange.unusable || LOCAL.contains(code);
    if (local) {
      transport.demote(exchange.url);
    }
    boolean temporary =
        local
            || code.httpStatus() == 429
            || code.httpStatus() == 503
            || code == FailureCode.IDEMPOTENCY_KEY_IN_USE
            || (code == FailureCode.DEADLINE && exchange.capped);
    if (temporary && (repeatable || failure.started() == Started.NO)) {
      Duration delay =
          exchange.unusable
              ? request.deadline()
              : failure.retryAfter().orElse(Duration.ZERO).plus(backoff());
      if (retryAfter(delay, local ? List.of(exchange.url) : transport.urls())) {
        return;
      }
    }
    fail(failure, exchange.token);
  }

  /** Avoids the URLs for the given time, and returns whether the call continues. */
  private boolean retryAfter(Duration delay, List<String> urls) {
    Duration next = elapsed().plus(delay);
    urls.forEach(url -> notBefore.merge(url, next, (a, b) -> a.compareTo(b) > 0 ? a : b));
    return retry() || !inFlight.isEmpty();
  }

  /** Returns whether the request can succeed with a new token, or with the maximum deadline. */
  private boolean correctsRequest(Exchange exchange, MeshFailure failure) {
    if (failure.code() == FailureCode.EXPIRED_CREDENTIALS
        && !exchange.token.isEmpty()
        && !tokenRenewed) {
      tokenRenewed = true;
      return true;
    }
    Matcher max = MAX_DEADLINE.matcher(failure.detail().message());
    if (failure.code() == FailureCode.BAD_REQUEST
        && max.find()
        && attempts.size() < MAX_REPORTED_ATTEMPTS) {
      transport.maxDeadlineMillis = Long.parseLong(max.group(1));
      return true;
    }
    return false;
  }

  @SuppressForbidden("the jitter must differ between processes, and no test depends on its value")
  private Duration backoff() {
    long max = BACKOFF.after(failures++).toNanos();
    return Duration.ofNanos(ThreadLocalRandom.current().nextLong(max / 2, max));
  }

  /**
   * Starts or schedules an attempt at the idle URL that is available first. Returns false if none
   * is available in time.
   */
  private boolean retry() {
    Function<String, Duration> available = url -> notBefore.getOrDefault(url, Duration.ZERO);
    String url =
        transport.urls().stream()
            .filter(each -> !inFlight.containsKey(each))
            .min(Comparator.comparing(available))
            .orElse(null);
    if (url == null
        || available.apply(url).plusMillis(MARGIN_MILLIS).compareTo(request.deadline()) > 0) {
      return false;
    }
    Duration delay = available.apply(url).minus(elapsed());
    if (delay.toNanos() > 0) {
      schedule(delay, this::retry);
    } else {
      attempt(url);
    }
    return true;
  }

  private void onDeadline() {
    String message = "No reply within " + request.deadline().toMillis() + " ms";
    if (inFlight.isEmpty() && attempts.isEmpty()) {
      message +=
          ", while " + Transport.MAX_ACTIVE_CALLS + " other calls of the MeshClient were in flight";
    } else if (inFlight.values().stream().anyMatch(exchange -> exchange.response == null)) {
      message += ", while waiting for the token supplier";
    }
    finish(FailureCode.DEADLINE);
    if (tokenFailure != null && started == Started.NO) {
      deliver(tokenFailure, "");
      return;
    }
    String advice =
        started == Started.NO
            ? "Repeat the call, or allow more time with withDeadline."
            : CHECK_OUTCOME;
    deliver(
        new DeadlineExceeded(
                replies.failure(FailureCode.DEADLINE, started, message, advice).detail(),
                started == Started.NO ? Phase.UNSENT : Phase.SENT)
            .withAdvice(advice, null),
        "");
  }

  private void record(Exchange exchange, FailureCode code, Started outcome) {
    if (attempts.size() == MAX_REPORTED_ATTEMPTS) {
      attempts.remove(0);
    }
    attempts.add(new Attempt(exchange.url, elapsed().minus(exchange.start), code, outcome));
    if (outcome == Started.YES || started == Started.NO) {
      started = outcome;
    }
  }

  private void fail(MeshFailure failure, String token) {
    if (finish(FailureCode.CANCELLED)) {
      deliver(failure, token);
    }
  }

  private void deliver(MeshFailure last, String token) {
    MeshFailure failure = Replies.summarize(last, attempts, started, token);
    Transport.EXECUTOR.execute(
        () -> {
          if (request.keepsStatus() && failure instanceof Rejected) {
            Throwable error = failure.getCause();
            result.complete(
                error == null
                    ? StatusReply.error(failure.detail().message())
                    : StatusReply.error(error));
          } else {
            result.completeExceptionally(failure);
          }
        });
  }

  /** Cancels the timers and the attempts in flight. Returns false if the call has already ended. */
  private synchronized boolean finish(FailureCode reason) {
    if (done) {
      return false;
    }
    done = true;
    transport.release(this);
    timers.forEach(Timers.Timer::cancel);
    inFlight.values().stream()
        .filter(exchange -> exchange.response != null)
        .forEach(exchange -> record(exchange, reason, exchange.abort()));
    inFlight.clear();
    return true;
  }
}
