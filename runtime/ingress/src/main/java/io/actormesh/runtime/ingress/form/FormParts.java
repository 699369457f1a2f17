package io.actormesh.runtime.ingress.form;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.contract.FormFile;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Collects the parts of a multipart form. Its methods run one after another. */
public final class FormParts {
  /** The estimated heap overhead of each part. */
  private static final int BYTES_PER_PART = 64;

  /** The way in which the content of a part is kept. */
  public enum Storage {
    MEMORY,
    /**
     * The part becomes a {@link FormFile}, which is spooled if it is large. An empty part without a
     * file name is omitted.
     */
    FILE,
    /** The part is reported without its content. */
    NONE
  }

  private final PartReader reader;
  private final SpoolFile spool;
  private final Function<BodyPart.Start, Storage> storage;
  private final LongConsumer reserve;
  private final List<FormPart> fields = new ArrayList<>();
  private final List<Map.Entry<String, FormFile>> files = new ArrayList<>();
  private long fieldBytes;

  /** The bytes that further files may keep in memory. */
  private int fileMemory = PartReader.CHUNK_BYTES;

  /**
   * Creates an empty form.
   *
   * @param reserve receives the size of the fields so far, and throws if they do not fit
   */
  public FormParts(
      PartReader reader,
      SpoolFile spool,
      Function<BodyPart.Start, Storage> storage,
      LongConsumer reserve) {
    this.reader = reader;
    this.spool = spool;
    this.storage = storage;
    this.reserve = reserve;
  }

  /** Collects all remaining parts. */
  public CompletionStage<?> readAll() {
    return readUntil(null);
  }

  /**
   * Collects parts until one with the given name starts or the body ends, and returns that event.
   */
  CompletionStage<BodyPart> readUntil(@Nullable String name) {
    return Stages.repeat(
        () ->
            reader
                .next()
                .thenCompose(
                    event ->
                        event instanceof BodyPart.Start part && !part.name().equals(name)
                            ? collect(part).thenApply(done -> Optional.empty())
                            : completedFuture(Optional.of(event))));
  }

  /** Collects the content of a part that has started. */
  CompletionStage<?> collect(BodyPart.Start part) {
    hold(
        BYTES_PER_PART
            + part.name().length()
            + requireNonNullElse(part.fileName(), "").length()
            + requireNonNullElse(part.mediaType(), "").length());
    Storage kind = storage.apply(part);
    if (kind == Storage.FILE) {
      FileContent content = FileContent.forFormFile(spool);
      return readContent(content::add)
          .thenCompose(done -> content.toFile(part, fileMemory))
          .thenAccept(
              file -> {
                fileMemory -= content.heldBytes();
                if (file.size() > 0 || part.fileName() != null) {
                  files.add(Map.entry(part.name(), file));
                }
              });
    }
    // A copy, because a slice would retain the whole chunk in which it has arrived.
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    return readContent(
            bytes -> {
              if (kind == Storage.MEMORY) {
                hold(bytes.size());
                content.writeBytes(bytes.toArrayUnsafe());
              }
              return completedFuture(true);
            })
        .thenRun(() -> addField(part, ByteString.fromArrayUnsafe(content.toByteArray())));
  }

  private void addField(BodyPart.Start part, ByteString bytes) {
    fields.add(new FormPart(part.name(), part.fileName(), part.mediaType(), bytes));
  }

  private void hold(int bytes) {
    fieldBytes += bytes;
    reserve.accept(fieldBytes);
  }

  /** Passes the rest of the current part to a consumer, and waits for it after each chunk. */
  CompletionStage<?> readContent(Function<ByteString, CompletionStage<?>> consumer) {
    return Stages.<BodyPart>repeat(
        () ->
            reader
                .next()
                .thenCompose(
                    event ->
                        event instanceof BodyPart.Data data
                            ? consumer.apply(data.bytes()).thenApply(done -> Optional.empty())
                            : completedFuture(Optional.of(event))));
  }

  /** Returns the collected parts other than the files, in order. */
  public List<FormPart> fields() {
    return List.copyOf(fields);
  }

  /** Passes each collected file and the name of its part to a consumer, in order. */
  public void forEachFile(BiConsumer<String, FormFile> consumer) {
    files.forEach(file -> consumer.accept(file.getKey(), file.getValue()));
  }

  boolean hasFiles() {
    return !files.isEmpty();
  }
}
