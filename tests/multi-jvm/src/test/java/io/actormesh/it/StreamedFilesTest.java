package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Program;
import io.actormesh.testkit.MeshCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests files that pass through the ingress of one node to a service on another. */
@Tag("full")
class StreamedFilesTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final byte[] FILE = new byte[20 * 1024 * 1024];
  private static final String FORM_START =
      """
      --b\r
      Content-Disposition: form-data; name="title"\r
      \r
      Plan\r
      --b\r
      Content-Disposition: form-data; name="file"; filename="a.bin"\r
      \r
      """;

  private static final Archive ARCHIVE = new Archive();
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    new Random(1).nextBytes(FILE);
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .environment(index -> Map.of("MESH_SERVICES", index == 1 ? "all" : "none"))
            .config("actormesh.ingress.auth.required = on")
            .each((node, index) -> ARCHIVE.declare(node))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  @BeforeEach
  void reset() {
    ARCHIVE.uploads.clear();
    ARCHIVE.produced.set(0);
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(mesh.uri(mesh.node(0), path))
        .header("X-Session", Archive.SESSION);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HTTP.send(request.build(), BodyHandlers.ofString());
  }

  private static HttpRequest.Builder form(String end) {
    return request("/files")
        .header("Content-Type", "multipart/form-data; boundary=b")
        .POST(
            BodyPublishers.concat(
                BodyPublishers.ofString(FORM_START),
                BodyPublishers.ofByteArray(FILE),
                BodyPublishers.ofString(end)));
  }

  private static CompletableFuture<Archive.Receipt> upload() throws InterruptedException {
    return requireNonNull(ARCHIVE.uploads.poll(30, SECONDS));
  }

  private static void assertReceivedWhole(String name) throws Exception {
    CRC32 checksum = new CRC32();
    checksum.update(FILE);
    assertThat(upload().get(30, SECONDS))
        .isEqualTo(new Archive.Receipt(name, FILE.length, checksum.getValue()));
  }

  private static void assertUploadFailed() throws InterruptedException {
    assertThat(upload()).failsWithin(30, SECONDS).withThrowableOfType(ExecutionException.class);
  }

  /** Sends the head of an upload of the file and its first chunk. */
  private static Socket startUpload(MeshNode node, String requestLine) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort().orElseThrow());
    socket.setSoTimeout(30_000);
    String head =
        requestLine
            + " HTTP/1.1\r\nHost: a\r\nX-Session: "
            + Archive.SESSION
            + "\r\nContent-Length: "
            + FILE.length
            + "\r\n\r\n";
    socket.getOutputStream().write(head.getBytes(UTF_8));
    socket.getOutputStream().write(FILE, 0, Archive.CHUNK_BYTES);
    await().until(() -> !ARCHIVE.uploads.isEmpty());
    return socket;
  }

  private static void finishUpload(Socket socket) throws IOException {
    socket.getOutputStream().write(FILE, Archive.CHUNK_BYTES, FILE.length - Archive.CHUNK_BYTES);
  }

  private static String statusLine(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(12), UTF_8);
  }

  @Test
  void rawBodyArrivesWhole() throws Exception {
    assertThat(send(request("/files/a").PUT(BodyPublishers.ofByteArray(FILE))).body())
        .contains("20971520");
    assertReceivedWhole("a");
  }

  @Test
  void filePartArrivesWithTheFieldsBeforeIt() throws Exception {
    assertThat(send(form("\r\n--b--\r\n")).body()).contains("20971520");
    assertReceivedWhole("Plan a.bin");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "\r\n--b\r\nContent-Disposition: form-data; name=\"title\"\r\n\r\nx\r\n--b--"})
  void invalidEndOfAFormFailsTheFile(String end) throws Exception {
    assertThat(send(form(end)).statusCode()).isEqualTo(400);
    assertUploadFailed();
  }

  @Test
  void disconnectFailsTheFile() throws Exception {
    startUpload(mesh.node(0), "PUT /files/a").close();
    assertUploadFailed();
  }

  @Test
  void earlyReplyFailsTheRestOfTheFile() throws Exception {
    try (Socket socket = startUpload(mesh.node(0), "POST /drops")) {
      assertThat(statusLine(socket)).isEqualTo("HTTP/1.1 202");
      assertUploadFailed();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--http1.1", "--http2-prior-knowledge"})
  void clientThatIsStillSendingReceivesAnEarlyReply(String protocol, @TempDir Path folder)
      throws IOException {
    Program curl =
        Program.of("curl", "-sS", "--noproxy", "*", protocol, "-w", "%{http_code}")
            .arguments(
                "-H",
                "X-Session: " + Archive.SESSION,
                "-T",
                Files.write(folder.resolve("file"), FILE).toString())
            .arguments(mesh.uri(mesh.node(0), "/skipped").toString());
    for (int i = 0; i < 5; i++) {
      assertThat(curl.run().assertSuccess()).isEqualToIgnoringNewLines("204");
    }
  }

  @Test
  void bodyOfUnknownLengthEndsAtTheLimit() throws Exception {
    byte[] large = new byte[Archive.MAX_BYTES + 1];
    assertThat(
            send(request("/files/a")
                    .PUT(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large))))
                .statusCode())
        .isEqualTo(413);
    assertUploadFailed();
  }

  @Test
  void uploadNeedsCredentials() throws Exception {
    HttpResponse<String> response =
        send(request("/files/a").setHeader("X-Session", "other").PUT(BodyPublishers.ofString("x")));
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(String.join(", ", response.headers().allValues("WWW-Authenticate")))
        .contains("Basic realm", "X-Session")
        .doesNotContain("Bearer");
    assertThat(ARCHIVE.uploads).isEmpty();
  }

  @Test
  void documentDescribesTheErrorsAndCredentialsOfTheApplication() throws Exception {
    String text = send(request("/openapi.json")).body();
    JsonNode document = new ObjectMapper().readTree(text);
    JsonNode put = document.at("/paths/~1files~1{name}/put");

    assertThat(text).doesNotContain("problem+json", "bearer");
    assertThat(document.at("/components/securitySchemes").toString())
        .contains("\"name\":\"X-Session\"", "\"scheme\":\"basic\"");
    assertThat(document.at("/components/schemas/ErrorBody/properties").fieldNames())
        .toIterable()
        .containsExactly("reason");
    assertThat(put.path("operationId").asText()).isEqualTo("putFile");
    assertThat(put.at("/requestBody/content").fieldNames())
        .toIterable()
        .containsExactly("application/octet-stream");
  }

  @Test
  void drainLetsAnUploadFinish() throws Exception {
    MeshNode ingress = mesh.start();
    mesh.awaitVisible("archive", 1);
    try (Socket socket = startUpload(ingress, "PUT /files/a")) {
      CompletableFuture<Void> drained = CompletableFuture.runAsync(() -> mesh.drain(ingress));
      await().until(() -> !ingress.ready());
      finishUpload(socket);
      assertThat(statusLine(socket)).isEqualTo("HTTP/1.1 200");
      assertReceivedWhole("a");
      drained.get(50, SECONDS);
    }
  }

  @Test
  void downloadIsProducedOnlyAsFastAsItIsRead() throws Exception {
    int chunks = 4_000;
    HttpResponse<InputStream> response =
        HTTP.send(
            request("/files/%C3%BC.png?chunks=" + chunks).build(), BodyHandlers.ofInputStream());
    assertThat(response.headers().firstValue("Content-Type")).hasValue("image/png");
    assertThat(response.headers().firstValue("Content-Disposition").orElseThrow())
        .endsWith("%C3%BC.png");
    try (InputStream body = response.body()) {
      for (int number = 1; number <= chunks; number++) {
        byte[] chunk = body.readNBytes(Archive.CHUNK_BYTES);
        assertThat(chunk[Archive.CHUNK_BYTES - 1]).isEqualTo((byte) number);
        assertThat(ARCHIVE.produced.get() - number).isLessThan(1_000);
      }
      assertThat(body.read()).isEqualTo(-1);
    }
  }

  @Test
  void failedDownloadDoesNotLookComplete() {
    assertThatThrownBy(() -> send(request("/files/damaged?chunks=5")))
        .isInstanceOf(IOException.class);
  }

  @Test
  void fileHasItsHeadersWithoutABody() throws Exception {
    HttpResponse<String> head =
        send(request("/files/a?chunks=2").method("HEAD", BodyPublishers.noBody()));
    assertThat(head.headers().firstValue("Content-Type")).hasValue("image/png");
    assertThat(send(request("/files/a?chunks=2").header("If-None-Match", "\"2\"")).statusCode())
        .isEqualTo(304);
    assertThat(send(request("/files/missing?chunks=2")).statusCode()).isEqualTo(404);
  }
}
