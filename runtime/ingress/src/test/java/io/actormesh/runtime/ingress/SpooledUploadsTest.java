package io.actormesh.runtime.ingress;

import static io.actormesh.runtime.ingress.Uploads.END;
import static io.actormesh.runtime.ingress.Uploads.MULTIPART;
import static io.actormesh.runtime.ingress.Uploads.content;
import static io.actormesh.runtime.ingress.Uploads.field;
import static io.actormesh.runtime.ingress.Uploads.file;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.config.SpoolSettings;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.ingress.form.BodyChunks;
import io.actormesh.runtime.ingress.form.FormReader;
import io.actormesh.runtime.ingress.form.Spool;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests large files in forms, with a disk budget of 1 MiB. */
@Tag("full")
class SpooledUploadsTest {
  private static final String LARGE = content(300_000);
  private static final String OVER_BUDGET = content(1_500_000);
  private static final String PURPOSE = field("purpose", "batch");

  @TempDir static Path directory;
  private static IngressFixture ingress;

  /** The contents of the files that the service has read completely. */
  private final List<String> contents = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    ingress = Uploads.start(directory);
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @BeforeEach
  void readEveryFile() {
    ingress.gateway.messages.clear();
    ingress.gateway.respondWith(
        message ->
            Source.from(sourcesOf(message))
                .mapAsync(1, SpooledUploadsTest::read)
                .runForeach(contents::add, ingress.system)
                .thenApply(done -> done));
  }

  @AfterEach
  void everythingIsReleased() {
    await().until(() -> spooled() == 0 && ingress.reservedForBodies() == 0);
    assertThat(directory).isEmptyDirectory();
  }

  private static List<Source<byte[], NotUsed>> sourcesOf(Object message) {
    if (message instanceof Uploads.Store store) {
      return store.file().stream().map(FormFile::contents).toList();
    }
    if (message instanceof Uploads.Small small) {
      return List.of(Source.single(small.file()));
    }
    return List.of(
        message instanceof Uploads.Put put
            ? put.file().contents()
            : ((Uploads.Create) message).file());
  }

  private static CompletionStage<String> read(Source<byte[], NotUsed> file) {
    return file.runFold(
            new StringBuilder(),
            (all, bytes) -> all.append(new String(bytes, ISO_8859_1)),
            ingress.system)
        .thenApply(StringBuilder::toString);
  }

  private static long spooled() {
    return ingress.observer.spool.get().usedBytes();
  }

  private static <T> T received(Class<T> type) {
    assertThat(ingress.gateway.messages).hasSize(1);
    return type.cast(ingress.gateway.messages.get(0));
  }

  private static HttpResponse<String> send(String path, String type, String body, boolean chunked)
      throws Exception {
    var bytes = BodyPublishers.ofString(body, ISO_8859_1);
    return ingress.client.send(
        ingress
            .request("POST", path)
            .header("Content-Type", type)
            .POST(chunked ? BodyPublishers.fromPublisher(bytes) : bytes)
            .build(),
        BodyHandlers.ofString(ISO_8859_1));
  }

  private static HttpResponse<String> post(String path, String parts) throws Exception {
    return send(path, MULTIPART, parts + END, false);
  }

