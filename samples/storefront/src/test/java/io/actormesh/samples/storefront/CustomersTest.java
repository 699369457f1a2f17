package io.actormesh.samples.storefront;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.samples.storefront.Orders.Step;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the view of each customer's orders and the loyalty points, through the HTTP routes. */
@Tag("full")
class CustomersTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();

  private static MeshNode shop;

  /** The order entity of a release whose events have no customer. */
  public static final class EarlierOrder
      extends EventSourcedBehavior<EarlierOrder.Command, EarlierOrder.Reported, Done> {

    static final ServiceContract<Command> CONTRACT = ServiceContract.of("orders", Command.class);

    public sealed interface Command {}

    public record Reserve(String id, ActorRef<Done> replyTo) implements Command {}

    public record Reported(Step step, String note) {}

    EarlierOrder(String id) {
      super(PersistenceId.of("order", id));
    }

    @Override
    public Done emptyState() {
      return Done.getInstance();
    }

    @Override
    public CommandHandler<Command, Reported, Done> commandHandler() {
      return (done, command) ->
          Effect()
              .persist(new Reported(Step.RESERVED, "north"))
              .thenReply(((Reserve) command).replyTo(), state -> state);
    }

    @Override
    public EventHandler<Done, Reported> eventHandler() {
      return (done, event) -> done;
    }
  }

  @BeforeAll
  static void open() {
    MeshNode earlier =
        start(
            MeshNode.builder()
                .host(
                    EarlierOrder.CONTRACT,
                    Placement.keyed("id").storing(EarlierOrder.Reported.class),
                    EarlierOrder::new),
            ConfigFactory.load().withoutPath("actormesh.services.orders"));
    assertThat(
            earlier
                .asService()
                .client(EarlierOrder.CONTRACT)
                .withDeadline(TIMEOUT)
                .<Done>ask(replyTo -> new EarlierOrder.Reserve("old", replyTo)))
        .succeedsWithin(TIMEOUT);
    earlier.kill().toCompletableFuture().join();
    shop = start(StorefrontApp.shop(), ConfigFactory.load());
    await().atMost(TIMEOUT).until(() -> get("/customers/nobody/orders").statusCode() == 200);
  }

  @AfterAll
  static void close() {
    shop.kill().toCompletableFuture().join();
  }

  @Test
  void customerSeesOwnOrdersNewestFirstWithTheLatestStep() throws Exception {
    order("a-1", "ann", "mug");
    order("b-1", "bob", "mug");
    order("a-2", "ann", "piano");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(orders("/customers/ann/orders").findValuesAsText("step"))
                    .containsExactly("REFUSED", "PLACED"));

    post("/orders/a-1/status", "{\"step\":\"PACKED\",\"note\":\"\"}");

    JsonNode rows = orders("/customers/ann/orders?including=a-1");
    assertThat(rows.findValuesAsText("orderId")).containsExactly("a-2", "a-1");
    assertThat(rows.findValuesAsText("step")).containsExactly("REFUSED", "PACKED");
  }

  @Test
  void placedOrdersEarnPointsAndARepeatedRedemptionSpendsThemOnce() throws Exception {
    order("c-1", "cy", "piano");
    order("c-2", "cy", "mug");
    order("c-3", "cy", "lamp");
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(points("cy")).isEqualTo(20));

    assertThat(redeem("cy", 4, "voucher-1").body()).isEqualTo("{\"points\":16}");
    assertThat(redeem("cy", 1, "voucher-2").body()).isEqualTo("{\"points\":15}");
    assertThat(redeem("cy", 4, "voucher-1").body()).isEqualTo("{\"points\":16}");
    assertThat(redeem("cy", 5, "voucher-1").statusCode()).isEqualTo(422);
    assertThat(redeem("cy", 99, "voucher-3").body()).contains("Insufficient points");
    assertThat(points("cy")).isEqualTo(15);
  }

  @Test
  void orderOfAnEarlierReleaseContinues() throws Exception {
    assertThat(post("/orders/old/status", "{\"step\":\"PLACED\",\"note\":\"\"}").body())
        .contains("\"number\":2");
    assertThat(orders("/customers/nobody/orders?including=old")).isEmpty();
  }

  @Test
  void invalidCustomerAndCursorAreRejected() throws Exception {
    assertThat(order("d-1", "", "mug").statusCode()).isEqualTo(400);
    assertThat(get("/customers/ann/orders?cursor=x").statusCode()).isBetween(400, 499);
  }

  private static MeshNode start(MeshNodeBuilder node, Config application) {
    return node.config(
            ConfigFactory.parseString(
                    "actormesh.state.url = \"jdbc:h2:mem:customers;DB_CLOSE_DELAY=-1\"")
                .withFallback(application))
        .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
        .start();
  }

  private static HttpResponse<String> order(String id, String customer, String sku)
      throws Exception {
    Map<String, Object> order =
        Map.of("orderId", id, "customer", customer, "lines", new Line[] {new Line(sku, 1)});
    return post("/checkout", JSON.writeValueAsString(order));
  }

  private static JsonNode orders(String path) throws Exception {
    HttpResponse<String> response = get(path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JSON.readTree(response.body()).path("rows");
  }

  private static int points(String customer) throws Exception {
    return JSON.readTree(get("/customers/" + customer + "/points").body()).path("points").asInt();
  }

  private static HttpResponse<String> redeem(String customer, int points, String key)
      throws Exception {
    return send(
        json("/customers/" + customer + "/redemptions", "{\"points\":" + points + "}")
            .header("Idempotency-Key", key));
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return send(request(path));
  }

  private static HttpResponse<String> post(String path, String body) throws Exception {
    return send(json(path, body));
  }

  private static HttpRequest.Builder json(String path, String body) {
    return request(path)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(
        URI.create("http://127.0.0.1:" + shop.httpPort().orElseThrow() + path));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HTTP.send(request.build(), BodyHandlers.ofString());
  }
}
