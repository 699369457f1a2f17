package io.actormesh.runtime.config;

import io.actormesh.runtime.memory.DefaultLimits;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings that determine how the ingress interprets requests and writes responses.
 *
 * @param compression whether large responses are compressed for clients that accept compression
 * @param h2cUpgrade whether the cleartext HTTP/1.1 connection of a local client may be upgraded to
 *     HTTP/2
 * @param ignoredQueryParameters the names of query parameters that routes ignore; a trailing {@code
 *     *} matches any suffix
 * @param unknownOutcome the services for which the ingress responds with status 520, which clients
 *     do not retry, if a non-idempotent call fails after it may have started
 * @param maxConcurrentStreams the maximum number of concurrent streams on an HTTP/2 connection, or
 *     0 for {@code auto}
 * @param unknownInput the handling of input that does not match a route's declaration
 * @param spool the place and the budget for large uploads
 * @hidden
 */
@ApiStatus.Internal
public record HttpOptions(
    boolean compression,
    boolean h2cUpgrade,
    List<String> ignoredQueryParameters,
    UnknownOutcomeScope unknownOutcome,
    int maxConcurrentStreams,
    UnknownInput unknownInput,
    SpoolSettings spool) {

  private static final TextRule PARAMETER =
      TextRule.of(
          "a query parameter name, optionally ending in *", "[^*\\p{Cntrl}]{1,128}\\*?|\\*");

  /**
   * The values of {@code ingress.unknown-outcome-status}.
   *
   * @hidden
   */
  public enum UnknownOutcomeScope {
    /** Status 520 is used for all services. */
    ALL,
    /** Status 520 is used only in place of 503 and 429, which ask the client to retry. */
    NONE
  }

  /**
   * The values of {@code ingress.unknown-input}.
   *
   * @hidden
   */
  public enum UnknownInput {
    REJECT,
    /** Values that convert exactly are accepted. */
    CONVERT,
    /** Values are converted, and unknown fields, parameters and bodies are ignored. */
    IGNORE
  }

  /**
   * Returns whether routes ignore unknown fields and parameters, and bodies that they do not read.
   */
  public boolean ignoresUnknownInput() {
    return unknownInput == UnknownInput.IGNORE;
  }

  public HttpOptions {
    ignoredQueryParameters = List.copyOf(ignoredQueryParameters);
  }

  /**
   * Reads the options from the {@code ingress} section. A secured node disables the h2c upgrade,
   * because an upgraded proxy connection becomes a tunnel that bypasses the proxy's rules, and the
   * ingress cannot always detect a proxy.
   */
  static HttpOptions read(StrictConfig ingress, boolean secured) {
    return new HttpOptions(
        ingress.flag("compression"),
        !secured,
        ingress.stringList("ignored-query-parameters", PARAMETER),
        ingress.choice("unknown-outcome-status", UnknownOutcomeScope.class),
        ingress.integerOrAuto("max-concurrent-streams", 100_000, DefaultLimits.AUTO),
        ingress.choice("unknown-input", UnknownInput.class),
        SpoolSettings.read(ingress.section("spool")));
  }
}
