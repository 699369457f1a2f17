package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.problem.Responses;
import java.util.List;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Writes the RateLimit header fields (draft-ietf-httpapi-ratelimit-headers). For a limit that
 * applies to a whole service, the policy name in these headers is the service name.
 */
final class RateLimitFields {

  /** The limits whose remaining quota is reported in every response. */
  private static final Set<String> ALWAYS_REPORTED = Set.of("throttle.rate", "throttle.byte-rate");

  private RateLimitFields() {}

  /**
   * Adds the RateLimit headers if the call was rejected because the client exceeded a limit that is
   * not in {@link #ALWAYS_REPORTED}. The call may have been rejected by this node or by the node
   * that hosts the service.
   */
  static void add(RequestExchange exchange, MeshFailure rejection) {
    LimitReached limit = rejection.detail().limitOrNull();
    if (limit == null
        || rejection.code() != FailureCode.RATE_LIMIT
        || ALWAYS_REPORTED.contains(limit.name())) {
      return;
    }
    String name = '"' + limit.name() + '"';
    String unit = limit.rate() ? ";w=1" : ";qu=\"concurrent-requests\"";
    long seconds = rejection.retryAfter().map(Responses::seconds).orElse(1L);
    exchange.addResponseHeader(
        RawHeader.create("RateLimit-Policy", name + ";q=" + limit.value() + unit));
    exchange.addResponseHeader(RawHeader.create("RateLimit", name + ";r=0;t=" + seconds));
  }

  /** Adds the headers that report the remaining number of requests under the named limit. */
  static void add(List<HttpHeader> headers, String limit, RemainingQuota quota) {
    add(headers, limit, "", quota);
  }

  /**
   * Adds the headers that report the remaining number of bytes that the client may exchange with a
   * service.
   */
  static void addBytes(List<HttpHeader> headers, String service, RemainingQuota quota) {
    add(headers, service + ".bytes", ";qu=\"content-bytes\"", quota);
  }

  private static void add(
      List<HttpHeader> headers, String limit, String unit, RemainingQuota quota) {
    String name = '"' + limit + '"';
    headers.add(
        RawHeader.create(
            "RateLimit-Policy",
            name + ";q=" + quota.quota() + unit + ";w=" + quota.windowSeconds()));
    headers.add(
        RawHeader.create(
            "RateLimit", name + ";r=" + quota.remaining() + ";t=" + quota.resetSeconds()));
  }
}
