package io.actormesh.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A client that subscribes to an order's status stream until the final status arrives. Like a
 * browser's {@code EventSource}, it reconnects with the last event ID when the stream is
 * interrupted, after the retry delay that the server has specified.
 */
final class Follower {

  /**
   * An error event that ended the stream.
   *
   * @param code the error code
   */
  record Failure(String code, long nanos) {}

  private static final String LAST_STEP = "DELIVERED";

  private final HttpClient http;
  private final URI address;
  private final EventLines lines = new EventLines();
  private final List<Status> received = new CopyOnWriteArrayList<>();
  private final List<Failure> failures = new CopyOnWriteArrayList<>();
  private final List<String> unexplainedDisconnects = new CopyOnWriteArrayList<>();
  private volatile boolean finished;

  Follower(HttpClient http, URI address) {
    this.http = http;
    this.address = address;
  }

  void start() {
    Thread thread = new Thread(this::follow, "follower");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the received statuses in order of arrival. */
  List<Status> received() {
    return List.copyOf(received);
  }

  /** Returns the received error events. */
  List<Failure> failures() {
    return List.copyOf(failures);
  }

  /** Returns a description of each disconnect that was not preceded by an error event. */
  List<String> unexplainedDisconnects() {
    return List.copyOf(unexplainedDisconnects);
  }

  /** Returns whether this client has received the final status or has given up. */
  boolean finished() {
    return finished;
  }

  private void follow() {
    try {
      while (!finished) {
        int before = failures.size();
        read();
        if (!finished && failures.size() == before) {
          unexplainedDisconnects.add("the stream ended after " + received.size() + " events");
        }
        TimeUnit.NANOSECONDS.sleep(finished ? 0 : lines.retry().toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read() throws InterruptedException {
    try {
      HttpResponse<Stream<String>> response = http.send(request(), BodyHandlers.ofLines());
      if (response.statusCode() == 200) {
        response.body().forEach(line -> lines.add(line).ifPresent(this::onEvent));
      } else {
        // Like a browser, this client does not reconnect after an HTTP error status.
        unexplainedDisconnects.add("the request was rejected with HTTP " + response.statusCode());
        finished = true;
      }
    } catch (IOException | UncheckedIOException e) {
      unexplainedDisconnects.add(e.toString());
    }
    lines.onDisconnected();
  }

  private HttpRequest request() {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address).header("Accept", "text/event-stream");
    return lines.lastEventId().isEmpty()
        ? request.build()
        : request.header("Last-Event-ID", lines.lastEventId()).build();
  }

  private void onEvent(EventLines.Event event) {
    if (event.name().equals("error")) {
      String code = Status.json(event.data()).path("code").asText();
      failures.add(new Failure(code, System.nanoTime()));
      return;
    }
    received.add(Status.of(event.data()));
    finished = event.name().equals(LAST_STEP);
  }
}
