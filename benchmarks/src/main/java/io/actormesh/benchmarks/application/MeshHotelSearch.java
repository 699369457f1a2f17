package io.actormesh.benchmarks.application;

import io.actormesh.benchmarks.application.HotelData.Offer;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The hotel search on Actormesh, as functions with the default settings. Arguments: the cluster
 * port of the seed, the cluster port and the HTTP port of this node, and the {@link Tier}s that it
 * hosts.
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
              .hostWith(AVAILABILITY, MeshHotelSearch::availability);
      case BACK ->
          node.hostWith(GEO, MeshHotelSearch::geo)
              .hostWith(PRICING, MeshHotelSearch::pricing)
              .hostWith(PROFILES, MeshHotelSearch::profiles);
    };
  }

  private static Behavior<FindHotels> front(ServiceClients clients) {
    return clients
        .handlers(FRONT)
        .onAsync(FindHotels.class, FindHotels::replyTo, MeshHotelSearch::findHotels)
        .build();
  }

  private static CompletionStage<Hotels> findHotels(FindHotels find, ServiceClients clients) {
    return clients
        .client(SEARCH)
        .<HotelIds>ask(
            to ->
                new Search(find.latitude(), find.longitude(), find.arrival(), find.departure(), to))
        .thenCompose(
            found ->
                clients
                    .client(AVAILABILITY)
                    .ask(FilterVacant::new, found.ids(), find.arrival(), find.departure()))
        .thenCompose(vacant -> clients.client(PROFILES).ask(Describe::new, vacant.ids()));
  }

  private static Behavior<Search> search(ServiceClients clients) {
    return clients
        .handlers(SEARCH)
        .onAsync(Search.class, Search::replyTo, MeshHotelSearch::searchNearby)
        .build();
  }

  private static CompletionStage<HotelIds> searchNearby(Search search, ServiceClients clients) {
    return clients
        .client(GEO)
        .ask(Locate::new, search.latitude(), search.longitude())
        .thenCompose(
            near ->
                clients
                    .client(PRICING)
                    .ask(Quote::new, near.ids(), search.arrival(), search.departure()))
        .thenApply(quoted -> new HotelIds(quoted.offers().stream().map(Offer::hotelId).toList()));
  }

  private static Behavior<FilterVacant> availability(ServiceClients clients) {
    return clients
        .handlers(AVAILABILITY)
        .on(
            FilterVacant.class,
            FilterVacant::replyTo,
            (filter, bound) -> new HotelIds(filter.ids()))
        .build();
  }

  private static Behavior<Locate> geo(ServiceClients clients) {
    return clients
        .handlers(GEO)
        .on(
            Locate.class,
            Locate::replyTo,
            (at, bound) -> new HotelIds(HotelData.near(at.latitude(), at.longitude())))
        .build();
  }

  private static Behavior<Quote> pricing(ServiceClients clients) {
    return clients
        .handlers(PRICING)
        .on(
            Quote.class,
            Quote::replyTo,
            (quote, bound) ->
                new Offers(HotelData.offers(quote.ids(), quote.arrival(), quote.departure())))
        .build();
  }

  private static Behavior<Describe> profiles(ServiceClients clients) {
    return clients
        .handlers(PROFILES)
        .on(
            Describe.class,
            Describe::replyTo,
            (describe, bound) -> new Hotels(HotelData.profiles(describe.ids())))
        .build();
  }
}
