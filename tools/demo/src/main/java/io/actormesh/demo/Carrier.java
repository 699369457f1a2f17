package io.actormesh.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Simulates a parcel carrier that reports 400 depot scans for an order, followed by the delivery.
 * Each report is retried until the shop confirms it, which is safe because the shop ignores
 * duplicates.
 */
final class Carrier {

  private static final int DEPOTS = 400;
  private static final Duration INTERVAL = Duration.ofMillis(15);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient http;
  private final URI address;
  private final List<Status> confirmed = new CopyOnWriteArrayList<>();
  private volatile boolean delivered;

  Carrier(HttpClient http, URI address) {
    this.http = http;
    this.address = address;
  }

  void start() {
    Thread thread = new Thread(this::deliver, "carrier");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the status updates that the shop has acknowledged. */
  List<Status> confirmed() {
    return List.copyOf(confirmed);
  }

  boolean delivered() {
    return delivered;
  }

  private void deliver() {
    try {
      for (int depot = 1; depot <= DEPOTS; depot++) {
        report("SCANNED", "depot " + depot);
        TimeUnit.NANOSECONDS.sleep(INTERVAL.toNanos());
      }
      report("DELIVERED", "at the door");
      delivered = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void report(String step, String note) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"step\":\"" + step + "\",\"note\":\"" + note + "\"}"))
            .build();
    while (!trySend(request)) {
      TimeUnit.NANOSECONDS.sleep(INTERVAL.toNanos());
    }
  }

  private boolean trySend(HttpRequest request) throws InterruptedException {
    try {
      HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
      if (response.statusCode() == 200) {
        confirmed.add(Status.of(response.body()));
      }
      return response.statusCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }
}
