package io.actormesh.demo;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;

/**
 * A group of similar customers who send requests to the gift wrapping service.
 *
 * @param name the prefix of each customer's name
 * @param tier the value of the {@code X-Tier} header
 * @param customers the number of distinct customers
 * @param perSecond the total request rate of the group
 */
record CustomerGroup(String name, String tier, int customers, int perSecond) {

  /**
   * The request deadline. The service also rejects requests that it cannot serve within this time.
   */
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  /** Returns a request from the customer with the given number. */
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
