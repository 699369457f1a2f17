package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.LimitReached;
import org.jspecify.annotations.Nullable;

/**
 * The rejection or failure of a call, as reported by the serving node.
 *
 * @param reason the reason, which also indicates whether the call was started
 * @param detail a human-readable message that names the limit, field or exception
 * @param retryAfterMillis the suggested delay before a retry, or 0 if there is no suggestion
 * @param nested whether the service failed because one of its own downstream calls failed; that
 *     call has already been retried where appropriate, so upstream callers should not retry
 * @param limit the limit that caused the rejection, or null
 */
public record Refusal(
    RefusalReason reason,
    String detail,
    long retryAfterMillis,
    boolean nested,
    @Nullable LimitReached limit) {

  /** Creates a refusal that was not caused by a limit. */
  public Refusal(RefusalReason reason, String detail, long retryAfterMillis, boolean nested) {
    this(reason, detail, retryAfterMillis, nested, null);
  }

  /** Creates a refusal without a retry delay. */
  public static Refusal of(RefusalReason reason, String detail) {
    return new Refusal(reason, detail, 0, false);
  }

  /**
   * Returns a copy that records the limit that caused the rejection.
   *
   * @param name the name of the limit's setting
   * @param value the configured value of the limit
   */
  public Refusal withLimit(String name, long value) {
    return withLimit(new LimitReached(name, value, false));
  }

  /** Returns a copy that records the limit that caused the rejection. */
  public Refusal withLimit(LimitReached reached) {
    return new Refusal(reason, detail, retryAfterMillis, nested, reached);
  }
}
