package io.actormesh.durable.upgrades;

import io.actormesh.fixtures.Counter;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * An application with a consumer, a view and a subscription. The consumer and the subscription copy
 * each scan to the archive with a deduplicated call.
 */
final class ParcelTracking {

  static final ServiceContract<Parcel.Command> PARCELS = Parcel.contract("parcel");
  static final ServiceContract<Parcel.Command> ARCHIVE = Parcel.contract("archive");
  static final Topic<Parcel.Scanned> STOPS = Topic.of("stops", Parcel.Scanned.class);

  static final String PARCEL = "Åsa's 包裹";
  static final String TRUCK = "truck";

  /** A row whose history states whether the writer or the reader has folded each event. */
  record Row(String place, Parcel.Route history) {}

  final List<String> consumedEvents = new CopyOnWriteArrayList<>();
  final List<String> consumedMessages = new CopyOnWriteArrayList<>();
  final View<Row> view =
      View.of("routes", 1, PARCELS, Row.class)
          .fold(Parcel.Scanned.class, this::fold)
          .index("place");

  private final String role;
  private final Set<String> failingPlaces;

  private ParcelTracking(String role, Set<String> failingPlaces) {
    this.role = role;
    this.failingPlaces = failingPlaces;
  }

  /** Returns an application whose handlers fail at "hub", after their call has taken effect. */
  static ParcelTracking writer() {
    return new ParcelTracking("writer", Set.of("hub"));
  }

  static ParcelTracking reader() {
    return new ParcelTracking("reader", Set.of());
  }

  /** Starts one node with this application and the services that {@code setup} adds. */
  MeshCluster start(String url, String settings, Consumer<MeshNodeBuilder> setup) {
    return MeshCluster.builder()
        .nodes(1)
        .config(Sql.settings(url) + settings + "actormesh.services.default.deadline = 30 s")
        .each(
            (node, index) -> {
              host(node);
              setup.accept(node);
            })
        .start();
  }

  private void host(MeshNodeBuilder node) {
    Parcel.host(node, PARCELS);
    Parcel.host(node, ARCHIVE);
    node.host(Counter.CONTRACT, Placement.keyed("name").storing(Counter.Count.class), Counter::new)
        .host(STOPS)
        .view(view)
        .consume(
            EventConsumer.fromBeginning("archiver", PARCELS, Parcel.Scanned.class),
            (event, clients) -> copy(event, clients.client(ARCHIVE), consumedEvents))
        .subscribe(
            Subscription.fromBeginning(STOPS, ARCHIVE),
            (message, archive) -> copy(message, archive, consumedMessages));
  }

  private CompletionStage<Void> copy(
      Event<Parcel.Scanned> event, ServiceClient<Parcel.Command> archive, List<String> consumed) {
    String place = event.value().place();
    consumed.add(place);
    return Parcel.scan(archive, event.key(), place).thenRun(() -> injectFailure(place));
  }

  private Optional<Row> fold(Optional<Row> row, Event<Parcel.Scanned> event) {
    String place = event.value().place();
    injectFailure(place);
    Parcel.Route history = row.map(Row::history).orElse(Parcel.Route.EMPTY);
    return Optional.of(new Row(place, history.plus(place + " by " + role)));
  }

  private void injectFailure(String place) {
    if (failingPlaces.contains(place)) {
      throw new IllegalStateException("Injected failure at " + place);
    }
  }
}
