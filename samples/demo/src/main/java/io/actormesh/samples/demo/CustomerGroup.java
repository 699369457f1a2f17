package io.actormesh.samples.demo;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;

/**
 * Customers of one kind, who have gifts wrapped.
 *
 * @param name the first part of each customer's name
 * @param tier sent with each request, as {@code X-Tier}
 * @param customers the number of different customers
 * @param perSecond the rate of requests of all of them together
 */
record CustomerGroup(String name, String tier, int customers, int perSecond) {

  /** The service also rejects the requests that it could not serve within this deadline. */
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  /** Returns the request of one of these customers. */
  HttpRequest request(URI ingress, int number) {
    return HttpRequest.newBuilder(ingress.resolve("/wrapping/wrap"))
        .timeout(ShopRequest.TIMEOUT)
        .header("Mesh-Deadline", DEADLINE.toSeconds() + "s")
        .header("X-Customer", name + "-" + number % customers)
        .header("X-Tier", tier)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString("{\"sku\":\"mug\"}"))
        .build();
  }
}
