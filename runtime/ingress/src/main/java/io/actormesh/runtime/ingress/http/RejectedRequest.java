package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * A request that the server could not parse. It is attached as an attribute to a placeholder
 * request, so that it gets a response, metrics and an access log entry like any other request.
 *
 * @param problem the error to send to the client
 * @param framing whether the framing is ambiguous, meaning that another server might disagree on
 *     where the request ends
 * @param line the parts of the request line that could be recognized
 * @param origin the value of the {@code Origin} header, or null if the request has none
 */
public record RejectedRequest(
    ProblemDetails problem, boolean framing, RequestLine line, @Nullable String origin) {

  public static final AttributeKey<RejectedRequest> KEY =
      AttributeKey.create("refused-request", RejectedRequest.class);

  /**
   * The key of a problem that does not affect framing or access rules, such as an unknown method.
   * It rejects the request unless a proxy route leaves the decision to its service, or a plain
   * handler declares the method.
   */
  public static final AttributeKey<ProblemDetails> UNLESS_PROXIED =
      AttributeKey.create("rejected-unless-proxied", ProblemDetails.class);

  private static final Pattern ORIGIN = Pattern.compile("(?i)\\r\\norigin:[ \\t]*([!-~]{1,255})");

  static @Nullable String originOf(String head) {
    Matcher header = ORIGIN.matcher(head);
    return header.find() ? header.group(1) : null;
  }
}
