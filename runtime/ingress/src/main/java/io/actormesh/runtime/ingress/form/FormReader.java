package io.actormesh.runtime.ingress.form;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.Form;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads whole forms. Thread-safe. */
public final class FormReader {
  private static final String MULTIPART = "multipart/form-data";

  /** The estimated heap size of the buffers of one reading, including its small files. */
  public static final int BUFFER_BYTES = 4 * PartReader.CHUNK_BYTES;

  /**
   * A form that is being read.
   *
   * @param form fails with {@link InvalidRequestException} if the form is rejected
   * @param release stops the reading and deletes the files; it may run more than once
   */
  public record Reading<T>(CompletionStage<T> form, Runnable release) {
    public <R> Reading<R> map(Function<T, R> function) {
      return new Reading<>(form.thenApply(function), release);
    }
  }

  private final Spool spool;

  private final long maxDiscardedBytes;
  private final Duration discardTimeout;

  /** Creates a reader that discards the rest of a rejected form within the given limits. */
  public FormReader(Spool spool, long maxDiscardedBytes, Duration discardTimeout) {
    this.spool = spool;

    this.maxDiscardedBytes = maxDiscardedBytes;
    this.discardTimeout = discardTimeout;
  }

  public Spool spool() {
    return spool;
  }

  public static boolean isMultipart(@Nullable String contentType) {
    return HeaderValue.parse(contentType).type().equals(MULTIPART);
  }

  /**
   * Reads a form of either encoding. An empty body of any other type is an empty form.
   *
   * @param reserve receives the size of the fields so far, and throws if they do not fit
   */
  public Reading<Form> read(BodyChunks body, @Nullable String contentType, LongConsumer reserve) {
    Map<String, List<String>> fields = new LinkedHashMap<>();
    Map<String, List<FormFile>> files = new LinkedHashMap<>();
    if (isMultipart(contentType)) {
      return readParts(body, requireNonNull(contentType), FormReader::storageOf, reserve)
          .map(
              parts -> {
                parts.fields().forEach(part -> add(fields, part.name(), part.text()));
                parts.forEachFile((name, file) -> add(files, name, file));
                return new Form(fields, files);
              });
    }
    LongConsumer reject =
        size -> {
          throw unsupported(requireNonNullElse(contentType, "application/octet-stream"));
        };
    return readBytes(body, UrlEncodedForm.matches(contentType) ? reserve : reject)
        .map(
            bytes -> {
              UrlEncodedForm.parse(bytes, contentType, (name, value) -> add(fields, name, value));
              return new Form(fields, files);
            });
  }

  private static <T> void add(Map<String, List<T>> values, String name, T value) {
    values.computeIfAbsent(name, first -> new ArrayList<>(1)).add(value);
  }

  private static FormParts.Storage storageOf(BodyPart.Start part) {
    return part.isFile() ? FormParts.Storage.FILE : FormParts.Storage.MEMORY;
  }

  /** Reads the parts of a multipart form. */
  public Reading<FormParts> readParts(
      BodyChunks body,
      String contentType,
      Function<BodyPart.Start, FormParts.Storage> storage,
      LongConsumer reserve) {
    PartReader reader;
    try {
      reader = PartReader.ofMultipart(body, contentType);
    } catch (InvalidRequestException noBoundary) {
      return reading(body, failedFuture(noBoundary), () -> {});
    }
    SpoolFile file = spool.newFile();
    FormParts parts = new FormParts(reader, file, storage, reserve);
    return reading(body, parts.readAll().thenApply(end -> parts), file::close);
  }

  /** Reads a raw body as the only file of a form. */
  public Reading<FormParts> readFile(
      BodyChunks body, @Nullable String contentType, LongConsumer reserve) {
    PartReader reader = PartReader.ofRawBody(body);
    SpoolFile file = spool.newFile();
    FormParts parts = new FormParts(reader, file, any -> FormParts.Storage.FILE, reserve);
    return reading(
        body,
        completedFuture(new BodyPart.Start("", "", contentType))
            .thenCompose(parts::collect)
            .thenApply(end -> parts),
        file::close);
  }

  /** Reads a body into memory. */
  public Reading<byte[]> readBytes(BodyChunks body, LongConsumer reserve) {
    PartReader reader = PartReader.ofRawBody(body);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Function<BodyPart, Optional<byte[]>> collect =
        event -> {
          if (!(event instanceof BodyPart.Data data)) {
            return Optional.of(bytes.toByteArray());
          }
          reserve.accept((long) bytes.size() + data.bytes().size());
          bytes.writeBytes(data.bytes().toArrayUnsafe());
          return Optional.empty();
        };
    return reading(body, Stages.repeat(() -> reader.next().thenApply(collect)), () -> {});
  }

  private static InvalidRequestException unsupported(String type) {
    return new InvalidRequestException(
        ProblemDetails.of(
            FailureCode.MEDIA_TYPE,
            "Unsupported Content-Type "
                + type
                + " (expected: "
                + UrlEncodedForm.MEDIA_TYPE
                + " or "
                + MULTIPART
                + ")."));
  }

  private <T> Reading<T> reading(BodyChunks body, CompletionStage<T> form, Runnable deleteFiles) {
    return new Reading<>(
        form.exceptionallyCompose(
            failure -> {
              deleteFiles.run();
              // Many clients lose a response that arrives while they are still sending.
              return body.discard(maxDiscardedBytes, discardTimeout)
                  .handle((done, ignored) -> failure)
                  .thenCompose(CompletableFuture::failedFuture);
            }),
        () -> {
          body.cancel();
          deleteFiles.run();
        });
  }
}
