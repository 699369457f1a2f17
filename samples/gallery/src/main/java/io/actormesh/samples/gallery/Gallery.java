package io.actormesh.samples.gallery;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A service that keeps PNG images in a directory, and streams them in both directions. */
public final class Gallery {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("gallery", Command.class);

  private static final int CHUNK_BYTES = 64 * 1024;
  private static final String FORM =
      """
      <!doctype html>
      <html lang="en">
      <title>Gallery</title>
      <link rel="icon" href="data:,">
      <form method="post" action="/images" enctype="multipart/form-data">
        <label>PNG image <input type="file" name="image" accept="image/png" required></label>
        <button>Upload</button>
      </form>
      </html>
      """;

  public sealed interface Command {}

  /** Requests the page with the upload form. */
  public record ShowForm(ActorRef<String> replyTo) implements Command {}

  /**
   * Stores an image.
   *
   * @param type the media type that the client has declared
   */
  public record Upload(
      String type, Source<byte[], NotUsed> image, ActorRef<StatusReply<Stored>> replyTo)
      implements Command {}

  /**
   * Requests the bytes of an image.
   *
   * @param offset the position at which an interrupted download resumes, or 0
   */
  public record Download(
      UUID id, long offset, ActorRef<StatusReply<Source<Chunk, NotUsed>>> replyTo)
      implements Command {}

  /**
   * A part of an image.
   *
   * @param size the size of the whole image in bytes
   */
  @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
  public record Chunk(long size, byte[] data) {}

  public record Stored(UUID id, long bytes) {}

  private final Path directory;
  private final Materializer materializer;

  private Gallery(Path directory, Materializer materializer) {
    this.directory = directory;
    this.materializer = materializer;
  }

  /** Creates the service. All nodes that host it must share the directory. */
  public static Behavior<Command> create(Path directory, ServiceClients clients) {
    return Behaviors.setup(
        context -> {
          var gallery = new Gallery(directory, Materializer.matFromSystem(context.getSystem()));
          return clients
              .handlers(CONTRACT)
              .on(ShowForm.class, ShowForm::replyTo, (show, unused) -> FORM)
              .onStatusAsync(
                  Upload.class, Upload::replyTo, (upload, unused) -> gallery.store(upload))
              .onStatus(
                  Download.class, Download::replyTo, (download, unused) -> gallery.read(download))
              .build();
        });
  }

  private CompletionStage<Stored> store(Upload upload) {
    if (!upload.type().equals("image/png")) {
      throw new StatusReply.ErrorMessage("The file is not a PNG image.");
    }
    UUID id = UUID.randomUUID();
    return upload
        .image()
        .map(ByteString::fromArrayUnsafe)
        .runWith(FileIO.toPath(fileOf(id)), materializer)
        .thenApply(written -> new Stored(id, written.getCount()))
        .whenComplete(
            (stored, failure) -> {
              // The stream fails if the client disconnects or exceeds the limit.
              if (failure != null) {
                delete(id);
              }
            });
  }

  private Source<Chunk, NotUsed> read(Download download) {
    Path file = fileOf(download.id());
    if (!Files.exists(file)) {
      throw new StatusReply.ErrorMessage("No image has this ID.");
    }
    long size = file.toFile().length();
    return FileIO.fromPath(file, CHUNK_BYTES, Math.min(download.offset(), size))
        .map(bytes -> new Chunk(size, bytes.toArray()))
        .mapMaterializedValue(result -> NotUsed.notUsed());
  }

  private void delete(UUID id) {
    try {
      Files.deleteIfExists(fileOf(id));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path fileOf(UUID id) {
    return directory.resolve(id + ".png");
  }
}
