package io.actormesh.benchmarks.breadth;

import static io.actormesh.benchmarks.breadth.NettyRoutes.NDJSON;

import io.actormesh.benchmarks.breadth.NettyRoutes.Envelope;
import io.actormesh.benchmarks.breadth.Shipment.Parcel;
import io.actormesh.benchmarks.breadth.Suite.Driver;
import io.actormesh.client.HttpServiceClient;
import io.actormesh.client.MeshClient;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The rows for {@link MeshClient}, whose peer is the JDK's HTTP client with Jackson. Both call the
 * same Netty server, so that the ingress does not dilute the difference.
 */
final class ClientRows {

  private ClientRows() {}

  static void run(Suite suite) {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    for (int parcels : List.of(3, 700)) {
      Shipment shipment = Depot.shipment(parcels);
      try (var server = new NettyServer(NettyRoutes.mirror())) {
        HttpServiceClient<Depot.Command> depot = client(server);
        suite.compareCalls(
            "client/ask/" + parcels,
            shipment,
            i -> depot.ask(Depot.Mirror::new, shipment),
            i ->
                http.sendAsync(post(server, new Envelope(shipment)), BodyHandlers.ofByteArray())
                    .thenApply(response -> Shipment.decode(response.body())));
      }
    }
    for (int count : List.of(4, 2_500)) {
      List<Parcel> parcels = Depot.shipment(count).parcels();
      try (var server = new NettyServer(NettyRoutes.unload(NDJSON, count))) {
        HttpServiceClient<Depot.Command> depot = client(server);
        suite.compare(
            "client/stream/" + count,
            Driver.CALLER,
            1,
            () -> {
              try (var all = MeshClient.toStream(depot.ask(Depot.Unload::new, count).join())) {
                Batches.check(all.toList().equals(parcels), "stream");
              }
            },
            () -> {
              HttpRequest request = post(server, Map.of("size", count));
              try (InputStream lines = http.send(request, BodyHandlers.ofInputStream()).body()) {
                List<?> all = Shipment.JSON.readerFor(Parcel.class).readValues(lines).readAll();
                Batches.check(all.equals(parcels), "stream");
              }
            });
      }
    }
  }

  private static HttpServiceClient<Depot.Command> client(NettyServer server) {
    return MeshClient.builder(uri(server)).build().client(Depot.CONTRACT);
  }

  private static HttpRequest post(NettyServer server, Object body) {
    return HttpRequest.newBuilder(uri(server))
        .timeout(Duration.ofSeconds(10))
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofByteArray(Shipment.encode(body)))
        .build();
  }

  private static URI uri(NettyServer server) {
    return URI.create("http://127.0.0.1:" + server.port());
  }
}
