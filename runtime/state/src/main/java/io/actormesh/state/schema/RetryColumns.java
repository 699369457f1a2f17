package io.actormesh.state.schema;

import io.actormesh.runtime.replay.FailedCall;
import io.actormesh.runtime.replay.RefusedReuse;
import io.actormesh.runtime.replay.RetryMarks;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.DeliveryFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of {@code actormesh_pending} that hold a {@link DeliveryFailure}, with its {@link
 * RetryState} in format 2.
 *
 * <p>A row can have a failure in format 1, which lacks these columns or has those of an earlier
 * attempt. They therefore name their attempt, and {@link RetryMarks} converts the failure of any
 * other attempt. A stored error in format 2 can also have the marks of its refused reuses.
 */
public final class RetryColumns {
  private static final int FORMAT = 2;
  private static final int MAX_ERROR_LENGTH = 1000;
  private static final int HASH_DIGITS = 8;

  private static final String VERSION = "retry_format";

  /** The definitions of the columns that format 1 lacks. */
  static final List<String> DEFINITIONS =
      List.of(
          "retry_number BIGINT",
          "retry_attempts INTEGER",
          "started BOOLEAN",
          "tenure BIGINT",
          "not_before BIGINT",
          "retry_group VARCHAR(300)",
          "stuck BOOLEAN",
          "effect_call BIGINT",
          "failed_call INTEGER",
          "rejection_hashes VARCHAR(256)",
          "refused_reuses VARCHAR(512)",
          "reevaluate BOOLEAN",
          VERSION + " SMALLINT");

  /** The columns of a failure, in the order of {@link #valuesOf}. */
  public static final List<String> NAMES =
      Stream.concat(
              Stream.of("failed_number", "attempts", "last_error", "next_attempt"),
              DEFINITIONS.stream().map(column -> column.substring(0, column.indexOf(' '))))
          .toList();

  /** The condition under which the columns belong to the row's last attempt. */
  public static final String CURRENT = "retry_number = failed_number AND retry_attempts = attempts";

  private RetryColumns() {}

  public static List<@Nullable Object> valuesOf(DeliveryFailure failure) {
    RetryState retry = failure.retry();
    FailedCall call = retry.call();
    String error = storable(failure.error());
    return Arrays.asList(
        failure.sequenceNumber(),
        failure.attempts(),
        error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)),
        failure.nextAttempt().toEpochMilli(),
        failure.sequenceNumber(),
        failure.attempts(),
        retry.started(),
        retry.tenure(),
        retry.notBefore().toEpochMilli(),
        storable(retry.group()),
        retry.stuck(),
        retry.effectCall(),
        call == null ? null : call.id(),
        call == null || !call.caused() ? null : toHex(call.rejection().stream()),
        toHex(retry.reuses().stream().flatMap(each -> Stream.of(each.step(), each.request()))),
        retry.reevaluate(),
        FORMAT);
  }

  /** Reads the failure of a row that has the columns in {@link #NAMES}. */
  public static Optional<DeliveryFailure> read(ResultSet row) throws SQLException {
    long number = row.getLong("failed_number");
    if (number == 0) {
      return Optional.empty();
    }
    int attempts = row.getInt("attempts");
    String error = Objects.toString(row.getString("last_error"), "");
    long next = row.getLong("next_attempt");
    boolean current =
        row.getLong("retry_number") == number && row.getInt("retry_attempts") == attempts;
    RetryState retry =
        !current
            ? RetryMarks.stateOf(error)
            : row.getInt(VERSION) == FORMAT ? readState(row) : RetryState.UNKNOWN;
    boolean reevaluate = next == RetryMarks.REEVALUATE_MILLIS;
    return Optional.of(
        new DeliveryFailure(
            number,
            attempts,
            current && retry.reuses().isEmpty() ? error : RetryMarks.descriptionOf(error),
            reevaluate ? Instant.EPOCH : Instant.ofEpochMilli(next),
            reevaluate ? retry.reevaluated() : retry));
  }

  private static RetryState readState(ResultSet row) throws SQLException {
    Integer call = row.getObject("failed_call", Integer.class);
    String rejection = row.getString("rejection_hashes");
    List<Integer> reuses = fromHex(row.getString("refused_reuses"));
    return new RetryState(
        row.getBoolean("started"),
        row.getLong("tenure"),
        Instant.ofEpochMilli(row.getLong("not_before")),
        row.getString("retry_group"),
        row.getBoolean("stuck"),
        row.getLong("effect_call"),
        call == null
            ? null
            : rejection == null
                ? FailedCall.preceding(call)
                : new FailedCall(call, true, fromHex(rejection)),
        IntStream.range(0, reuses.size() / 2)
            .mapToObj(i -> new RefusedReuse(reuses.get(2 * i), reuses.get(2 * i + 1)))
            .toList(),
        row.getBoolean("reevaluate"));
  }

  /** Replaces U+0000, which PostgreSQL rejects in text. */
  private static String storable(String text) {
    return text.replace('\0', ' ');
  }

  private static String toHex(Stream<Integer> hashes) {
    return hashes
        .map(hash -> HexFormat.of().toHexDigits(hash.intValue()))
        .collect(Collectors.joining());
  }

  private static List<Integer> fromHex(String digits) {
    return IntStream.range(0, digits.length() / HASH_DIGITS)
        .mapToObj(i -> HexFormat.fromHexDigits(digits, i * HASH_DIGITS, (i + 1) * HASH_DIGITS))
        .toList();
  }
}
