package io.actormesh.runtime.tap;

import java.util.Map;

/**
 * A call captured by a tap.
 *
 * @param at the completion time, in milliseconds since the epoch
 * @param node the node that made the call
 * @param caller the calling service or node
 * @param identity the authenticated identity; empty if there is none
 * @param service the name of the called service
 * @param operation the name of the called operation
 * @param outcome {@code OK}, or the failure code
 * @param endpoint the endpoint of the last attempt; empty if there was none
 * @param attempts the number of attempts
 * @param totalMicros the total duration of the call
 * @param queuedMicros how long the last attempt was queued, as measured by the endpoint
 * @param servedMicros how long the endpoint processed the last attempt
 * @param trace the trace ID in hexadecimal; empty if the call is not part of a trace
 * @param headers the headers propagated with the call
 * @param message the request as JSON, truncated to {@value #MAX_BODY_LENGTH} characters. Empty if
 *     bodies were not requested, or an explanatory note if the node does not allow them
 * @param reply the reply, in the same format as {@code message}
 * @param entityKey the entity key that the caller passed outside the message; empty if there is
 *     none
 */
public record TappedCall(
    long at,
    String node,
    String caller,
    String identity,
    String service,
    String operation,
    String outcome,
    String endpoint,
    int attempts,
    long totalMicros,
    int queuedMicros,
    int servedMicros,
    String trace,
    Map<String, String> headers,
    String message,
    String reply,
    String entityKey) {

  /**
   * The maximum length of a captured request or reply body, in characters. It keeps a batch well
   * below Artery's frame size of 256 KiB.
   */
  static final int MAX_BODY_LENGTH = 1000;

  private static final String HIDDEN = "(bodies require an admin token with the write role)";

  public TappedCall {
    headers = Map.copyOf(headers);
    message = truncate(message);
    reply = truncate(reply);
    entityKey = truncate(entityKey);
  }

  private static String truncate(String text) {
    return text.length() <= MAX_BODY_LENGTH ? text : text.substring(0, MAX_BODY_LENGTH - 1) + "…";
  }

  /** Returns a copy without the entity key, the user, the propagated headers and the bodies. */
  public TappedCall withoutData() {
    return new TappedCall(
        at,
        node,
        caller,
        "",
        service,
        operation,
        outcome,
        endpoint,
        attempts,
        totalMicros,
        queuedMicros,
        servedMicros,
        trace,
        Map.of(),
        message.isEmpty() ? "" : HIDDEN,
        reply.isEmpty() ? "" : HIDDEN,
        "");
  }
}
