package io.actormesh.it;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A mesh of three nodes with different versions, zones and services, which provides varied data for
 * the dashboard and admin API tests.
 */
record ShopMesh(MeshCluster cluster) implements AutoCloseable {

  /**
   * Starts the mesh.
   *
   * @param name the cluster name, which additional nodes need in order to join
   * @param token the admin token that is required for changes
   */
  static ShopMesh start(String name, String token) {
    MeshCluster cluster =
        MeshCluster.builder()
            .nodes(3)
            .config("actormesh { admin.token = " + token + ", cluster.name = " + name + " }")
            .environment(
                index ->
                    Map.of(
                        "MESH_VERSION", index == 2 ? "2.0" : "1.0",
                        "MESH_ZONE", index == 0 ? "eu-1a" : "eu-1b"))
            .each(ShopMesh::configure)
            .start();
    cluster.awaitVisible("pricing", 3);
    return new ShopMesh(cluster);
  }

  private static void configure(MeshNodeBuilder node, int index) {
    node.hostWith(
            Shop.CHECKOUT,
            clients -> Shop.calling(clients, List.of(Shop.PRICING, Shop.INVENTORY, Shop.PAYMENTS)))
        .host(Shop.PRICING, Shop::leaf)
        .expose(Shop.CHECKOUT);
    if (index != 0) {
      node.host(Shop.INVENTORY, Shop::leaf);
    }
    if (index != 2) {
      node.host(Shop.PAYMENTS, Shop::leaf);
    }
  }

  void buy(int times) throws Exception {
    List<CompletableFuture<Shop.Bought>> calls = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      calls.add(
          cluster
              .client(Shop.CHECKOUT)
              .<Shop.Bought>ask(r -> new Shop.Buy("mug", r))
              .toCompletableFuture());
    }
    CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
  }

  /** Makes a call that receives no reply and fails at its deadline. */
  CompletableFuture<Shop.Bought> callWithoutReply(ServiceContract<Shop.Command> service) {
    // An instance rejects a call as overloaded if it has used most of its time before it starts.
    return cluster
        .client(service)
        .withDeadline(Duration.ofSeconds(2))
        .<Shop.Bought>ask(r -> new Shop.Buy("lost", r))
        .toCompletableFuture();
  }

  /** Returns the response of the first node's admin API for a path below {@code /mesh/v1/}. */
  JsonNode json(String path) throws IOException {
    return Http.json(uri("/mesh/v1/" + path));
  }

  /** Returns the URI of a path on the first node's admin port. */
  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + cluster.node(0).adminPort() + path);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
