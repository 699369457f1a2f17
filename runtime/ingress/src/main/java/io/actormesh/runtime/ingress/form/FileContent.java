package io.actormesh.runtime.ingress.form;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.util.Sha256;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The bytes of one file: a range of the request's spool file, followed by a tail in memory. */
final class FileContent {
  private final SpoolFile spool;
  private final @Nullable MessageDigest digest;
  private final boolean keepIfRejected;
  private final long offset;
  private final ByteArrayOutputStream tail = new ByteArrayOutputStream();
  private long spooled;
  private long consumed;

  /** Creates empty content. Only content with a digest can become a {@link FormFile}. */
  private FileContent(SpoolFile spool, @Nullable MessageDigest digest, boolean keepIfRejected) {
    this.keepIfRejected = keepIfRejected;
    this.digest = digest;
    this.spool = spool;
    this.offset = spool.size();
  }

  /**
   * Returns empty content that is read once.
   *
   * @param keepIfRejected whether the request continues if the spool rejects further bytes
   */
  static FileContent forStream(SpoolFile spool, boolean keepIfRejected) {
    return new FileContent(spool, null, keepIfRejected);
  }

  static FileContent forFormFile(SpoolFile spool) {
    return new FileContent(spool, Sha256.newDigest(), false);
  }

  /** Adds bytes. They are kept even if the stage fails because the spool has rejected them. */
  CompletionStage<?> add(ByteString bytes) {
    tail.writeBytes(bytes.toArrayUnsafe());
    return tail.size() > PartReader.CHUNK_BYTES ? flush() : completedFuture(true);
  }

  private CompletionStage<?> flush() {
    return spool
        .append(tail.toByteArray(), digest, keepIfRejected)
        .thenRun(
            () -> {
              spooled += tail.size();
              tail.reset();
            });
  }

  /** Returns the size of the bytes in memory. */
  int heldBytes() {
    return tail.size();
  }

  /** Returns the complete file, which stays in memory if it has at most the given size. */
  CompletionStage<FormFile> toFile(BodyPart.Start part, int maxHeldBytes) {
    String name = requireNonNullElse(part.fileName(), "");
    String type = requireNonNullElse(part.mediaType(), "application/octet-stream");
    return spooled == 0 && tail.size() <= maxHeldBytes
        ? completedFuture(FormFile.of(name, type, tail.toByteArray()))
        : flush()
            .thenApply(
                done ->
                    FormFile.spooled(
                        name, type, spool.range(offset, spooled, requireNonNull(digest).digest())));
  }

  /** Removes and returns the next chunk, or empty if none is left. */
  CompletionStage<Optional<ByteString>> take() {
    int length = (int) Math.min(PartReader.CHUNK_BYTES, spooled - consumed);
    if (length > 0) {
      consumed += length;
      return spool.read(offset + consumed - length, length).thenApply(Optional::of);
    }
    ByteString rest = ByteString.fromArrayUnsafe(tail.toByteArray());
    tail.reset();
    return completedFuture(Optional.of(rest).filter(ByteString::nonEmpty));
  }
}
