package io.actormesh.samples.feed;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;

/**
 * A node that hosts the feed and exposes it over HTTP. A mesh must have only one instance of the
 * feed. To serve more readers, start additional nodes with {@code MESH_SERVICES=none}, which then
 * act only as ingresses.
 */
public final class FeedApp {

  private FeedApp() {}

  public static void main(String[] args) {
    MeshNode node = feed().start();
    System.out.println(node.name() + " has started");
  }

  static MeshNodeBuilder feed() {
    return MeshNode.builder()
        .host(Feed.CONTRACT, () -> Feed.create(1_000 * System.currentTimeMillis()))
        .expose(
            Feed.CONTRACT,
            http ->
                http.get("/feed", Feed.Read.class)
                    .sse(Feed.Read.class, event -> event.id("number"))
                    .post("/feed", Feed.Publish.class));
  }
}
