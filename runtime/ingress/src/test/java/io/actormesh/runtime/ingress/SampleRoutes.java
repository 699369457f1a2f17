package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The Pekko HTTP routes of an application, with counters that tests observe. */
final class SampleRoutes extends AllDirectives {

  static final int CHUNK = 64 * 1024;

  final AtomicLong downloaded = new AtomicLong();
  final AtomicLong uploaded = new AtomicLong();
  final AtomicInteger endedDownloads = new AtomicInteger();
  final AtomicInteger blocked = new AtomicInteger();

  /** Holds back the consumer of an upload, a blocking route and the end of a CSV download. */
  volatile CompletableFuture<String> gate = CompletableFuture.completedFuture("open");

  private final Path files;

  SampleRoutes(Path files) {
    this.files = files;
  }

  List<Route> all() {
    return List.of(api(), transfers(), faults());
  }

  private Route api() {
    return concat(
        path(
            PathMatchers.segment("export")
                .slash(PathMatchers.segment(Pattern.compile("(\\d+)\\.csv"))),
            id ->
                get(
                    () ->
                        complete(HttpEntities.createChunked(ContentTypes.TEXT_CSV_UTF8, csv(id))))),
        path("login", () -> post(() -> formField("user", user -> complete("Hello, " + user)))),
        path("text", () -> entity(Unmarshaller.entityToString(), text -> complete(text))),
        path("cookie", () -> cookie("theme", theme -> complete(theme.value()))),
        path("webhook", () -> headerValueByName("X-Signature", this::webhook)),
        path(
            "multipart",
            () ->
                withSizeLimit(
                    1 << 20,
                    () ->
                        fileUpload(
                            "file", (info, bytes) -> size(bytes, info.getFileName() + " ")))),
        pathPrefix("static", () -> getFromDirectory(files.toString())),
        path("socket", () -> handleWebSocketMessages(Flow.create())),
        path("options", () -> options(() -> complete("application"))),
        path(PathMatchers.segment("orders").slash("7"), () -> complete("application")));
  }

  private Source<ByteString, ?> csv(String id) {
    return Source.single("id\n")
        .concat(Source.completionStage(gate).map(open -> id + "\n"))
        .map(ByteString::fromString);
  }

  private Route webhook(String signature) {
    return entity(
        Unmarshaller.entityToByteArray(),
        body ->
            complete(
                sign(body).equals(signature) ? StatusCodes.NO_CONTENT : StatusCodes.FORBIDDEN));
  }

  static String sign(byte[] body) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec("secret".getBytes(UTF_8), "HmacSHA256"));
      return HexFormat.of().formatHex(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private Route transfers() {
    return concat(
        path("upload", () -> withoutSizeLimit(() -> extractDataBytes(bytes -> size(bytes, "")))),
        path("limited", () -> extractDataBytes(bytes -> size(bytes, ""))),
        path("unread", () -> complete(StatusCodes.ACCEPTED, "unread")),
        path("download", () -> parameter("chunks", chunks -> download(Integer.parseInt(chunks)))),
        path(
            "events",
            () ->
                complete(
                    HttpEntities.createChunked(
                        MediaTypes.TEXT_EVENT_STREAM.toContentType(),
                        Source.single(ByteString.fromString("data: 1\n\n"))
                            .concat(Source.never())))),
        path(
            "declared",
            () ->
                parameter(
                    "length",
                    length ->
                        complete(
                            HttpEntities.create(
                                ContentTypes.TEXT_PLAIN_UTF8,
                                Long.parseLong(length),
                                Source.single(ByteString.fromString("12345")))))));
  }

  private Route size(Source<ByteString, ?> bytes, String prefix) {
    return extractMaterializer(
        materializer ->
            onSuccess(
                bytes
                    .mapAsync(1, chunk -> gate.thenApply(open -> chunk.size()))
                    .runFold(
                        0L,
                        (sum, size) -> {
                          uploaded.addAndGet(size);
                          return sum + size;
                        },
                        materializer),
                size -> complete(prefix + size)));
  }

  private Route download(int chunks) {
    ByteString chunk = ByteString.fromArray(new byte[CHUNK]);
    Source<ByteString, ?> data =
        Source.range(1, chunks)
            .map(
                index -> {
                  downloaded.addAndGet(CHUNK);
                  return chunk;
                })
            .watchTermination(
                (value, done) ->
                    done.whenComplete((end, failure) -> endedDownloads.incrementAndGet()));
    return complete(
        HttpEntities.create(ContentTypes.APPLICATION_OCTET_STREAM, (long) chunks * CHUNK, data));
  }

  private Route faults() {
    return concat(
        path(
            "thrown",
            () -> {
              throw overloaded();
            }),
        path(
            "failed",
            () ->
                completeWithFuture(
                    CompletableFuture.failedFuture(new CompletionException(overloaded())))),
        path(
            "bug",
            () -> {
              throw new IllegalStateException("password=hunter2");
            }),
        path(
            "error",
            () -> {
              throw new NoClassDefFoundError("password=hunter2");
            }),
        path(
            "header",
            () ->
                parameterMap(
                    headers ->
                        respondWithHeader(
                            RawHeader.create(
                                headers.getOrDefault("name", ""),
                                headers.getOrDefault("value", "")),
                            () -> complete("body")))),
        path("never", this::never),
        path(
            "custom-timeout",
            () ->
                withRequestTimeout(
                    Duration.ofMillis(50),
                    request -> HttpResponse.create().withStatus(StatusCodes.ENHANCE_YOUR_CALM),
                    this::never)),
        path("patient", () -> withoutRequestTimeout(() -> onSuccess(gate, open -> complete(open)))),
        path(
            "blocking",
            () -> {
              blocked.incrementAndGet();
              return complete(gate.join());
            }));
  }

  private Route never() {
    return completeWithFuture(new CompletableFuture<>());
  }

  private static MeshFailure overloaded() {
    return MeshFailure.of(
        new FailureDetail(
            FailureCode.OVERLOADED,
            "shop",
            "greet",
            "Busy.",
            List.of(),
            Started.NO,
            Duration.ofSeconds(2)));
  }
}
