package io.actormesh.demo;

import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The responses to requests that were sent at a constant rate, regardless of how long earlier
 * requests took (an open load model).
 *
 * @param responses the responses to the requests that were scheduled after the warm-up
 * @param time the duration of the load after the warm-up
 */
record LoadRun(List<Response> responses, Duration time) {

  /** The time that the nodes need to detect the overload and signal it to callers. */
  private static final Duration WARM_UP = Duration.ofSeconds(2);

  private static final int FIRST_REQUESTS = 3;

  /**
   * The response to one request.
   *
   * @param status the HTTP status code, or 0 if no response arrived
   * @param hasRetryAfter whether the response has a {@code Retry-After} header
   * @param latency the latency, measured from the scheduled send time
   */
  record Response(CustomerGroup group, int status, boolean hasRetryAfter, Duration latency) {

    boolean served() {
      return status == 200;
    }

    boolean rejected() {
      return status == 429 || status == 503;
    }
  }

  /** Sends a few requests sequentially, because class loading makes the first requests slow. */
  static void prepare(HttpClient http, List<Node> nodes, CustomerGroup group) {
    for (int number = 0; number < FIRST_REQUESTS * nodes.size(); number++) {
      Node node = nodes.get(number % nodes.size());
      var unused = send(http, node, group, number, System.nanoTime()).join();
    }
  }

  /**
   * Sends each group's requests at the group's rate, distributing them over the nodes in
   * round-robin order, and waits for all responses.
   */
  static LoadRun of(HttpClient http, List<Node> nodes, Duration time, CustomerGroup... groups)
      throws InterruptedException {
    List<CompletableFuture<Response>> warmUp = new ArrayList<>();
    List<CompletableFuture<Response>> counted = new ArrayList<>();
    int[] sent = new int[groups.length];
    long start = System.nanoTime();
    long end = WARM_UP.plus(time).toNanos();
    for (int next = next(groups, sent); due(groups, sent, next) < end; next = next(groups, sent)) {
      long due = due(groups, sent, next);
      TimeUnit.NANOSECONDS.sleep(start + due - System.nanoTime());
      Node node = nodes.get((warmUp.size() + counted.size()) % nodes.size());
      (due < WARM_UP.toNanos() ? warmUp : counted)
          .add(send(http, node, groups[next], sent[next]++, start + due));
    }
    warmUp.forEach(CompletableFuture::join);
    return new LoadRun(counted.stream().map(CompletableFuture::join).toList(), time);
  }

  /** Returns the index of the group whose next request is due first. */
  private static int next(CustomerGroup[] groups, int[] sent) {
    int next = 0;
    for (int i = 1; i < groups.length; i++) {
      next = due(groups, sent, i) < due(groups, sent, next) ? i : next;
    }
    return next;
  }

  private static long due(CustomerGroup[] groups, int[] sent, int group) {
    return sent[group] * TimeUnit.SECONDS.toNanos(1) / groups[group].perSecond();
  }

  private static CompletableFuture<Response> send(
      HttpClient http, Node node, CustomerGroup group, int number, long due) {
    return http.sendAsync(group.request(node.http(), number), BodyHandlers.discarding())
        .handle((response, failure) -> toResponse(group, response, due));
  }

  private static Response toResponse(
      CustomerGroup group, @Nullable HttpResponse<Void> response, long due) {
    Duration latency = Duration.ofNanos(System.nanoTime() - due);
    return response == null
        ? new Response(group, 0, false, latency)
        : new Response(
            group,
            response.statusCode(),
            response.headers().firstValue("Retry-After").isPresent(),
            latency);
  }

  long count(Predicate<Response> matching) {
    return responses.stream().filter(matching).count();
  }

  long perSecond(Predicate<Response> matching) {
    return Math.round(count(matching) * 1000.0 / time.toMillis());
  }

  /** Returns the latency of the matching responses at a quantile from 0 to 1. */
  Duration percentile(Predicate<Response> matching, double quantile) {
    List<Duration> times =
        responses.stream().filter(matching).map(Response::latency).sorted().toList();
    return times.isEmpty() ? Duration.ZERO : times.get((int) (quantile * (times.size() - 1)));
  }
}
