package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.kubernetes.EndpointSlices;
import io.actormesh.membership.kubernetes.SliceEndpoint;
import io.actormesh.test.TcpRelay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the discovery of external services against a real API server, with the shipped RBAC. */
@Tag("full")
class EndpointSlicesTest {

  private static final String RESOURCES =
      """
      apiVersion: v1
      kind: Pod
      metadata: { name: billing-a, labels: { version: v2 } }
      spec:
        serviceAccountName: greeter
        containers: [{ name: billing, image: billing }]
      ---
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: { name: billing-1, labels: { kubernetes.io/service-name: billing } }
      addressType: IPv4
      ports: [{ name: grpc, port: 9090 }, { name: http, port: 8080 }]
      endpoints:
        - { addresses: [192.0.2.1], zone: east, targetRef: { kind: Pod, name: billing-a } }
        - { addresses: [192.0.2.2], conditions: { ready: false } }
        - { addresses: [192.0.2.3], conditions: { ready: false, serving: true, terminating: true } }
      """;

  @TempDir Path folder;

  @Test
  void listsAndWatchesEndpointsWithConditionsZonePodLabelsAndNamedPort() throws Exception {
    try (ApiServer server = ApiServer.start(folder)) {
      server.kubectl("create", "namespace", "shop");
      server.kubectl(
          "-n",
          "shop",
          "apply",
          "-f",
          Path.of("../../deploy/kubernetes/access.yaml").toAbsolutePath().toString());
      server.kubectl(
          "-n",
          "shop",
          "apply",
          "-f",
          Files.writeString(folder.resolve("billing.yaml"), RESOURCES).toString());
      Files.writeString(
          folder.resolve("token"), server.kubectl("-n", "shop", "create", "token", "greeter"));
      Files.writeString(folder.resolve("namespace"), "shop");

      List<SliceEndpoint> endpoints = lookUp(server, "billing", Optional.of("grpc"));

      assertThat(endpoints).extracting(SliceEndpoint::port).containsExactly(9090, 9090, 9090);
      assertThat(endpoints).extracting(SliceEndpoint::ready).containsExactly(true, false, false);
      assertThat(endpoints).extracting(SliceEndpoint::serving).containsExactly(true, false, true);
      assertThat(endpoints)
          .extracting(SliceEndpoint::terminating)
          .containsExactly(false, false, true);
      assertThat(endpoints.get(0).zone()).isEqualTo("east");
      assertThat(endpoints.get(0).labels()).containsEntry("version", "v2");
      assertThatThrownBy(() -> lookUp(server, "billing", Optional.empty()))
          .hasMessageContainingAll("several ports", "[grpc, http]");
      assertThatThrownBy(() -> lookUp(server, "billing.default", Optional.empty()))
          .hasMessageContainingAll("403", "endpointslices in namespace default");

      followsChanges(server);
    }
  }

  private void followsChanges(ApiServer server) throws Exception {
    try (TcpRelay network = new TcpRelay(server.port(), Duration.ZERO)) {
      EndpointSlices slices = slices(server, network.port(), "billing", Optional.of("grpc"));
      awaitAddress(slices, "192.0.2.1");
      replacePod(server, "192.0.2.4");
      awaitAddress(slices, "192.0.2.4");
      assertThat(slices.isWatching()).isTrue();
      assertThat(slices.warnings()).isEmpty();

      network.silenceOpenConnections();
      replacePod(server, "192.0.2.5");
      awaitAddress(slices, "192.0.2.5");
    }

    // This role can neither watch slices nor read pods.
    server.kubectl(
        "-n",
        "shop",
        "patch",
        "role",
        "greeter-finds-nodes",
        "-p",
        "rules: [{ apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list] }]");
    await()
        .untilAsserted(
            () ->
                assertThat(
                        server.kubectl(
                            "-n",
                            "shop",
                            "auth",
                            "can-i",
                            "--list",
                            "--as=system:serviceaccount:shop:greeter"))
                    .doesNotContain("pods"));
    EndpointSlices restricted = slices(server, server.port(), "billing", Optional.of("grpc"));
    awaitAddress(restricted, "192.0.2.5");
    replacePod(server, "192.0.2.6");
    awaitAddress(restricted, "192.0.2.6");
    assertThat(restricted.isWatching()).isFalse();
    await()
        .untilAsserted(
            () ->
                assertThat(restricted.warnings().toString())
                    .contains("watch verb", "without their labels"));
  }

  private static void replacePod(ApiServer server, String address) throws IOException {
    server.kubectl(
        "-n",
        "shop",
        "patch",
        "endpointslice",
        "billing-1",
        "--type=merge",
        "-p",
        "endpoints: [{ addresses: [%1$s], targetRef: { kind: Pod, name: pod-%1$s } }]"
            .formatted(address));
  }

  private static void awaitAddress(EndpointSlices slices, String address) {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(
            () ->
                slices.lookUp(Duration.ofSeconds(5)).toCompletableFuture().join().get(0).address(),
            address::equals);
  }

  private List<SliceEndpoint> lookUp(ApiServer server, String name, Optional<String> port) {
    EndpointSlices slices = slices(server, server.port(), name, port);
    // The first result does not wait for a slow read of the labels.
    return Stream.generate(() -> slices.lookUp(Duration.ofSeconds(20)).toCompletableFuture().join())
        .limit(3)
        .filter(found -> !found.get(0).labels().isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private EndpointSlices slices(ApiServer server, int apiPort, String name, Optional<String> port) {
    Config api =
        ConfigFactory.parseMap(
                Map.of(
                    "api-ca-path", server.caCertificate().toString(),
                    "api-token-path", folder.resolve("token").toString(),
                    "pod-namespace-path", folder.resolve("namespace").toString()))
            .withFallback(ConfigFactory.load().getConfig("pekko.discovery.kubernetes-api"));
    Map<String, String> environment =
        Map.of(
            "KUBERNETES_SERVICE_HOST",
            "127.0.0.1",
            "KUBERNETES_SERVICE_PORT",
            Integer.toString(apiPort));
    return new EndpointSlices(api, environment, name, port, ForkJoinPool.commonPool());
  }
}
