package io.actormesh.membership.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.roster.Roster.Status;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.OpenSsl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which resources discovery requests from a simulated API server. */
class KubernetesRequestsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String BY_NAME = "fieldSelector=metadata.name=";

  /** The queries of the requests for pods. */
  private final List<String> podQueries = new CopyOnWriteArrayList<>();

  private volatile UnaryOperator<String> pods = query -> "";
  private volatile UnaryOperator<String> slices = query -> "";

  @TempDir private Path folder;
  private HttpsServer server;

  @BeforeEach
  void start() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.signed("ca", "api", "/CN=api", "subjectAltName=IP:127.0.0.1");
    Files.writeString(folder.resolve("token"), "pod-token");
    CredentialFiles files =
        CredentialFiles.ofServer(openssl.file("api.pem"), openssl.file("api.key"));
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(Credentials.read(files, InstantSource.system().instant()).context()));
    server.createContext("/", this::serve);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void eachPodOfAServiceIsRequestedOnceByName() {
    pods =
        query ->
            page("", "{'metadata': {'labels': {'pod': '" + query.replace(BY_NAME, "") + "'}}}");
    EndpointSlices service =
        new EndpointSlices(
            config(), environment(), "billing.shop", Optional.empty(), ForkJoinPool.commonPool());

    slices = query -> query.contains("continue=2") ? slice("", 6, 10) : slice("2", 0, 6);
    awaitLabels(service, 0, 10);
    slices = query -> slice("", 2, 12);
    awaitLabels(service, 2, 12);

    assertThat(podQueries)
        .hasSize(12)
        .doesNotHaveDuplicates()
        .allMatch(query -> query.startsWith(BY_NAME));
  }

  @Test
  void nodesAreListedInPagesWithoutFinishedPods() {
    pods =
        query ->
            query.endsWith("continue=2")
                ? page("", "{'metadata': {'name': 'b'}}")
                : page("2", "{'metadata': {'name': 'a'}}");
    KubernetesApi api =
        new KubernetesApi(KubernetesSettings.from(config(), environment()), Runnable::run);

    assertThat(api.pods("shop", "app=greeter", TIMEOUT).join())
        .map(Pod::name)
        .containsExactly("a", "b");
    String query =
        "labelSelector=app=greeter&fieldSelector=status.phase!=Failed,status.phase!=Succeeded"
            + "&limit=200";
    assertThat(podQueries).containsExactly(query, query + "&continue=2");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 40})
  void oneWatchFindsADeletionAlthoughTheHistoryKeepsExpiring(int expiredPerRequest) {
    AtomicLong history = new AtomicLong(1000);
    long deletion = 1001 + 10L * expiredPerRequest;
    pods =
        query -> {
          if (!query.contains("watch=true")) {
            return page("", "");
          }
          long oldest = history.addAndGet(expiredPerRequest);
          long version = Long.parseLong(query.replaceAll(".*resourceVersion=(\\d+).*", "$1"));
          if (version < oldest) {
            return "{'type': 'ERROR', 'object': {'code': 410, 'message': 'too old resource version: "
                + version
                + " ("
                + oldest
                + ")'}}\n";
          }
          return version >= deletion
              ? "\n"
              : "{'type': 'DELETED', 'object': {'metadata': {'uid': 'u', 'deletionTimestamp': '2027-01-01T00:00:00Z'},"
                  + " 'status': {'containerStatuses': [{'name': 'main', 'state': {'terminated': {}}}]}}}\n";
        };
    KubernetesApi api =
        new KubernetesApi(
            KubernetesSettings.from(config(), environment()), ForkJoinPool.commonPool());
    PodStatuses statuses = new PodStatuses(api, Optional.empty(), Optional.empty(), TIMEOUT);
    var member = new MeshLease.Member(MeshLeaseOwnersTest.PROCESS, "killed", "killed", "u", null);

    statuses.watch("greeter");

    await()
        .untilAsserted(
            () ->
                assertThat(statuses.of(List.of(member), "greeter").join())
                    .containsEntry("u", Status.STOPPED));
  }

  @Test
  void watchThatAlwaysExpiresStartsAtThePresent() {
    WatchPosition position = WatchPosition.BEGINNING;
    List<String> versions = new ArrayList<>();
    for (int oldest = 100; !position.isPresent(); oldest += 100) {
      position = position.afterExpiration("too old resource version: 1 (" + oldest + ")");
      versions.add(position.version());
    }

    assertThat(versions).containsExactly("100", "400", "700", "1200", "2100", "");
    assertThat(WatchPosition.BEGINNING.afterExpiration("compacted").isPresent()).isTrue();
  }

  private static void awaitLabels(EndpointSlices service, int from, int to) {
    await()
        .untilAsserted(
            () ->
                assertThat(service.lookUp(TIMEOUT).toCompletableFuture().join())
                    .map(endpoint -> endpoint.labels().getOrDefault("pod", ""))
                    .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(from, to).mapToObj(i -> "p" + i).toList()));
  }

  private static String slice(String next, int from, int to) {
    String endpoints =
        IntStream.range(from, to)
            .mapToObj(i -> "{'targetRef': {'kind': 'Pod', 'name': 'p" + i + "'}}")
            .collect(Collectors.joining(","));
    return page(next, "{'endpoints': [" + endpoints + "]}");
  }

  /** Returns a page without a resource version, so that no watch starts. */
  private static String page(String next, String item) {
    return "{'metadata': {'continue': '" + next + "'}, 'items': [" + item + "]}";
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String query = String.valueOf(exchange.getRequestURI().getQuery());
      boolean forPods = exchange.getRequestURI().getPath().endsWith("/pods");
      if (forPods) {
        podQueries.add(query);
      }
      byte[] body = (forPods ? pods : slices).apply(query).replace('\'', '"').getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Map<String, String> environment() {
    return Map.of(
        "KUBERNETES_SERVICE_HOST",
        "127.0.0.1",
        "KUBERNETES_SERVICE_PORT",
        Integer.toString(server.getAddress().getPort()));
  }

  private Config config() {
    return ConfigFactory.parseMap(
            Map.of(
                "api-ca-path", folder.resolve("ca.pem").toString(),
                "api-token-path", folder.resolve("token").toString()))
        .withFallback(ConfigFactory.load().getConfig("pekko.discovery.kubernetes-api"));
  }
}
