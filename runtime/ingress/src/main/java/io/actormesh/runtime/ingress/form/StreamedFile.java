package io.actormesh.runtime.ingress.form;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The file of a request that a service receives as a stream. Its methods run one after another.
 *
 * <p>If a field may still follow the file, the file is spooled and the rest of the form is read
 * first. If the spool rejects it but the fields so far suffice, the file is streamed after all.
 * Only a form in which a field does follow then fails, with the spool's rejection.
 */
public final class StreamedFile {
  /** The state of a message when its file starts. */
  public enum Fields {
    /** No later field can change the message. */
    FINAL,
    /** The message is valid, but a later field could change it. */
    SUFFICIENT,
    INSUFFICIENT
  }

  private final PartReader reader;
  private final SpoolFile spool;
  private final FormParts form;
  private final String name;
  private final Predicate<BodyPart.Start> ignored;

  /** The bytes that have been read ahead of the service, or null if none are left. */
  private @Nullable FileContent readAhead;

  private @Nullable InvalidRequestException spoolRejection;
  private boolean ended;

  /**
   * Creates a file that has not started yet. A raw body needs no call of {@link #start}.
   *
   * @param ignored selects the parts that have no effect on the message
   */
  public StreamedFile(
      PartReader reader,
      SpoolFile spool,
      FormParts form,
      String name,
      Predicate<BodyPart.Start> ignored) {
    this.reader = reader;
    this.spool = spool;
    this.form = form;
    this.name = name;
    this.ignored = ignored;
  }

  /**
   * Reads the form until the service can be called, and returns the headers of the file.
   *
   * @param checkRoom throws if the request is already known not to fit in the spool
   */
  public CompletionStage<BodyPart.Start> start(
      Function<BodyPart.Start, Fields> fields, Runnable checkRoom) {
    return form.readUntil(name)
        .thenCompose(
            event -> {
              if (!(event instanceof BodyPart.Start part)) {
                throw new InvalidRequestException(
                    ProblemDetails.of(
                            FailureCode.BAD_REQUEST, "The form has no file named '" + name + "'.")
                        .path("$." + name));
              }
              Fields state = fields.apply(part);
              return state == Fields.FINAL
                  ? completedFuture(part)
                  : readAhead(state, checkRoom).thenApply(done -> part);
            });
  }

  private CompletionStage<?> readAhead(Fields state, Runnable checkRoom) {
    FileContent content = FileContent.forStream(spool, state == Fields.SUFFICIENT);
    readAhead = content;
    return noteRejection(CompletableFuture.runAsync(checkRoom, Runnable::run))
        .thenCompose(fits -> form.readContent(bytes -> noteRejection(content.add(bytes))))
        .thenCompose(
            done -> {
              ended = true;
              return form.readUntil(name);
            })
        .thenAccept(
            event -> {
              if (event instanceof BodyPart.Start) {
                throw repeated(name);
              }
            })
        .exceptionallyCompose(
            failure ->
                spoolRejection != null && state == Fields.SUFFICIENT
                    ? completedFuture(null)
                    : failedFuture(failure));
  }

  private CompletionStage<?> noteRejection(CompletionStage<?> spooling) {
    return spooling.whenComplete(
        (done, failure) -> {
          if (failure != null
              && StageFailures.unwrap(failure) instanceof InvalidRequestException rejection) {
            spoolRejection = rejection;
          }
        });
  }

  /** Returns the next chunk of the file. It is empty only when the whole body has proved valid. */
  public CompletionStage<Optional<ByteString>> nextChunk() {
    if (readAhead == null) {
      return Stages.repeat(() -> reader.next().thenApply(this::onEvent));
    }
    return readAhead
        .take()
        .thenCompose(
            chunk -> {
              if (chunk.isPresent()) {
                return completedFuture(chunk);
              }
              readAhead = null;
              if (!form.hasFiles()) {
                spool.close();
              }
              return nextChunk();
            });
  }

  private Optional<Optional<ByteString>> onEvent(BodyPart event) {
    if (event instanceof BodyPart.Data data) {
      return ended ? Optional.empty() : Optional.of(Optional.of(data.bytes()));
    }
    ended = true;
    if (event instanceof BodyPart.Start late && (late.name().equals(name) || !ignored.test(late))) {
      throw spoolRejection == null || late.name().equals(name)
          ? repeated(late.name())
          : spoolRejection;
    }
    return event == BodyPart.End.BODY ? Optional.of(Optional.empty()) : Optional.empty();
  }

  private InvalidRequestException repeated(String part) {
    return FormText.invalid(
        part.equals(name)
            ? "The form has several parts named '" + name + "' (expected: one file)."
            : "The form has the field '"
                + part
                + "' before and after its file (expected: one value).");
  }
}
