package io.actormesh.it;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests files that one node spools and that services on the same node or on others read. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SpooledFilesTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final byte[] LARGE = Scans.random(9 * 1024 * 1024 + 1);
  private static final byte[][] FILES = {LARGE, Scans.random(10), {}, Scans.random(1024 * 1024)};
  private static final Scans SCANS = new Scans();

  private static final int GATEWAY = 0;
  private static final int FRONT = 1;
  private static final int BACK = 2;

  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(3)
            .environment(
                i -> Map.of("MESH_SERVICES", i == FRONT ? "front" : i == BACK ? "back" : "none"))
            .config(
                "actormesh.services.back.codec = kryo, actormesh.drain { patience = 60s, grace-period = 90s }")
            .each((node, index) -> SCANS.declare(node))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static CompletableFuture<HttpResponse<String>> post(
      MeshNode node, String path, byte[]... files) {
    return HTTP.sendAsync(Scans.form(mesh.uri(node, path), files), BodyHandlers.ofString());
  }

  private static Scans.Hold held() throws InterruptedException {
    return requireNonNull(SCANS.held.poll(60, SECONDS));
  }

  @ParameterizedTest
  @ValueSource(ints = {GATEWAY, FRONT, BACK})
  void filesCanBeReadRepeatedlyAndPassedOn(int ingress) {
    for (String path : List.of("/check", "/forward")) {
      assertThat(post(mesh.node(ingress), path, FILES).join().body())
          .isEqualTo(Scans.expected(FILES));
    }
  }

  @Test
  void smallFilesCanTogetherExceedTheMaximumSizeOfAMessage() {
    byte[][] files = new byte[90][];
    Arrays.setAll(files, i -> Scans.random(60_000 + i));

    assertThat(post(mesh.node(GATEWAY), "/check", files).join().body())
        .isEqualTo(Scans.expected(files));
  }

  @ParameterizedTest
  @ValueSource(ints = {GATEWAY, FRONT})
  void streamedReplyCanReadTheFile(int ingress) throws Exception {
    HttpResponse<byte[]> response =
        HTTP.send(
            Scans.form(mesh.uri(mesh.node(ingress), "/echo"), LARGE), BodyHandlers.ofByteArray());

    assertThat(Arrays.mismatch(response.body(), LARGE)).isEqualTo(-1);
  }

  @Test
  void retryReadsTheFilesAgain() {
    try (MeshCluster other =
        MeshCluster.builder()
            .nodes(3)
            .environment(i -> Map.of("MESH_SERVICES", i == GATEWAY ? "none" : "front"))
            .config("actormesh.services.front { retry.failures = on, codec = cbor }")
            .each((node, index) -> SCANS.declare(node))
            .start()) {
      other.awaitVisible("front", 2);
      var request = Scans.form(other.uri(other.node(GATEWAY), "/flaky"), FILES);

      assertThat(HTTP.sendAsync(request, BodyHandlers.ofString()).join().body())
          .isEqualTo(Scans.expected(FILES));
      assertThat(SCANS.attempts).hasValue(2);
    }
  }

  @Test
  void manyReadersShareTheLink() throws Exception {
    byte[] contents = FILES[3];
    var response = post(mesh.node(GATEWAY), "/hold", contents);
    Scans.Hold hold = held();

    var reads =
        Stream.generate(() -> Scans.read(hold.files(), mesh.node(FRONT).system()))
            .limit(100)
            .toList();

    String expected = Scans.readBlocking(FormFile.of("f0", "", contents));
    for (var read : reads) {
      assertThat(read.toCompletableFuture().get(60, SECONDS)).isEqualTo(expected);
    }
    hold.replyTo().tell(Done.getInstance());
    assertThat(response.join().statusCode()).isEqualTo(204);
  }

  @ParameterizedTest
  @ValueSource(ints = {GATEWAY, FRONT})
  void readingAfterTheRequestFails(int ingress) throws Exception {
    var response = post(mesh.node(ingress), "/hold", LARGE);
    Scans.Hold hold = held();
    hold.replyTo().tell(Done.getInstance());
    assertThat(response.join().statusCode()).isEqualTo(204);

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> Scans.readBlocking(hold.files()))
                    .hasMessageContaining("only until its HTTP request ends"));
    assertThat(Scans.read(hold.files(), mesh.node(FRONT).system()))
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withCauseInstanceOf(IOException.class);
  }

  @Test
  void fingerprintDependsOnTheContentsAndNotOnTheirLocation() throws Exception {
    var response = post(mesh.node(GATEWAY), "/hold", LARGE);
    Scans.Hold hold = held();
    hold.replyTo().tell(Done.getInstance());
    assertThat(response.join().statusCode()).isEqualTo(204);
    MessageFingerprint fingerprint =
        new MessageFingerprint(Scans.FRONT.operationOf(hold).message());
    byte[] changed = LARGE.clone();
    changed[changed.length - 1]++;
    String type = hold.files().mediaType();

    assertThat((Object) fingerprint.of(hold, ""))
        .isEqualTo(
            fingerprint.of(new Scans.Hold(FormFile.of("f0", type, LARGE), hold.replyTo()), ""))
        .isNotEqualTo(
            fingerprint.of(new Scans.Hold(FormFile.of("f0", type, changed), hold.replyTo()), ""));
  }

  @Test
  void drainingNodeServesTheFilesOfItsRequestsInFlight() throws Exception {
    MeshNode gateway = mesh.start();
    var response = post(gateway, "/hold", FILES[3]);
    Scans.Hold hold = held();

    var drained = CompletableFuture.runAsync(() -> mesh.drain(gateway));
    await().atMost(Duration.ofMinutes(1)).until(() -> !gateway.ready());

    assertThat(hold.files().open().readAllBytes()).isEqualTo(FILES[3]);
    hold.replyTo().tell(Done.getInstance());
    assertThat(response.join().statusCode()).isEqualTo(204);
    drained.get(60, SECONDS);
  }

  @Test
  @Order(Integer.MAX_VALUE) // A dead member would delay the start of another node.
  void readFailsIfTheReceivingNodeDies() throws Exception {
    MeshNode gateway = mesh.start();
    var unused = post(gateway, "/hold", LARGE);
    Scans.Hold hold = held();
    InputStream in = hold.files().open();
    assertThat(in.readNBytes(10)).isEqualTo(Arrays.copyOf(LARGE, 10));

    mesh.kill(gateway);

    assertThatThrownBy(in::readAllBytes)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("upload the file again");
    hold.replyTo().tell(Done.getInstance());
  }
}
