package io.actormesh.runtime.policy;

import io.actormesh.runtime.config.TextRule;
import java.util.Locale;
import java.util.Optional;

/**
 * The callers that an access rule applies to, such as {@code service:checkout}.
 *
 * @param kind the property of the caller to match
 * @param value the required value, in which a trailing {@code *} matches any suffix; empty for
 *     kinds that take no value
 */
public record CallerPattern(Kind kind, String value) {

  /** The property of a caller that a pattern matches. */
  public enum Kind {
    /** Matches every caller. */
    ANYONE,
    /** Matches calls without an authenticated identity. */
    ANONYMOUS,
    /** Matches calls with an authenticated identity. */
    AUTHENTICATED,
    /** Matches calls from an ingress. */
    INGRESS,
    /** Matches the authenticated identity on whose behalf the call is made. */
    IDENTITY,
    /**
     * Matches the name of the calling service, or the node name if the call is not made by a
     * service.
     */
    SERVICE,
    /** Matches the name of the calling node. */
    NODE,
    /** Matches a group of the calling node, or a label such as {@code zone:eu-1}. */
    GROUP,
    /** Matches a name in the calling node's certificate. */
    CERTIFICATE,
    /**
     * Matches a remote cluster, as in {@code east}, or one of its callers, as in {@code
     * east/orders}.
     */
    CLUSTER;

    private boolean takesValue() {
      return switch (this) {
        case ANYONE, ANONYMOUS, AUTHENTICATED, INGRESS -> false;
        case IDENTITY, SERVICE, NODE, GROUP, CERTIFICATE, CLUSTER -> true;
      };
    }
  }

  private static final String WILDCARD = "*";

  static final TextRule RULE =
      new TextRule(
          "anyone, anonymous, authenticated, ingress, identity:<name>, service:<name>, node:<name>,"
              + " group:<group>, certificate:<name> or cluster:<name>",
          text -> parse(text).isPresent());

  static Optional<CallerPattern> parse(String text) {
    int colon = text.indexOf(':');
    String keyword = colon < 0 ? text : text.substring(0, colon);
    String value = colon < 0 ? "" : text.substring(colon + 1);
    for (Kind kind : Kind.values()) {
      if (keyword(kind).equals(keyword) && kind.takesValue() == (colon > 0)) {
        boolean valid = !kind.takesValue() || TextRule.LINE.accepts(value);
        return valid ? Optional.of(new CallerPattern(kind, value)) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a name matches this pattern's value, in which a trailing {@code *} matches any
   * suffix.
   */
  public boolean covers(String name) {
    return covers(value, name);
  }

  /** Returns whether a name matches a pattern, in which a trailing {@code *} matches any suffix. */
  public static boolean covers(String pattern, String name) {
    return pattern.endsWith(WILDCARD)
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : pattern.equals(name);
  }

  /** Returns whether the pattern matches a whole class of callers, such as all HTTP clients. */
  public boolean isGeneric() {
    return switch (kind) {
      case ANYONE, ANONYMOUS, AUTHENTICATED, INGRESS -> true;
      case IDENTITY -> value.equals(WILDCARD);
      default -> false;
    };
  }

  /** Returns the pattern as it is written in the configuration. */
  @Override
  public String toString() {
    return kind.takesValue() ? keyword(kind) + ":" + value : keyword(kind);
  }

  private static String keyword(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
