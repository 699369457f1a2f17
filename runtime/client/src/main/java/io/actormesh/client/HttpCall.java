package io.actormesh.client;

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
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    String token = "";
    try {
      if (tokens != null) {
        token = Optional.ofNullable(tokens.get()).orElse("").strip();
        if (token.isEmpty() || !RequestHeaders.isPrintable(token)) {
          throw new IllegalArgumentException("Invalid token (expected: one line of ASCII text)");
        }
      }
    } catch (Throwable e) {
      onFailure(
          exchange,
          replies.failure(
              FailureCode.UNAUTHENTICATED, Started.NO, "The token supplier failed: " + e));
      return;
    }
    try {
      send(exchange, token);
    } catch (RuntimeException e) {
      onResponse(exchange, null, e);
    }
  }

  private synchronized void send(Exchange exchange, String token) {
    if (done) {
      return;
    }
    exchange.token = token;
    long remaining = request.deadline().minus(elapsed()).toMillis();
    long millis = Math.max(1, remaining - Math.min(MARGIN_MILLIS, remaining / 10));
    exchange.capped = millis > transport.maxDeadlineMillis;
    // With HTTP/2, JDK 17 fails all calls on a connection that a draining node closes gracefully.
    var http =
        HttpRequest.newBuilder(URI.create(exchange.url + request.path()))
            .version(HttpClient.Version.HTTP_1_1)
            .POST(exchange.body)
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
      String cause = String.valueOf(error == null ? null : StageFailures.unwrap(error));
      onFailure(
          exchange,
          exchange.body.seal()
              ? replies.failure(
                  FailureCode.ENDPOINT_LOST,
                  Started.MAYBE,
                  "The connection to " + exchange.url + " was lost: " + cause)
              : replies.failure(
                  FailureCode.NO_ROUTE,
                  Started.NO,
                  "Failed to connect to " + exchange.url + ": " + cause));
      return;
    }
    if (response.headers().firstValue("connection").orElse("").equalsIgnoreCase("close")) {
      // A draining node announces its stop in this way. A later request could be cut off.
      transport.demote(exchange.url);
    }
    try {
      Object reply = replies.read(response);
      if (finish(FailureCode.CANCELLED)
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
              FailureCode.INTERNAL, Started.MAYBE, "Failed to read the response: " + e));
    }
    if (response.body() instanceof ReplyStream stream) {
      stream.close();
    }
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
              FailureCode.NO_ROUTE, Started.NO, "Timed out while connecting to " + exchange.url));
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
    boolean local = LOCAL.contains(code);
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
      Duration next = elapsed().plus(failure.retryAfter().orElse(Duration.ZERO)).plus(backoff());
      for (String url : local ? List.of(exchange.url) : transport.urls()) {
        notBefore.merge(url, next, (a, b) -> a.compareTo(b) > 0 ? a : b);
      }
      if (retry() || !inFlight.isEmpty()) {
        return;
      }
    }
    fail(failure, exchange.token);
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
    deliver(
        new DeadlineExceeded(
            replies.failure(FailureCode.DEADLINE, started, message).detail(),
            started == Started.NO ? Phase.UNSENT : Phase.SENT),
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
    inFlight.values().forEach(exchange -> record(exchange, reason, exchange.abort()));
    inFlight.clear();
    return true;
  }
}
