package io.actormesh.demo;

import io.actormesh.demo.HttpConnection.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client that writes and reads shopping carts, which are event-sourced entities.
 *
 * @param ingress the node that receives the requests
 */
record Carts(DemoMesh mesh, Node ingress) {

  private static final int COUNT = 5;

  /**
   * Adds an item to five carts whose entities run on the given node, and returns the names of the
   * carts' customers.
   */
  List<String> fillOn(Node node) {
    List<String> customers = new ArrayList<>();
    AtomicInteger number = new AtomicInteger();
    // Partitions move to a new node gradually, so the node may not host any carts at first.
    mesh.await(
        () -> {
          for (int tries = 0; tries < COUNT * 4 && customers.size() < COUNT; tries++) {
            String customer = "customer-" + number.incrementAndGet();
            if (mesh.admin().hostOf(ingress, "carts", customer).equals(node.name())
                && send(ShopRequest.putInCart(customer)).isPresent()) {
              customers.add(customer);
            }
          }
          return customers.size() == COUNT;
        });
    return customers;
  }

  /**
   * Reads the carts of the given customers, waiting for each to recover. Returns a message for each
   * cart that has lost its item or did not recover.
   */
  List<String> findDamaged(List<String> customers) {
    List<String> damaged = new ArrayList<>();
    for (String customer : customers) {
      Optional<String> cart = mesh.awaitResult(() -> send(ShopRequest.showCart(customer)));
      if (cart.isEmpty()) {
        damaged.add("The cart of " + customer + " did not recover.");
        break;
      }
      cart.filter(body -> Status.json(body).path("quantities").path("mug").asInt() != 2)
          .ifPresent(body -> damaged.add("The cart of " + customer + " lost its item: " + body));
    }
    return damaged;
  }

  /** Sends one request each to add an item to five new carts, and returns the outcomes. */
  Window tryToFill() {
    Outcomes outcomes = new Outcomes();
    try (Customer customer = new Customer(0, List.of(ingress), outcomes)) {
      for (int number = 0; number < COUNT; number++) {
        customer.run(ShopRequest.putInCart("visitor-" + number));
      }
    }
    return outcomes.all();
  }

  /** Returns the response body, or an empty {@code Optional} if the request failed. */
  private Optional<String> send(ShopRequest request) {
    try (HttpConnection connection = HttpConnection.open(ingress.http(), ShopRequest.TIMEOUT)) {
      Response response = connection.send(request.encode(ingress.http()));
      return response.status() == 200 ? Optional.of(response.body()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
