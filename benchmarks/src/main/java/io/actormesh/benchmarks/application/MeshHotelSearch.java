package io.actormesh.benchmarks.application;

import io.actormesh.benchmarks.application.HotelData.Offer;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The hotel search on Actormesh, with the default settings. Arguments: the cluster port of the
 * seed, the cluster port and the HTTP port of this node, and the {@link Tier}s that it hosts.
 */
public final class MeshHotelSearch {

  /** The request of the front service. */
  public record FindHotels(
      double latitude,
      double longitude,
      String arrival,
      String departure,
      ActorRef<Hotels> replyTo) {}

  /** The request of the search service. */
  public record Search(
      double latitude,
      double longitude,
      String arrival,
      String departure,
      ActorRef<HotelIds> replyTo) {}

  /** The request of the geo service. */
  public record Locate(double latitude, double longitude, ActorRef<HotelIds> replyTo) {}

  /** The request of the pricing service. */
  public record Quote(
      List<String> ids, String arrival, String departure, ActorRef<Offers> replyTo) {}

  /** The request of the availability service. */
  public record FilterVacant(
      List<String> ids, String arrival, String departure, ActorRef<HotelIds> replyTo) {}

  /** The request of the profile service. */
  public record Describe(List<String> ids, ActorRef<Hotels> replyTo) {}

  /** A reply with hotel IDs. */
  public record HotelIds(List<String> ids) {}

  /** A reply with offers. */
  public record Offers(List<Offer> offers) {}

  /** A reply with hotel profiles, which is also the body of the HTTP response. */
  public record Hotels(List<Hotel> hotels) {}

  private static final ServiceContract<FindHotels> FRONT =
      ServiceContract.of("front", FindHotels.class);
  private static final ServiceContract<Search> SEARCH = ServiceContract.of("search", Search.class);
  private static final ServiceContract<Locate> GEO = ServiceContract.of("geo", Locate.class);
  private static final ServiceContract<Quote> PRICING = ServiceContract.of("pricing", Quote.class);
  private static final ServiceContract<FilterVacant> AVAILABILITY =
      ServiceContract.of("availability", FilterVacant.class);
  private static final ServiceContract<Describe> PROFILES =
      ServiceContract.of("profiles", Describe.class);

  private MeshHotelSearch() {}

  public static void main(String[] arguments) throws IOException {
    MeshNodeBuilder node =
        MeshNode.builder()
            .environment(
                Map.of(
                    "MESH_SEEDS",
                    "127.0.0.1:" + arguments[0],
                    "MESH_PORT",
                    arguments[1],
                    "MESH_HTTP_PORT",
                    arguments[2],
                    "MESH_ADMIN_PORT",
                    "0"));
    for (String tier : List.of(arguments).subList(3, arguments.length)) {
      node = host(Tier.valueOf(tier), node);
    }
    node.start();
    Backend.awaitParent();
    Runtime.getRuntime().halt(0);
  }

  /** Adds the services of a tier to a node. */
  static MeshNodeBuilder host(Tier tier, MeshNodeBuilder node) {
    return switch (tier) {
      case FRONT ->
          node.hostWith(FRONT, MeshHotelSearch::front)
              .expose(FRONT, http -> http.get("/hotels", FindHotels.class));
      case MIDDLE ->
          node.hostWith(SEARCH, MeshHotelSearch::search)
              .host(AVAILABILITY, () -> handler(MeshHotelSearch::filterVacant));
      case BACK ->
          node.host(GEO, () -> handler(MeshHotelSearch::locate))
              .host(PRICING, () -> handler(MeshHotelSearch::quote))
              .host(PROFILES, () -> handler(MeshHotelSearch::describe));
    };
  }

  private static Behavior<FindHotels> front(ServiceClients clients) {
    ServiceClient<Search> search = clients.client(SEARCH);
    ServiceClient<FilterVacant> availability = clients.client(AVAILABILITY);
    ServiceClient<Describe> profiles = clients.client(PROFILES);
    return handler(
        find -> {
          CompletionStage<HotelIds> found =
              search.ask(
                  to ->
                      new Search(
                          find.latitude(), find.longitude(), find.arrival(), find.departure(), to));
          CompletionStage<HotelIds> vacant =
              found.thenCompose(
                  hotels ->
                      availability.ask(
                          to ->
                              new FilterVacant(
                                  hotels.ids(), find.arrival(), find.departure(), to)));
          CompletionStage<Hotels> described =
              vacant.thenCompose(hotels -> profiles.ask(to -> new Describe(hotels.ids(), to)));
          MeshReplies.reply(find.replyTo(), described);
        });
  }

  private static Behavior<Search> search(ServiceClients clients) {
    ServiceClient<Locate> geo = clients.client(GEO);
    ServiceClient<Quote> pricing = clients.client(PRICING);
    return handler(
        search -> {
          CompletionStage<HotelIds> near =
              geo.ask(to -> new Locate(search.latitude(), search.longitude(), to));
          CompletionStage<Offers> quoted =
              near.thenCompose(
                  hotels ->
                      pricing.ask(
                          to -> new Quote(hotels.ids(), search.arrival(), search.departure(), to)));
          MeshReplies.reply(search.replyTo(), quoted.thenApply(MeshHotelSearch::hotelIds));
        });
  }

  private static HotelIds hotelIds(Offers quoted) {
    return new HotelIds(quoted.offers().stream().map(Offer::hotelId).toList());
  }

  private static void filterVacant(FilterVacant request) {
    request.replyTo().tell(new HotelIds(request.ids()));
  }

  private static void locate(Locate request) {
    request.replyTo().tell(new HotelIds(HotelData.near(request.latitude(), request.longitude())));
  }

  private static void quote(Quote request) {
    request
        .replyTo()
        .tell(new Offers(HotelData.offers(request.ids(), request.arrival(), request.departure())));
  }

  private static void describe(Describe request) {
    request.replyTo().tell(new Hotels(HotelData.profiles(request.ids())));
  }

  private static <M> Behavior<M> handler(Consumer<M> onMessage) {
    return Behaviors.receiveMessage(
        message -> {
          onMessage.accept(message);
          return Behaviors.same();
        });
  }
}
