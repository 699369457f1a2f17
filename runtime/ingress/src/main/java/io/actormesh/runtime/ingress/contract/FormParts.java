package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a multipart form, and then the chunks of its streamed file. Its methods run
 * one after another.
 */
final class FormParts {
  /** The estimated heap overhead of each chunk of a field. */
  private static final int BYTES_PER_EVENT = 64;

  private final PartReader reader;
  private final BodyValues values;
  private final @Nullable String streamed;
  private final LongConsumer reserve;
  private final Predicate<String> ignored;

  private BodyPart.@Nullable Start current;
  private ByteStringBuilder bytes = ByteString.createBuilder();
  private long heldBytes;
  private boolean fileEnded;

  /**
   * Creates a reader.
   *
   * @param streamed the name of the streamed file, or null if the form has none
   * @param reserve receives the size of the fields so far, and throws if they do not fit
   * @param ignored selects the names of the parts that may follow the file
   */
  FormParts(
      PartReader reader,
      BodyValues values,
      @Nullable String streamed,
      LongConsumer reserve,
      Predicate<String> ignored) {
    this.reader = reader;
    this.values = values;
    this.streamed = streamed;
    this.reserve = reserve;
    this.ignored = ignored;
  }

  /** Adds the parts before the streamed file, or all parts if there is none, to the values. */
  CompletionStage<Boolean> readFields() {
    return reader.until(
        event -> onField(event.orElse(null)) ? Optional.of(true) : Optional.empty());
  }

  /** Returns whether the fields have ended. */
  private boolean onField(@Nullable BodyPart event) {
    if (event instanceof BodyPart.Data data) {
      heldBytes += data.bytes().size() + BYTES_PER_EVENT;
      reserve.accept(heldBytes);
      bytes.append(data.bytes());
      return false;
    }
    if (current != null) {
      values.addPart(current, bytes.result());
      bytes = ByteString.createBuilder();
    }
    current = (BodyPart.Start) event;
    if (current == null && streamed != null) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.BAD_REQUEST, "The form has no file named '" + streamed + "'.")
              .path("$." + streamed));
    }
    if (current == null) {
      return true;
    }
    boolean isFile = current.name().equals(streamed) && !current.isUnselectedFile();
    if (isFile) {
      values.describeFile(current.name(), current.fileName(), current.mediaType());
    } else {
      heldBytes += current.name().length() + BYTES_PER_EVENT;
      reserve.accept(heldBytes);
    }
    return isFile;
  }

  /** Returns the next chunk of the file. It is empty only when the whole body has proved valid. */
  CompletionStage<Optional<ByteString>> nextChunk() {
    return reader.until(
        event -> {
          if (event.isEmpty()) {
            return Optional.of(Optional.<ByteString>empty());
          }
          if (event.get() instanceof BodyPart.Start late) {
            fileEnded = true;
            if (late.name().equals(streamed) || !ignored.test(late.name())) {
              throw PartReader.invalid(
                  "The part '"
                      + late.name()
                      + "' follows the file '"
                      + streamed
                      + "' (expected: the file as the last part).");
            }
          }
          return !fileEnded && event.get() instanceof BodyPart.Data data
              ? Optional.of(Optional.of(data.bytes()))
              : Optional.empty();
        });
  }
}
