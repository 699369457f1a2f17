package io.actormesh.samples.gallery;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gallery's resumable uploads with the JDK's client. */
class TusServerTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String CHUNK_TYPE = "application/offset+octet-stream";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir static Path directory;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh = MeshCluster.builder().each((node, index) -> GalleryApp.declare(node, directory)).start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  @Test
  void describesItselfWithoutVersionCheck() {
    var response = send("OPTIONS", "/files", "", "Tus-Resumable", "9.0.0");

    assertThat(response.statusCode()).isEqualTo(204);
    assertThat(header(response, "Tus-Version")).isEqualTo("1.0.0");
    assertThat(header(response, "Tus-Extension")).isEqualTo("creation,termination");
    assertThat(header(response, "Tus-Max-Size")).isEqualTo("104857600");
  }

  @Test
  void storesAnUploadInSeveralRequests() {
    var created = send("POST", "/files", "", "Upload-Length", "5", "Upload-Metadata", "name YQ==");
    String upload = header(created, "Location");

    assertThat(created.statusCode()).isEqualTo(201);
    assertThat(header(patch(upload, 0, "he"), "Upload-Offset")).isEqualTo("2");
    var state = send("HEAD", upload, "");
    assertThat(header(state, "Upload-Offset")).isEqualTo("2");
    assertThat(header(state, "Upload-Length")).isEqualTo("5");
    assertThat(header(state, "Upload-Metadata")).isEqualTo("name YQ==");
    assertThat(header(state, "Cache-Control")).isEqualTo("no-store");
    assertThat(header(state, "Tus-Resumable")).isEqualTo("1.0.0");
    assertThat(patch(upload, 2, "llo").statusCode()).isEqualTo(204);
    assertThat(file(upload)).hasContent("hello");
  }

  @Test
  void rejectsAnInvalidCreation() {
    var outdated = send("POST", "/files", "", "Upload-Length", "5", "Tus-Resumable", "0.2.2");

    assertThat(outdated.statusCode()).isEqualTo(412);
    assertThat(header(outdated, "Tus-Version")).isEqualTo("1.0.0");
    assertThat(send("POST", "/files", "").statusCode()).isEqualTo(400);
    assertThat(send("POST", "/files", "", "Upload-Length", "-1").statusCode()).isEqualTo(400);
    assertThat(send("POST", "/files", "", "Upload-Length", "104857601").statusCode())
        .isEqualTo(413);
    assertThat(send("POST", "/files", "", "Upload-Length", "9".repeat(30)).statusCode())
        .isEqualTo(413);
  }

  @Test
  void invalidPatchChangesNothing() {
    String upload = create(5);

    assertThat(patch(upload, 1, "a").statusCode()).isEqualTo(409);
    assertThat(patch(upload, 0, "too long").statusCode()).isEqualTo(413);
    assertThat(send("PATCH", upload, "a", "Upload-Offset", "0").statusCode()).isEqualTo(415);
    assertThat(file(upload)).isEmptyFile();
  }

  @Test
  void deletesAnUpload() {
    String upload = create(5);

    assertThat(send("DELETE", upload, "").statusCode()).isEqualTo(204);

    assertThat(send("HEAD", upload, "").statusCode()).isEqualTo(404);
    assertThat(patch(upload, 0, "a").statusCode()).isEqualTo(404);
    assertThat(directory).isDirectoryNotContaining("glob:" + file(upload) + "*");
  }

  @Test
  void cannotReachOtherFiles() throws IOException {
    Path image = Files.createFile(directory.resolve("image.png"));

    for (String id : new String[] {"image.png", "..%2Fimage.png", "a%00b", "a".repeat(300)}) {
      assertThat(send("DELETE", "/files/" + id, "").statusCode()).as(id).isIn(400, 404);
    }
    assertThat(image).exists();
  }

  @Test
  void locksAnUploadUntilItsClientDisconnects() throws IOException {
    String upload = create(5);
    URI uri = mesh.uri(upload);

    try (Socket first = new Socket(uri.getHost(), uri.getPort())) {
      String incomplete =
          String.join(
              "\r\n",
              "PATCH " + upload + " HTTP/1.1",
              "Host: localhost",
              "Tus-Resumable: 1.0.0",
              "Upload-Offset: 0",
              "Content-Type: " + CHUNK_TYPE,
              "Content-Length: 5",
              "",
              "he");
      first.getOutputStream().write(incomplete.getBytes(US_ASCII));
      await().atMost(TIMEOUT).until(() -> Files.size(file(upload)) == 2);

      assertThat(patch(upload, 2, "llo").statusCode()).isEqualTo(423);
    }

    await().atMost(TIMEOUT).until(() -> patch(upload, 2, "llo").statusCode() == 204);
    assertThat(file(upload)).hasContent("hello");
  }

  private static Path file(String upload) {
    return directory.resolve(upload.substring("/files/".length()));
  }

  private static String create(int length) {
    return header(send("POST", "/files", "", "Upload-Length", "" + length), "Location");
  }

  private static HttpResponse<String> patch(String upload, int offset, String body) {
    return send("PATCH", upload, body, "Upload-Offset", "" + offset, "Content-Type", CHUNK_TYPE);
  }

  private static HttpResponse<String> send(
      String method, String path, String body, String... headers) {
    var request =
        HttpRequest.newBuilder(mesh.uri(path))
            .method(method, BodyPublishers.ofString(body))
            .header("Tus-Resumable", "1.0.0");
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    return HTTP.sendAsync(request.build(), BodyHandlers.ofString()).join();
  }

  private static String header(HttpResponse<?> response, String name) {
    return response
        .headers()
        .firstValue(name)
        .orElse("absent, with status " + response.statusCode());
  }
}
