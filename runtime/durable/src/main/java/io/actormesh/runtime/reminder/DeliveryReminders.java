package io.actormesh.runtime.reminder;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.StepRecord;
import io.actormesh.runtime.replay.StepRow;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes all deliveries of an event schedule the same occurrence of a reminder, even if the handler
 * reads the clock. The first delivery stores its occurrence as a step, before the reminder can
 * become due. Thread-safe.
 *
 * @param rows returns the row for a persistence ID and a step's ID
 * @hidden
 */
@ApiStatus.Internal
public record DeliveryReminders(DeliveryScope scope, BiFunction<String, String, StepRow> rows) {

  /** Returns the occurrence of the first delivery that has scheduled this reminder. */
  CompletionStage<Occurrence> first(String key, String name, Occurrence proposed) {
    String reminder = "reminder " + key.length() + " " + key + name;
    StepRow row =
        rows.apply(scope.source(), scope.id() + " " + scope.count(reminder) + " " + reminder);
    StepRecord record =
        StepRecord.initial(true).afterAnswer(StepRecord.State.SUCCEEDED, 0, 0, proposed.toBytes());
    // Most deliveries are the first, so writing before reading saves a statement.
    return row.write(record)
        .thenApply(written -> proposed)
        .exceptionallyCompose(
            failure ->
                // Without a table for idempotency keys, no entity could recognize a repeat.
                failure.getCause() instanceof StepRow.Unsupported
                    ? completedFuture(proposed)
                    : row.read()
                        .thenApply(
                            stored ->
                                stored.orElseThrow(
                                    () -> new CompletionException(failure.getCause())))
                        .thenApply(stored -> Occurrence.read(stored.payload())));
  }
}
