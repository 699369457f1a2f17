package io.actormesh.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A customer's HTTP request to the shop.
 *
 * @param operation the service and operation that handle the request
 * @param body the JSON body, or null if the request has none
 * @param order the order that the request places, or null for any other request
 */
record ShopRequest(
    String operation, String method, String path, @Nullable String body, @Nullable Order order) {

  /**
   * The request deadline, sent in the {@code Mesh-Deadline} header. It is generous so that requests
   * do not time out on a busy machine.
   */
  static final Duration DEADLINE = Duration.ofSeconds(15);

  /** The time after which a customer concludes that no response will arrive. */
  static final Duration TIMEOUT = DEADLINE.multipliedBy(3);

  /** The number of services of the shop. */
  static final int SERVICES = 10;

  private static final List<String> SKUS = List.of("mug", "lamp", "chair", "rug");
  private static final int READ_PERCENT = 95;
  private static final int ONE_PIANO_IN = 10;

  /**
   * An order.
   *
   * @param id the unique order ID
   * @param units the number of items
   * @param tooLarge whether the pricing service must reject the order
   */
  record Order(String id, int units, boolean tooLarge) {}

  /**
   * Creates a random request. One in 20 requests places an order, and the others are read-only.
   * Each order stores eight events, so a larger share would saturate a machine with two cores.
   */
  static ShopRequest random(RandomGenerator random, String orderId) {
    return select(random.nextInt(100), random, orderId);
  }

  /** Creates a random read-only request, which involves only stateless services. */
  static ShopRequest browse(RandomGenerator random) {
    return select(random.nextInt(READ_PERCENT), random, "");
  }

  private static ShopRequest select(int dice, RandomGenerator random, String orderId) {
    String sku = SKUS.get(random.nextInt(SKUS.size()));
    if (dice < 45) {
      return new ShopRequest("catalog/find", "GET", "/catalog/" + sku, null, null);
    }
    if (dice < 55) {
      return new ShopRequest("catalog/browse", "GET", "/catalog", null, null);
    }
    if (dice < 75) {
      return new ShopRequest("inventory/level", "GET", "/stock/" + sku, null, null);
    }
    int quantity = 1 + random.nextInt(3);
    if (dice < READ_PERCENT) {
      String body = "{\"lines\":" + lines(sku, quantity) + "}";
      return new ShopRequest("pricing/quote", "POST", "/pricing/quote", body, null);
    }
    return order(random.nextInt(ONE_PIANO_IN) == 0 ? "piano" : sku, quantity, orderId);
  }

  /** Returns this request in HTTP/1.1's wire format. */
  String encode(URI ingress) {
    String head =
        method
            + " "
            + path
            + " HTTP/1.1\r\nHost: "
            + ingress.getAuthority()
            + "\r\nMesh-Deadline: "
            + DEADLINE.toSeconds()
            + "s\r\n";
    return body == null
        ? head + "\r\n"
        : head
            + "Content-Type: application/json\r\nContent-Length: "
            + body.getBytes(UTF_8).length
            + "\r\n\r\n"
            + body;
  }

  /** Creates a request that adds two mugs to a customer's cart. */
  static ShopRequest putInCart(String customer) {
    return new ShopRequest(
        "carts/put", "PUT", "/carts/" + customer + "/mug", "{\"quantity\":2}", null);
  }

  static ShopRequest showCart(String customer) {
    return new ShopRequest("carts/show", "GET", "/carts/" + customer, null, null);
  }

  /** Creates a request that places an order. */
  static ShopRequest order(String sku, int quantity, String orderId) {
    String body = "{\"orderId\":\"" + orderId + "\",\"lines\":" + lines(sku, quantity) + "}";
    Order order = new Order(orderId, quantity, sku.equals("piano"));
    return new ShopRequest("checkout/place-order", "POST", "/checkout", body, order);
  }

  private static String lines(String sku, int quantity) {
    return "[{\"sku\":\"" + sku + "\",\"quantity\":" + quantity + "}]";
  }
}
