package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import java.io.InputStream;
import java.util.Arrays;
import java.util.Objects;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A file of a form, with its name, media type and contents. A message can contain any number of
 * files: directly, in an {@code Optional} or a {@code List}, or in a nested record. One-way
 * messages, replies, stream elements, errors, reminders and stored types cannot contain one.
 * Immutable.
 *
 * <pre>{@code
 * record Upload(String album, List<FormFile> photos, ActorRef<Done> replyTo) implements Gallery {}
 * }</pre>
 *
 * <p>The upload is complete before the service is called. A large file stays on the node that
 * received it, and <b>can be read until its HTTP request ends</b>, on any node and any number of
 * times. To keep a file, copy its contents before replying. A later read fails with an {@code
 * IOException}, and so does a read after the receiving node has died.
 *
 * <p>Files from {@link #of}, JSON or gRPC, and the small files of a form, travel inside the message
 * and count toward {@code max-payload}. A service fetches other files as it reads them, so its node
 * must be able to connect to the link port of the receiving node. The operation's deadline starts
 * after the upload, but includes the reads.
 *
 * <p>A repeated call with an idempotency key must have the same names, media types and contents.
 * Taps and {@link #toString} show only the name, the media type and the size.
 */
public final class FormFile {

  private final String name;
  private final String mediaType;
  private final FileContents contents;

  private FormFile(String name, String mediaType, FileContents contents) {
    this.name = requireNonNull(name, "name");
    this.mediaType = requireNonNull(mediaType, "mediaType");
    this.contents = contents;
  }

  /**
   * Returns a file with a copy of the given contents. They are sent inside the message, so they
   * count toward its maximum size.
   */
  public static FormFile of(String name, String mediaType, byte[] contents) {
    return from(name, mediaType, new FileContents.Inline(contents.clone()));
  }

  /**
   * Returns a file whose contents are in this node's spool.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static FormFile spooled(String name, String mediaType, SpooledContents contents) {
    return from(name, mediaType, new FileContents.Spooled(contents));
  }

  /**
   * Returns a file with the given contents.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static FormFile from(String name, String mediaType, FileContents contents) {
    return new FormFile(name, mediaType, contents);
  }

  /**
   * Returns the file's name, which may be empty. The client chooses it, so never use it as a path.
   * It arrives without its directories, and browsers write a quote in it as {@code %22}. A raw body
   * has an empty name, and the names {@code .} and {@code ..} become empty.
   */
  public String name() {
    return name;
  }

  /** Returns the media type with its parameters, as the client declared it. */
  public String mediaType() {
    return mediaType;
  }

  /** Returns the size of the contents in bytes. */
  public long size() {
    return contents.size();
  }

  /**
   * Returns the contents as a stream that can be run any number of times. If they are no longer
   * available, the stream fails with an {@code IOException}; it never completes early.
   */
  public Source<byte[], NotUsed> contents() {
    return contents.source();
  }

  /**
   * Opens the contents for blocking reads, which throw an {@code IOException} if the contents are
   * no longer available. The caller must close the stream.
   */
  public InputStream open() {
    return contents.open();
  }

  /**
   * Returns the location of the contents.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public FileContents storage() {
    return contents;
  }

  /** Returns whether the other file has the same name, media type and contents. Does not block. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FormFile file
        && name.equals(file.name)
        && mediaType.equals(file.mediaType)
        && size() == file.size()
        && Arrays.equals(contents.sha256(), file.contents.sha256());
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, mediaType, size());
  }

  @Override
  public String toString() {
    return "FormFile[name=" + name + ", mediaType=" + mediaType + ", size=" + size() + "]";
  }
}
