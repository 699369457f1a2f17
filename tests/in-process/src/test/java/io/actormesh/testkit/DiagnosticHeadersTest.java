package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which clients may inject faults and request explanations. */
@Tag("extended")
class DiagnosticHeadersTest {

  private static final String READ = "r".repeat(16);
  private static final String WRITE = "w".repeat(16);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static MeshCluster mesh;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    Path tokens =
        Files.write(folder.resolve("tokens"), List.of("viewer read " + READ, "ops write " + WRITE));
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh {
                  admin.token-file = "%s"
                  external.site.endpoints = [{ address = "127.0.0.1:%d" }]
                  ingress.proxy = [{ prefix = "/", service = site }]
                }
                """
                    .formatted(tokens, UnusedPorts.next()))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static String send(String... headers) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).httpPort().orElseThrow() + "/");
    return HTTP.send(HttpRequest.newBuilder(uri).headers(headers).build(), BodyHandlers.ofString())
        .body();
  }

  private static String sendThroughProxy(String... headers) throws Exception {
    return send(
        Stream.concat(Stream.of("X-Forwarded-For", "127.0.0.1"), Stream.of(headers))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({"Mesh-Fault, site=refuse", "baggage, mesh-fault=site%3Drefuse"})
  void faultNeedsALocalClientOrAWriteToken(String name, String value) throws Exception {
    String authorization = "Mesh-Fault-Authorization";
    assertThat(send(name, value)).contains("MESH-INJECTED");
    assertThat(sendThroughProxy(name, value)).contains("MESH-FORBIDDEN", authorization);
    assertThat(sendThroughProxy(name, value, authorization, "Bearer " + READ))
        .contains("MESH-FORBIDDEN");
    assertThat(sendThroughProxy(name, value, authorization, "Bearer " + WRITE))
        .contains("MESH-INJECTED");
  }

  @Test
  void explanationNeedsALocalClientOrAnyToken() throws Exception {
    assertThat(send("X-Mesh-Explain", "1")).doesNotContain("MESH-FORBIDDEN");
    assertThat(sendThroughProxy("X-Mesh-Explain", "1")).contains("MESH-FORBIDDEN");
    assertThat(sendThroughProxy("X-Mesh-Explain", "Bearer " + READ))
        .doesNotContain("MESH-FORBIDDEN");
  }
}
