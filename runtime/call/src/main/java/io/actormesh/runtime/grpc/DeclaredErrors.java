package io.actormesh.runtime.grpc;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The text of an error reply whose exception the contract declares. Like a {@link StatusError}, it
 * has a prefix that links, other clusters and idempotency keys pass on: the name of the type and
 * its fields in Base64.
 */
public final class DeclaredErrors {

  private static final Logger LOG = LoggerFactory.getLogger(DeclaredErrors.class);
  private static final String PREFIX = "[mesh-error ";
  private static final Pattern HEAD = Pattern.compile("\\[mesh-error (\\S+) ([A-Za-z0-9+/=]+)] ");

  private DeclaredErrors() {}

  /**
   * Returns the text of any error reply.
   *
   * @throws io.actormesh.runtime.codec.CodecException if a field cannot be encoded
   */
  public static String textOf(Map<String, CompositeShape> declared, Throwable reply) {
    Throwable error = StageFailures.unwrap(reply);
    Throwable typed =
        error instanceof Rejected ? requireNonNullElse(error.getCause(), error) : error;
    for (var type : declared.entrySet()) {
      if (type.getValue().rawType() == typed.getClass()) {
        byte[] fields = new StoredCodec(type.getValue()).encode(typed);
        return PREFIX
            + type.getKey()
            + " "
            + Base64.getEncoder().encodeToString(fields)
            + "] "
            + StatusError.textOf(typed);
      }
    }
    String text = StatusError.textOf(error);
    return text.startsWith(PREFIX) ? " " + text : text;
  }

  /** Returns a rejection without the prefix, whose cause is the declared exception. */
  public static MeshFailure decode(Map<String, CompositeShape> declared, Rejected rejected) {
    String text = rejected.detail().message();
    Matcher head = HEAD.matcher(text);
    return head.lookingAt()
        ? rejected.withError(text.substring(head.end()), read(declared, head))
        : rejected;
  }

  /** Returns the result of {@link #textOf} without the type and the fields. */
  public static String messageOf(String text) {
    Matcher head = HEAD.matcher(text);
    return head.lookingAt() ? text.substring(head.end()) : text;
  }

  /** Restores the error reply of a decoded rejection. */
  public static <T> StatusReply<T> toReply(MeshFailure rejected) {
    Throwable error = rejected.getCause();
    return error == null
        ? StatusError.toReply(rejected.detail().message())
        : StatusReply.error(error);
  }

  /** Restores an error reply from the result of {@link #textOf}. */
  public static <T> StatusReply<T> toReply(Map<String, CompositeShape> declared, String text) {
    return toReply(
        decode(
            declared,
            (Rejected) MeshFailure.of(FailureDetail.of(FailureCode.REJECTED, "", "", text))));
  }

  private static @Nullable Throwable read(Map<String, CompositeShape> declared, Matcher head) {
    CompositeShape shape = declared.get(head.group(1));
    try {
      return shape == null
          ? null
          : (Throwable)
              new StoredCodec(shape)
                  .decode(Base64.getDecoder().decode(head.group(2)), Drift.allowingUnknownFields());
    } catch (RuntimeException e) {
      LOG.warn(
          "Failed to decode the error {}, so the caller receives only its message: {}",
          shape,
          e.getMessage());
      return null;
    }
  }
}
