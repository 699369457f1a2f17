package io.actormesh.runtime.client;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.resilience.Failover.Evidence;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.RemoteFailure;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The failure of one attempt. Maps link failures and server rejections to the failure codes that
 * the caller sees.
 *
 * @param evidence the classification that determines whether the call may be retried
 * @param phase the phase that the call had reached; used only if the deadline was exceeded
 * @param retryAfter the retry delay suggested by the server, or null
 * @param limit the limit that caused the failure, or null
 * @param nested whether the service failed because one of its own calls failed or did not complete
 * @hidden
 */
@ApiStatus.Internal
public record AttemptFailure(
    FailureCode code,
    Started started,
    Evidence evidence,
    String message,
    Phase phase,
    @Nullable Duration retryAfter,
    @Nullable LimitReached limit,
    boolean nested) {

  /** Creates a failure that no nested call has caused. */
  public AttemptFailure(
      FailureCode code,
      Started started,
      Evidence evidence,
      String message,
      Phase phase,
      @Nullable Duration retryAfter,
      @Nullable LimitReached limit) {
    this(code, started, evidence, message, phase, retryAfter, limit, false);
  }

  /** Creates a failure from a rejection or an error that the serving node reported. */
  static AttemptFailure of(Refusal refusal) {
    RefusalReason reason = refusal.reason();
    return new AttemptFailure(
        reason.code(),
        reason.started(),
        refusal.nested() ? Evidence.FINAL : evidence(reason),
        refusal.detail(),
        reason == RefusalReason.EXPIRED ? Phase.QUEUED : Phase.RUNNING,
        refusal.retryAfterMillis() == 0 ? null : Duration.ofMillis(refusal.retryAfterMillis()),
        refusal.limit(),
        refusal.nested());
  }

  private static Evidence evidence(RefusalReason reason) {
    return switch (reason) {
      case QUEUE_FULL, BYTES_FULL, OVERLOADED, TOO_MANY_STREAMS, IN_FLIGHT_LIMIT, INSTANCE_GONE ->
          Evidence.REFUSED;
      case DRAINING, UNKNOWN_SERVICE -> Evidence.LEAVING;
      case UNKNOWN_OPERATION, INCOMPATIBLE -> Evidence.UNSUPPORTED;
      case FAILED, STOPPED -> Evidence.FAILED;
      default -> Evidence.FINAL;
    };
  }

  /** Creates a failure that another cluster reported. */
  static AttemptFailure of(RemoteFailure failure) {
    return new AttemptFailure(
        failure.code(),
        failure.started(),
        evidence(failure),
        failure.message(),
        failure.phase(),
        failure.retryAfter(),
        failure.limit(),
        StatusError.of(failure.code(), failure.message()) != null);
  }

  private static Evidence evidence(RemoteFailure failure) {
    Evidence ifNotStarted =
        switch (failure.code()) {
          case NO_ROUTE, DRAINING -> Evidence.LEAVING;
          case UNKNOWN_SERVICE, UNKNOWN_OPERATION, INCOMPATIBLE -> Evidence.UNSUPPORTED;
          case QUEUE_FULL,
              OVERLOADED,
              CALLER_LIMIT,
              INGRESS_LIMIT,
              NO_CREDIT,
              STREAM_LIMIT,
              TOO_MANY_STREAMS ->
              Evidence.REFUSED;
          case ENDPOINT_LOST -> Evidence.UNSENT;
          default -> Evidence.FINAL;
        };
    return failure.started() == Started.NO || ifNotStarted == Evidence.FINAL
        ? ifNotStarted
        : Evidence.MAY_HAVE_RUN;
  }

  /** Creates a failure for an attempt that the link could not complete. */
  public static AttemptFailure of(
      LinkFailure failure, boolean mayHaveRun, String detail, @Nullable LimitReached limit) {
    Started started = mayHaveRun ? Started.MAYBE : Started.NO;
    if (failure == LinkFailure.DEADLINE) {
      Phase phase = mayHaveRun ? Phase.SENT : Phase.UNSENT;
      return new AttemptFailure(
          FailureCode.DEADLINE, started, Evidence.FINAL, detail, phase, null, null);
    }
    return new AttemptFailure(
        failure == LinkFailure.NO_CREDIT ? FailureCode.NO_CREDIT : FailureCode.ENDPOINT_LOST,
        started,
        mayHaveRun ? Evidence.MAY_HAVE_RUN : Evidence.UNSENT,
        detail,
        Phase.SENT,
        null,
        limit);
  }

  /**
   * Creates a non-retryable failure. Used if the call was not sent, or if it would fail in the same
   * way on every other endpoint.
   */
  public static AttemptFailure of(FailureCode code, String message) {
    return new AttemptFailure(
        code, code.started(), Evidence.FINAL, message, Phase.SENT, null, null);
  }

  /** Returns a copy whose message also states why the retryable call was not retried. */
  public AttemptFailure withNoRetryReason(String reason) {
    String cause = message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
    String text = cause + "; not retried: " + reason;
    return new AttemptFailure(code, started, evidence, text, phase, retryAfter, limit, nested);
  }

  /** Returns the result to record for the endpoint in load balancing and outlier detection. */
  AttemptResult result() {
    if (nested) {
      // The other endpoints have the same dependency, so ejecting this one would not help.
      return AttemptResult.UNKNOWN;
    }
    return switch (code) {
      case QUEUE_FULL, OVERLOADED, TOO_MANY_STREAMS, NO_CREDIT -> AttemptResult.OVERLOADED;
      case SERVICE_FAILED, SERVICE_STOPPED, UNHANDLED, REPLY_NOT_SERIALIZABLE, INTERNAL ->
          AttemptResult.FAILED;
      // A timeout counts as a failure of the endpoint only if the call may have started. A call
      // that never started may have arrived with almost no time left, which is not the endpoint's
      // fault.
      case DEADLINE -> started == Started.NO ? AttemptResult.UNKNOWN : AttemptResult.FAILED;
      case ENDPOINT_LOST -> AttemptResult.LOST;
      case REJECTED -> AttemptResult.ANSWERED;
      default -> AttemptResult.UNKNOWN;
    };
  }

  /** Converts this attempt failure to the exception with which the call fails. */
  public MeshFailure toFailure(Call<?> call) {
    FailureDetail detail = call.detail(code, started, message, retryAfter);
    if (code != FailureCode.DEADLINE) {
      return call.failure(limit == null ? detail : detail.by(limit));
    }
    return new DeadlineExceeded(detail, phase);
  }
}
