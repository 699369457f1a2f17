package io.actormesh.samples.pipeline;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.throttle.Rate;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Source;

/** A node that sends numbered jobs to the {@link Partner}, within a quota that all nodes share. */
final class Worker {

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final MeshNode node;
  private final URI partner;

  private Worker(MeshNode node, URI partner) {
    this.node = node;
    this.partner = partner;
  }

  /** Starts a node, and sends jobs until the node stops or a call fails. */
  static void run(URI partner) {
    try (MeshNode node = MeshNode.builder().start()) {
      new Worker(node, partner).sendJobs().toCompletableFuture().join();
    }
  }

  private CompletionStage<Done> sendJobs() {
    return Source.range(1, Integer.MAX_VALUE)
        .via(node.throttle("partner", Rate.perSecond(100)))
        .mapAsync(8, this::callPartner)
        .run(node.system())
        .exceptionally(
            failure -> {
              System.out.println("The pipeline has stopped: " + failure);
              return Done.getInstance();
            });
  }

  private CompletionStage<HttpResponse<Void>> callPartner(int job) {
    HttpRequest request =
        HttpRequest.newBuilder(partner.resolve("/" + node.name() + "/" + job))
            .timeout(Duration.ofSeconds(30))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.discarding());
  }
}
