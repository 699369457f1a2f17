package io.actormesh.runtime.ingress.request;

import io.actormesh.router.HeaderDigest;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.RuleHeader;
import io.actormesh.runtime.client.layer.RequestedFaults;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/**
 * Reads the baggage of a call from individual request headers and from the W3C {@code baggage}
 * header. An individual header takes precedence over a {@code baggage} entry with the same name,
 * and the last value of a repeated header is used. A header that only rules refer to never causes a
 * request to be rejected.
 */
final class BaggageHeaders {

  static final String BAGGAGE = "baggage";

  private BaggageHeaders() {}

  /** Returns whether the header may contain baggage, given the names of the values to propagate. */
  static boolean isRelevant(HttpHeader header, PropagatedNames names) {
    String name = header.lowercaseName();
    return names.contains(name) || name.equals(BAGGAGE);
  }

  /**
   * Extracts the baggage to propagate with the request's call.
   *
   * @param headers the request headers that may contain baggage
   * @throws InvalidRequestException if a baggage entry is invalid or too long, or there are too
   *     many entries
   */
  static Baggage extract(List<HttpHeader> headers, PropagatedNames names) {
    if (headers.isEmpty()) {
      return Baggage.EMPTY;
    }
    try {
      Builder builder = new Builder(names);
      for (HttpHeader header : headers) {
        if (header.lowercaseName().equals(BAGGAGE) && !names.entries().contains(BAGGAGE)) {
          builder.addMembers(header.value());
        }
      }
      for (HttpHeader header : headers) {
        builder.add(header.lowercaseName(), header.value());
      }
      Baggage baggage = builder.build();
      String fault = baggage.get(RequestedFaults.HEADER);
      if (fault != null) {
        RequestedFaults.validate(fault);
      }
      return baggage;
    } catch (IllegalArgumentException e) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST, "Invalid request headers: " + e.getMessage() + "."));
    }
  }

  /** The values of one request. A later value replaces an earlier one of the same name. */
  private static final class Builder {
    private final PropagatedNames names;
    private final Map<String, String> forRules;
    private Baggage entries = Baggage.EMPTY;

    Builder(PropagatedNames names) {
      this.names = names;
      this.forRules = names.rules().isEmpty() ? Map.of() : new HashMap<>();
    }

    void add(String name, String value) {
      if (names.entries().contains(name)) {
        entries = entries.with(name, value);
      } else if (names.rules().contains(name)) {
        forRules.put(name, value);
      }
    }

    /**
     * Adds the members of a W3C {@code baggage} header, which has the form {@code
     * key=value;property, key=value} with percent-encoded values.
     */
    void addMembers(String text) {
      for (String member : text.split(",", -1)) {
        String entry = member.split(";", 2)[0];
        int equals = entry.indexOf('=');
        String name = entry.substring(0, Math.max(0, equals)).strip().toLowerCase(Locale.ROOT);
        if (names.contains(name)) {
          add(name, decode(name, entry.substring(equals + 1).strip()));
        }
      }
    }

    private String decode(String name, String value) {
      try {
        // In baggage, a plus sign is a literal character, but URLDecoder converts it to a space.
        return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
      } catch (IllegalArgumentException malformed) {
        if (names.entries().contains(name)) {
          throw malformed;
        }
        return value;
      }
    }

    Baggage build() {
      if (forRules.isEmpty()) {
        return entries;
      }
      Map<String, RuleHeader> headers = new HashMap<>();
      forRules.forEach((name, value) -> headers.put(name, ruleHeader(name, value)));
      return entries.withRuleHeaders(headers);
    }

    private RuleHeader ruleHeader(String name, String value) {
      boolean secret = RuleHeader.isCredential(name) || name.equals(names.apiKey());
      // A client that sends a digest must not pass for the owner of the value.
      boolean plain = !secret && Baggage.isValidValue(value) && !HeaderDigest.isDigest(value);
      // An empty value counts as absent in a condition, but its digest would count as present.
      return plain || value.isEmpty()
          ? new RuleHeader(value, false)
          : new RuleHeader(HeaderDigest.of(value), true);
    }
  }
}
