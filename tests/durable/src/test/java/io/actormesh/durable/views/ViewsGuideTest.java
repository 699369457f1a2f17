package io.actormesh.durable.views;

import static io.actormesh.test.Stages.get;
import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.onSuccess;
import static org.apache.pekko.http.javadsl.server.Directives.parameter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Item;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewPage;
import io.actormesh.runtime.view.ViewQuery;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Stages;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of the guide to views, on the embedded database. */
@Tag("extended")
class ViewsGuideTest {

  sealed interface OrderEvent {}

  record Placed(String customer) implements OrderEvent {}

  record Paid() implements OrderEvent {}

  record Canceled() implements OrderEvent {}

  record Store(String id, OrderEvent event, ActorRef<Done> replyTo) {}

  record Count(String customer, ActorRef<Integer> replyTo) {}

  static final class Orders extends EventSourcedBehavior<Store, OrderEvent, String> {
    static final ServiceContract<Store> CONTRACT =
        ServiceContract.builder("orders", Store.class).build();

    Orders(String id) {
      super(PersistenceId.of("orders", id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Store, OrderEvent, String> commandHandler() {
      return (state, store) ->
          Effect().persist(store.event()).thenReply(store.replyTo(), next -> Done.getInstance());
    }

    @Override
    public EventHandler<String, OrderEvent> eventHandler() {
      return (state, event) -> state;
    }
  }

  public record OrderRow(String id, String customer, Instant placedAt, boolean paid) {}

  record OrderSummary(String customer, Instant placedAt) {
    static Optional<OrderSummary> after(Optional<OrderSummary> row, Event<OrderEvent> event) {
      return event.value() instanceof Placed placed
          ? Optional.of(new OrderSummary(placed.customer(), event.timestamp()))
          : row;
    }

    static OrderSummary from(OrderRow row) {
      return new OrderSummary(row.customer(), row.placedAt());
    }
  }

  public static final View<OrderRow> ORDERS =
      View.of("orders", 1, Orders.CONTRACT, OrderRow.class)
          .fold(
              Placed.class,
              (row, event) ->
                  Optional.of(
                      new OrderRow(
                          event.key(), event.value().customer(), event.timestamp(), false)))
          .fold(
              Paid.class,
              (row, event) ->
                  row.map(old -> new OrderRow(old.id(), old.customer(), old.placedAt(), true)))
          .fold(Canceled.class, (row, event) -> Optional.empty())
          .index("customer", "placedAt");

  public static final View<OrderSummary> ORDERS_V2 =
      View.of("orders", 2, Orders.CONTRACT, OrderSummary.class)
          .fold(OrderEvent.class, OrderSummary::after)
          .index("customer", "placedAt")
          .replacing(ORDERS, OrderSummary::from);

  private static final ServiceContract<Count> COUNTS =
      ServiceContract.builder("counts", Count.class).build();

  @TempDir Path directory;

  private MeshCluster startEmbedded(Consumer<MeshNodeBuilder> setup) {
    return MeshCluster.builder()
        .config("actormesh.state { url = \"\", directory = \"" + directory + "\" }")
        .each((node, index) -> setup.accept(node))
        .start();
  }

  private static MeshNodeBuilder hostOrders(MeshNodeBuilder node) {
    return node.host(Orders.CONTRACT, Placement.keyed("id").storing(OrderEvent.class), Orders::new);
  }

  private static Behavior<Count> counts(ServiceClients clients) {
    return Behaviors.receiveMessage(
        count -> {
          var unused =
              clients
                  .onBehalfOf(count.replyTo())
                  .view(ORDERS)
                  .where("customer", count.customer())
                  .page(50)
                  .thenAccept(page -> count.replyTo().tell(page.rows().size()));
          return Behaviors.same();
        });
  }

  private static void declareAll(MeshNodeBuilder node) {
    hostOrders(node)
        .view(ORDERS_V2)
        .hostWith(COUNTS, ViewsGuideTest::counts)
        .routes(
            context ->
                parameter(
                    "cursor",
                    cursor ->
                        context.withRequest(
                            request ->
                                onSuccess(
                                    context.forRequest(request).view(ORDERS).page(5, cursor),
                                    page -> complete(page.rows().get(0).id())))));
  }

  @Test
  void nodeServiceAndRouteQueryTheViewWithoutSetup() {
    try (MeshCluster mesh = startEmbedded(ViewsGuideTest::declareAll)) {
      ServiceClients clients = mesh;
      String cursor = "";
      get(
          mesh.client(Orders.CONTRACT)
              .<Done>ask(to -> new Store("order-17", new Placed("ann"), to)));

      ViewClient<OrderRow> orders = clients.asService().view(ORDERS);
      CompletionStage<ViewPage<OrderRow>> own =
          orders.awaiting("order-17", Duration.ofSeconds(2)).where("customer", "ann").page(50);
      // The guide's timeout is too short for a busy test machine.
      var unused = Stages.succeeds(own);
      assertThat(Item.current(orders, "order-17")).isPresent();

      CompletionStage<Optional<OrderRow>> one = orders.get("order-17");
      CompletionStage<ViewPage<OrderRow>> page =
          orders.where("customer", "ann").orderByDescending("placedAt").page(50, cursor);

      assertThat(get(page).rows()).containsExactly(get(one).orElseThrow());
      assertThat(get(mesh.client(COUNTS).<Integer>ask(to -> new Count("ann", to)))).isEqualTo(1);
      assertThat(http(mesh, "/orders?cursor=").body()).isEqualTo("order-17");
      assertThat(http(mesh, "/orders?cursor=x").statusCode()).isEqualTo(400);
      assertThatThrownBy(() -> mesh.view(Item.VIEW)).hasMessageContaining("MeshNodeBuilder.view");
    }
  }

  private static HttpResponse<String> http(MeshCluster mesh, String path) {
    HttpRequest request = HttpRequest.newBuilder(mesh.uri(path)).build();
    return get(HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()));
  }

  @Test
  void invalidDeclarationsFailStartup() {
    View<OrderRow> empty = View.of("orders", 1, Orders.CONTRACT, OrderRow.class);

    assertThatThrownBy(() -> startEmbedded(node -> node.view(ORDERS).view(empty)))
        .hasMessageContainingAll("declared twice", "has no fold", "cannot read the embedded");
    assertThatThrownBy(
            () ->
                startEmbedded(
                    node -> hostOrders(node).view(ORDERS.fold(Count.class, (row, event) -> row))))
        .hasMessageContainingAll("view:orders:1", "No event of orders", "Count");
  }

  @Test
  void guideQuotesThisClass() throws IOException {
    String source =
        Files.readString(
            ModuleFiles.path("src/test/java/io/actormesh/durable/views/ViewsGuideTest.java"));
    String page = Files.readString(Path.of("../../docs/how-to/views.md"));

    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results())
        .flatMap(block -> List.of(block.group(1).split("\n\n")))
        .hasSize(7)
        .allSatisfy(
            code ->
                assertThat(source.replaceAll("\\s", ""))
                    .contains(code.toString().replaceAll("\\s", "")));
  }

  record Article(List<String> tags, Instant createdAt) {}

  /** Compiles the guide's list page, whose queries {@link ViewListContract} tests. */
  static List<?> listPage(ViewClient<Article> articles, Instant since) {
    ViewQuery<Article> tea = articles.whereContains("tags", "tea").whereAtLeast("createdAt", since);
    var page = tea.orderByDescending("createdAt").offset(40).page(20);
    var total = tea.count();
    var tags = articles.distinct("tags", String.class, 100);
    return List.of(page, total, tags);
  }
}