  private void assertRead(HttpResponse<String> response, String... expected) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    assertThat(contents.equals(List.of(expected))).as("the contents are intact").isTrue();
  }

  private static Socket startSpooling(String path, String content) throws IOException {
    Socket socket =
        Uploads.startUpload(ingress.ingress.port(), path, field("title", "a") + file(content));
    await().until(() -> spooled() > content.length() - 100_000);
    return socket;
  }

  @Test
  void filesArriveWithTheirNamesAndTypesInAnyOrder() throws Exception {
    String other = content(100_000);
    assertRead(
        post("/store", file(LARGE) + file("x") + field("title", "a") + file(other) + file("")),
        LARGE,
        "x",
        other,
        "");
    assertThat(received(Uploads.Store.class).file().get(2))
        .isEqualTo(FormFile.of("a.webm", "video/webm;codecs=vp8,opus", other.getBytes(ISO_8859_1)));
  }

  @Test
  void manySmallFilesAreNotLimitedLikeFields() throws Exception {
    String small = content(40_000);
    assertRead(post("/store", field("title", "a") + file(small).repeat(3)), small, small, small);
    assertThat(post("/store", field("title", small)).body())
        .contains("fields of the form", "ingress.max-body");
  }

  @Test
  void rawBodyBecomesAFile() throws Exception {
    assertRead(send("/raw", "image/png", LARGE, true), LARGE);
    assertThat(received(Uploads.Put.class).file().mediaType()).isEqualTo("image/png");
  }

  @Test
  void rawBodyThatCanNeverFitIsNotCalledAForm() throws Exception {
    assertThat(send("/raw", "image/png", OVER_BUDGET, true).body())
        .contains("The upload exceeds the node's disk budget");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nextUploadCanUseTheSpaceOfACompletedOne(boolean chunked) throws Exception {
    String file = content(700_000);
    assertRead(send("/raw", "image/png", file, chunked), file);
    assertRead(send("/raw", "image/png", file, chunked), file, file);
  }

  @Test
  void emptyPartWithoutAFileNameIsNoFile() throws Exception {
    String empty = field("file", "");
    String typed = empty.replace("\r\n\r\n\r\n", "\r\nContent-Type: image/png\r\n\r\n\r\n");
    assertRead(post("/store", field("title", "a") + empty + typed));
    assertThat(received(Uploads.Store.class).file()).isEmpty();
    assertThat(readForm(MULTIPART, empty + typed + END).join().files("file")).isEmpty();
  }

  @Test
  void textWithoutAFileNameIsNoFile() throws Exception {
    String text = field("file", "undefined");
    HttpResponse<String> response = post("/store", field("title", "a") + text);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("The part 'file' is text", "filename");
    Form form = readForm(MULTIPART, text + END).join();
    assertThat(form.file("file")).isEmpty();
    assertThat(form.field("file")).hasValue("undefined");
  }

  @Test
  void formWithoutAFileMayBeUrlEncoded() throws Exception {
    assertRead(send("/store", "application/x-www-form-urlencoded", "title=%C3%A9", false));
    assertThat(received(Uploads.Store.class).title()).isEqualTo("é");
  }

  @Test
  void byteArrayHasTheLimitOfItsRoute() throws Exception {
    assertRead(post("/small", file(content(150_000))), content(150_000));
    assertThat(send("/small", MULTIPART, file(LARGE) + END, true).body())
        .contains("MESH-BODY-TOO-LARGE", "maxBody");
  }

  @Test
  void fileIsReadableUntilAStreamedReplyEnds() throws Exception {
    ingress.gateway.respondWith(
        message -> completedFuture(((Uploads.Echo) message).file().contents()));
    assertThat(post("/echo", file(LARGE)).body().equals(LARGE)).isTrue();
    await().until(() -> spooled() == 0);
    assertThatThrownBy(() -> received(Uploads.Echo.class).file().open().readAllBytes())
        .isInstanceOf(IOException.class);
  }

  @Test
  void fieldsMayFollowAStreamedFile() throws Exception {
    assertRead(post("/create", file(LARGE) + PURPOSE + field("note", "late")), LARGE);
    assertThat(received(Uploads.Create.class))
        .extracting("purpose", "note", "type")
        .containsExactly("batch", Optional.of("late"), "video/webm;codecs=vp8,opus");
  }

  @Test
  void serviceIsNotCalledWithoutALateOptionalField() throws Exception {
    assertRead(post("/create", PURPOSE + file(LARGE) + field("note", "late")), LARGE);
    assertThat(received(Uploads.Create.class).note()).hasValue("late");
  }

  @Test
  void textInAnUndeclaredCharsetIsRejected() throws Exception {
    String fields = field("_charset_", "ISO-8859-1") + PURPOSE + field("note", "é");
    for (HttpResponse<String> response :
        List.of(
            post("/create", fields + file("x")),
            send(
                "/store",
                "application/x-www-form-urlencoded",
                "title=%E9&_charset_=latin1",
                false))) {
      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body()).contains("is not valid UTF-8", "Encode the text as UTF-8");
    }
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void fileStreamsIfNoFieldCanFollow() throws Exception {
    try (Socket socket =
        Uploads.startUpload(
            ingress.ingress.port(), "/create", PURPOSE + field("note", "a") + file(LARGE))) {
      await().until(() -> !ingress.gateway.messages.isEmpty());
      assertThat(spooled()).isZero();
      assertThat(Uploads.finishUpload(socket)).isEqualTo(204);
    }
  }

  @Test
  void secondStreamedFileIsRejectedBeforeTheCall() throws Exception {
    assertThat(post("/create", file(LARGE) + PURPOSE + file("x")).body())
        .contains("several parts named 'file'");
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void streamedFileNeedsNoRoomUnlessAFieldFollows(boolean chunked) throws Exception {
    assertRead(send("/create", MULTIPART, PURPOSE + file(OVER_BUDGET) + END, chunked), OVER_BUDGET);
    contents.clear();
    for (String parts :
        List.of(PURPOSE + file(OVER_BUDGET) + field("note", "late"), file(OVER_BUDGET) + PURPOSE)) {
      assertThat(send("/create", MULTIPART, parts + END, chunked).body())
          .contains("ingress.spool.max-size");
      await().until(() -> spooled() == 0);
    }
    assertThat(contents).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void formThatCanNeverFitIsNotRetryable(boolean chunked) throws Exception {
    HttpResponse<String> response = send("/store", MULTIPART, file(OVER_BUDGET) + END, chunked);
    assertThat(response.statusCode()).isEqualTo(413);
    assertThat(response.body()).contains("actormesh.ingress.spool.max-size");
  }

  @Test
  void fullSpoolRejectsUploadsUntilThereIsRoom() throws Exception {
    String form = field("title", "b") + file(content(700_000));
    try (Socket first = startSpooling("/store", content(900_000))) {
      HttpResponse<String> response = post("/store", form);
      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.headers().firstValue("Retry-After")).isPresent();
      assertThat(response.body()).contains("actormesh.ingress.spool.max-size");
      assertThat(Uploads.finishUpload(first)).isEqualTo(204);
    }
    await().until(() -> spooled() == 0);
    assertThat(post("/store", form).statusCode()).isEqualTo(204);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/store", "/create", "/echo"})
  void disconnectReleasesTheFile(String path) throws Exception {
    startSpooling(path, LARGE).close();
    await().until(() -> spooled() == 0);
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void stalledUploadTimesOutAndReleasesTheFile() throws Exception {
    try (IngressFixture impatient = Uploads.start(directory, Duration.ofMillis(500), 1 << 30)) {
      for (String path : List.of("/store", "/create")) {
        try (Socket socket =
            Uploads.startUpload(impatient.ingress.port(), path, file(content(70_000)))) {
          assertThat(Uploads.status(socket)).isEqualTo(408);
          await().until(() -> impatient.observer.spool.get().usedBytes() == 0);
        }
      }
    }
  }

  @Test
  void failedCallReleasesAnUnreadFile() throws Exception {
    ingress.gateway.failWith(new CancellationException());
    assertThat(post("/store", file(LARGE) + field("title", "a")).statusCode()).isEqualTo(499);
    assertThat(post("/create", file(LARGE) + PURPOSE).statusCode()).isEqualTo(499);
  }

  @Test
  void unusableDirectoryRejectsOnlyUploadsThatNeedIt() throws Exception {
    Files.delete(directory);
    try {
      assertRead(post("/create", PURPOSE + file(LARGE)), LARGE);
      HttpResponse<String> response = post("/store", field("title", "a") + file(LARGE));
      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.body())
          .contains("actormesh.ingress.spool.directory")
          .doesNotContain(directory.toString());
    } finally {
      Files.createDirectory(directory);
    }
  }

  private static CompletableFuture<Form> readForm(String type, String body) {
    Spool spool = new Spool(new SpoolSettings(directory, 0), Runnable::run);
    return new FormReader(spool, 1_000, Duration.ofSeconds(60))
        .read(BodyChunks.of(ByteString.fromString(body, ISO_8859_1)), type, size -> {})
        .form()
        .toCompletableFuture();
  }

  @Test
  void handlerReadsFieldsAndFilesOfEitherEncoding() {
    Form form =
        readForm(
                MULTIPART,
                field("a", new String("é".getBytes(UTF_8), ISO_8859_1))
                    + field("a", "2")
                    + file("x")
                    + END)
            .join();
    assertThat(form.names()).containsExactly("a", "file");
    assertThat(form.fields("a")).containsExactly("é", "2");
    assertThat(form.file("file").map(FormFile::name)).hasValue("a.webm");
    assertThat(form.field("file")).isEmpty();
    assertThat(readForm("application/x-www-form-urlencoded", "a=%C3%A9+1&a").join().fields("a"))
        .containsExactly("é 1", "");
    assertThat(readForm("application/x-www-form-urlencoded", "a=#1;2&a=3").join().fields("a"))
        .containsExactly("#1;2", "3");
  }

  @ParameterizedTest
  @CsvSource({"application/json, 415", "multipart/form-data, 400", MULTIPART + ", 400"})
  void handlerReceivesTheRejectionOfAnInvalidForm(String type, int status) {
    assertThatThrownBy(readForm(type, field("a", "é") + END)::join)
        .cause()
        .isInstanceOfSatisfying(
            InvalidRequestException.class, e -> assertThat(e.problem().status()).isEqualTo(status));
  }
}
