package io.actormesh.testkit;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.controller.PolicyOutcome;
import io.actormesh.runtime.health.HealthResult;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.OpenSsl;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Two single-node clusters that name each other. West exports {@code depot}, {@code spare}, {@code
 * twin} and {@code feed}, and also hosts {@code private}. Of these, east hosts only {@code twin}.
 */
final class TwoClusters implements AutoCloseable {

  static final ServiceContract<Depot.Command> SPARE = Depot.contract("spare");
  static final ServiceContract<Depot.Command> TWIN = Depot.contract("twin");
  static final ServiceContract<Depot.Command> PRIVATE = Depot.contract("private");
  static final ServiceContract<Depot.Command> SINGLE = Depot.contract("single");

  final Queue<Depot.Command> received = new ConcurrentLinkedQueue<>();
  final StreamDepot feed = new StreamDepot();
  final OpenSsl certificates;
  final int eastPort = UnusedPorts.next();
  final int westPort = UnusedPorts.next();
  final MeshCluster east;
  MeshCluster west;

  /** The result of the health check of {@code twin} in east. */
  volatile HealthResult twinHealth = HealthResult.ok();

  TwoClusters(Path folder) throws IOException, InterruptedException {
    certificates = OpenSsl.in(folder);
    certificates.authority("ca");
    certificates.authority("other-ca");
    for (String name : List.of("east", "west", "customer")) {
      certificates.signed("ca", name, "/CN=" + name, "subjectAltName=IP:127.0.0.1");
    }
    certificates.signed("other-ca", "unrelated", "/CN=east", "subjectAltName=IP:127.0.0.1");
    west = startWest();
    east =
        MeshCluster.builder()
            .config(config("east", eastPort, "west", westPort))
            .each(
                (node, index) ->
                    node.expose(Depot.CONTRACT)
                        .expose(SPARE)
                        .expose(StreamDepot.CONTRACT)
                        .host(TWIN, () -> Depot.create("east", received))
                        .check(TWIN, "switch", () -> CompletableFuture.completedFuture(twinHealth))
                        .host(SINGLE, Placement.single(), () -> Depot.create("east", received)))
            .start();
  }

  MeshCluster startWest() {
    return MeshCluster.builder()
        .config(config("west", westPort, "east", eastPort))
        .each(
            (node, index) -> {
              for (ServiceContract<Depot.Command> contract :
                  List.of(Depot.CONTRACT, SPARE, TWIN, PRIVATE)) {
                node.host(contract, () -> Depot.create("west", received));
              }
              node.expose(Depot.CONTRACT).host(StreamDepot.CONTRACT, feed::create);
            })
        .start();
  }

  private String config(String self, int port, String other, int otherPort) {
    return """
    actormesh {
      ingress { port = PORT, tls { certificate-file = "DIR/SELF.pem", key-file = "DIR/SELF.key" } }
      remote-clusters {
        default { authority-file = "DIR/ca.pem", certificate-file = "DIR/SELF.pem", key-file = "DIR/SELF.key" }
        OTHER { addresses = ["127.0.0.1:REMOTE"], client-name = OTHER, exports = [depot, spare, twin, feed] }
        default.reload-interval = 100 ms
      }
      ingress.tls.reload-interval = 100 ms
      services.twin.health.interval = 100 ms
      services.default { failover.clusters = [OTHER], deadline = 20 s, throttle.fail-fast-after = 300 ms }
    }
    """
        .replace("PORT", Integer.toString(port))
        .replace("REMOTE", Integer.toString(otherPort))
        .replace("SELF", self)
        .replace("OTHER", other)
        .replace("DIR", certificates.folder().toString());
  }

  static PolicyOutcome setPolicy(MeshCluster mesh, String service, String text) throws Exception {
    PolicyChange change =
        new PolicyChange(service, text, false, PolicyChange.ANY, "test", Duration.ofSeconds(10));
    return mesh.node(0).controller().change(change).toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  /**
   * Sends a request to the ingress of west as an HTTPS client with the given certificate, if any.
   */
  HttpResponse<String> requestWest(
      @Nullable String client, String path, byte @Nullable [] body, String... headers)
      throws Exception {
    Path ca = certificates.file("ca.pem");
    CredentialFiles files =
        client == null
            ? CredentialFiles.ofClient(ca)
            : new CredentialFiles(
                Optional.of(certificates.file(client + ".pem")),
                Optional.of(certificates.file(client + ".key")),
                Optional.of(ca),
                false);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + westPort + path))
            .timeout(Duration.ofSeconds(20));
    if (body != null) {
      request.POST(HttpRequest.BodyPublishers.ofByteArray(body));
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HttpClient.newBuilder()
        .sslContext(Credentials.read(files, Instant.now()).context())
        .build()
        .send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  static String admin(MeshCluster mesh, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @Override
  public void close() {
    east.close();
    west.close();
  }
}
