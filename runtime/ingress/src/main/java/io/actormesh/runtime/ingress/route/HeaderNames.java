package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.ContractFindings;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the header and cookie names that routes declare. */
final class HeaderNames {

  /** The syntax of a name (RFC 9110, section 5.6.2). */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

  /** The request headers that the ingress consumes, at least in one version of HTTP. */
  private static final Set<String> CONSUMED =
      Set.of(
          "content-length",
          "content-type",
          "host",
          "transfer-encoding",
          "x-mesh-explain",
          "mesh-fault-authorization");

  /** The response headers that the ingress sets, or that describe the connection. */
  private static final Set<String> RESERVED =
      Set.of(
          "connection",
          "content-encoding",
          "content-length",
          "content-type",
          "date",
          "keep-alive",
          "proxy-connection",
          "ratelimit",
          "ratelimit-policy",
          "te",
          "traceparent",
          "tracestate",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "x-request-id");

  private static final Set<String> RETRY = Set.of("refresh", "retry-after");
  private static final Set<String> REPEATABLE = Set.of("link", "set-cookie", "vary");

  private HeaderNames() {}

  static void checkRequest(HeaderParameter header, ContractFindings findings) {
    checkSyntax(header.location(), header.name(), findings);
    String lowercase = header.name().toLowerCase(Locale.ROOT);
    if (!header.cookie() && lowercase.equals("cookie")) {
      findings.add(header.label() + " cannot be bound", "Use cookie(name, component)");
    } else if (!header.cookie() && CONSUMED.contains(lowercase)) {
      findings.add(
          header.label() + " cannot be bound because the ingress consumes it",
          "Remove the binding");
    }
  }

  static void checkResponse(String name, ContractFindings findings) {
    checkSyntax("response header", name, findings);
    String lowercase = name.toLowerCase(Locale.ROOT);
    String label = "response header '" + name + "'";
    if (RETRY.contains(lowercase)) {
      findings.add(
          label + " makes clients retry a request that the service has already processed",
          "Remove the header");
    } else if (lowercase.startsWith("access-control-")) {
      findings.add(label + " is set by the ingress", "Configure actormesh.ingress.cors instead");
    } else if (RESERVED.contains(lowercase)) {
      findings.add(
          label + " is set by the ingress",
          lowercase.equals("content-type") ? "Use produces()" : "Remove the header");
    }
  }

  /** Returns whether a response can have several headers with this name. */
  static boolean isRepeatable(String name) {
    return REPEATABLE.contains(name.toLowerCase(Locale.ROOT));
  }

  private static void checkSyntax(String kind, String name, ContractFindings findings) {
    if (!TOKEN.matcher(name).matches()) {
      findings.add(
          "invalid " + kind + " name '" + name + "'",
          "Use only letters, digits and !#$%&'*+-.^_`|~");
    }
  }
}
