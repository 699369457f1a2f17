package io.actormesh.samples.gallery;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Source;

/** A service that keeps PNG images in a directory. */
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
        <label>PNG images <input type="file" name="image" accept="image/png" multiple required></label>
        <button>Upload</button>
      </form>
      </html>
      """;

  public sealed interface Command {}

  /** Requests the page with the upload form. */
  public record ShowForm(ActorRef<String> replyTo) implements Command {}

  /** Stores the images of a form. The reply is a page that shows them. */
  public record Upload(List<FormFile> image, ActorRef<StatusReply<String>> replyTo)
      implements Command {}

  /** Stores one image. */
  public record Store(FormFile image, ActorRef<Stored> replyTo) implements Command {}

  /**
   * Requests the bytes of an image.
   *
   * @param offset the position at which an interrupted download resumes, or 0
   */
  public record Download(
      UUID id, long offset, ActorRef<StatusReply<Source<Chunk, NotUsed>>> replyTo)
      implements Command {
    public Download {
      if (offset < 0) {
        throw new IllegalArgumentException("offset: " + offset + " (expected: >= 0)");
      }
    }
  }

  /**
   * A part of an image.
   *
   * @param size the size of the whole image in bytes
   */
  @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
  public record Chunk(long size, byte[] data) {}

  public record Stored(UUID id, long bytes) {}

  private final Path directory;

  private Gallery(Path directory) {
    this.directory = directory;
  }

  /** Creates the service. All nodes that host it must share the directory. */
  public static Behavior<Command> create(Path directory, ServiceClients clients) {
    var gallery = new Gallery(directory);
    return clients
        .handlers(CONTRACT)
        .on(ShowForm.class, ShowForm::replyTo, (show, unused) -> FORM)
        .onStatus(Upload.class, Upload::replyTo, (upload, unused) -> gallery.upload(upload.image()))
        .on(Store.class, Store::replyTo, (store, unused) -> gallery.store(store.image()))
        .onStatus(Download.class, Download::replyTo, (download, unused) -> gallery.read(download))
        .build();
  }

  private String upload(List<FormFile> images) {
    if (!images.stream().allMatch(image -> image.mediaType().equals("image/png"))) {
      throw new StatusReply.ErrorMessage("Every file must be a PNG image.");
    }
    var page = new StringBuilder("<!doctype html>\n<title>Stored images</title>\n");
    for (FormFile image : images) {
      page.append("<img alt=\"Stored image\" src=\"/images/" + store(image).id() + ".png\">\n");
    }
    return page.toString();
  }

  /** Copies the contents, because an uploaded file is removed when its request ends. */
  private Stored store(FormFile image) {
    UUID id = UUID.randomUUID();
    try (InputStream contents = image.open()) {
      return new Stored(id, Files.copy(contents, fileOf(id)));
    } catch (IOException e) {
      delete(id);
      throw new UncheckedIOException(e);
    }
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
