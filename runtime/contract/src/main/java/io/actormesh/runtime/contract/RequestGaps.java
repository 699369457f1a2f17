package io.actormesh.runtime.contract;

import io.actormesh.runtime.contract.SchemaParser.ParsedOperation;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a caller's request types, such as fields or enum constants, that the host's version
 * of the operation does not have.
 *
 * <p>If a caller finds the host's schema in the registry, it checks its requests for such parts
 * itself, because only the caller knows the default values of its fields. It then marks the schema
 * that it announces as checked. The host checks the requests of all other callers, which belong to
 * other clusters.
 *
 * @param message the gap in the message, or null
 * @param elements the gap in the elements of the request stream, or null
 * @hidden
 */
@ApiStatus.Internal
public record RequestGaps(@Nullable SchemaGap message, @Nullable SchemaGap elements) {

  /** The gaps of a host that knows every value. */
  public static final RequestGaps NONE = new RequestGaps(null, null);

  private static final String MESSAGE_START = " #0{";

  /** The mark of a checked schema, in the form of a field that no type can have. */
  private static final String CHECKED_START = MESSAGE_START + "!checked:nothing,";

  /**
   * Returns the gaps. There are none if the host lacks the operation or a schema is malformed,
   * because the host then rejects every call.
   *
   * @param caller the caller's schema of one operation
   * @param host the host's schema of that operation or of its contract
   */
  public static RequestGaps between(String caller, String host) {
    if (caller.equals(host)) {
      return NONE;
    }
    try {
      Map<String, ParsedOperation> hosted = SchemaParser.parse(host);
      return SchemaParser.parse(caller).entrySet().stream()
          .findFirst()
          .map(sent -> between(sent.getValue(), hosted.get(sent.getKey())))
          .orElse(NONE);
    } catch (IllegalArgumentException malformed) {
      return NONE;
    }
  }

  private static RequestGaps between(ParsedOperation caller, @Nullable ParsedOperation host) {
    if (host == null) {
      return NONE;
    }
    SchemaGap stream =
        caller.argument() == null || host.argument() == null
            ? null
            : SchemaGap.between(caller.argument(), host.argument());
    return new RequestGaps(
        SchemaGap.between(caller.message(), host.message()),
        stream == null ? null : stream.in(SchemaNode.FIRST));
  }

  /** Returns the gaps that a host must check for the schema that a caller has announced. */
  public static RequestGaps unchecked(String caller, String host) {
    return caller.contains(CHECKED_START) ? NONE : between(caller, host);
  }

  /** Returns the schema that a caller announces if it checks its requests itself. */
  public static String markChecked(String schema) {
    int start = schema.indexOf(MESSAGE_START);
    return schema.substring(0, start)
        + CHECKED_START
        + schema.substring(start + MESSAGE_START.length());
  }

  /** Returns whether the host knows every value. */
  public boolean isEmpty() {
    return message == null && elements == null;
  }
}
