package io.actormesh.runtime.ingress.request;

import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Evaluates the preconditions and then the range of every GET and HEAD request (RFC 9110, section
 * 13.2.2).
 *
 * <p>{@link RequestCompletion} applies this to every response. A route applies it earlier if it has
 * its own {@link Options}, or a stream to cancel or to meter. Only the first evaluation has an
 * effect.
 */
public final class ConditionalResponses {

  /**
   * The properties of a route that affect the evaluation.
   *
   * @param versionChecked whether the route evaluates {@code If-Match} and {@code
   *     If-Unmodified-Since} itself
   * @param ranges whether the ingress serves ranges of the response
   * @param offset the position in the file at which the response's stream starts: 0, or a position
   *     for which {@link Ranges#startsAt} is true
   */
  public record Options(boolean versionChecked, boolean ranges, long offset) {
    public static final Options WITH_RANGES = new Options(false, true, 0);
    static final Options WITHOUT_RANGES = new Options(false, false, 0);
  }

  private ConditionalResponses() {}

  /** Returns the response, or a 206, 304, 412 or 416 response in its place. */
  public static HttpResponse apply(
      RequestExchange exchange, HttpResponse response, Options options) {
    HttpRequest request = exchange.request;
    if (!isPending(exchange)) {
      return response;
    }
    exchange.conditionsEvaluated = true;
    HttpResponse selected = Preconditions.apply(request, response, options.versionChecked());
    if (!options.ranges()) {
      return selected;
    }
    HttpResponse ranged = Ranges.apply(request, selected, options.offset());
    // A range of the plain bytes must not complete a client's compressed copy.
    return ranged.status().intValue() == 206
            && exchange.client().compressedTags() != null
            && request.getHeader("If-Match").isPresent()
        ? Preconditions.FAILED
        : ranged;
  }

  /** Returns whether a 304 or 412 will replace a response, so that it needs no body. */
  public static boolean willDropBody(RequestExchange exchange, HttpResponse head, Options options) {
    return isPending(exchange)
        && dropsBody(head, Preconditions.apply(exchange.request, head, options.versionChecked()));
  }

  private static boolean isPending(RequestExchange exchange) {
    HttpMethod method = exchange.request.method();
    return !exchange.conditionsEvaluated
        && (method == HttpMethods.GET || method == HttpMethods.HEAD)
        && !exchange.head.explain();
  }

  /** Returns whether the evaluation has dropped a response's body, which the route must cancel. */
  public static boolean dropsBody(HttpResponse original, HttpResponse selected) {
    int status = selected.status().intValue();
    return status >= 300 && status != original.status().intValue();
  }
}
