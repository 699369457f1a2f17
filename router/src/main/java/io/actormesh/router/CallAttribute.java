package io.actormesh.router;

import java.util.Locale;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An attribute of a call that a policy can refer to: {@code identity}, {@code caller}, {@code
 * operation}, {@code entity-key}, {@code header:<name>} or {@code argument:<field>}. Traffic rules
 * match on the attribute's value, and routing keys are a hash of the value.
 *
 * @param kind the source of the value
 * @param name the name of the header or argument, or an empty string for the other kinds
 * @hidden
 */
@ApiStatus.Internal
public record CallAttribute(Kind kind, String name) {

  /**
   * The source of an attribute's value.
   *
   * @hidden
   */
  public enum Kind {
    /** The identity on whose behalf the call is made ({@link RoutedCall#identity()}). */
    IDENTITY,
    /** The name of the calling service or node ({@link RoutedCall#caller()}). */
    CALLER,
    /** The name of the called operation ({@link RoutedCall#operation()}). */
    OPERATION,
    /** A header of the call ({@link RoutedCall#header(String)}). */
    HEADER,
    /** A field of the request message ({@link RoutedCall#argument(String)}). */
    ARGUMENT,

    /** The key of the entity that a call to a keyed service addresses. */
    ENTITY_KEY;

    private boolean requiresName() {
      return this == HEADER || this == ARGUMENT;
    }
  }

  /** The list of accepted formats, for use in error messages. */
  public static final String EXPECTED =
      "identity, caller, operation, entity-key, header:<name> or argument:<field>";

  /**
   * Parses an attribute such as {@code identity} or {@code argument:customer.id}. Returns empty if
   * the format is invalid.
   */
  public static Optional<CallAttribute> parse(String text) {
    int colon = text.indexOf(':');
    String prefix = colon < 0 ? text : text.substring(0, colon);
    String name = colon < 0 ? "" : text.substring(colon + 1).strip();
    for (Kind kind : Kind.values()) {
      boolean complete = kind.requiresName() ? !name.isEmpty() : colon < 0;
      if (keyword(kind).equals(prefix) && complete) {
        String normalizedName = kind == Kind.HEADER ? name.toLowerCase(Locale.ROOT) : name;
        return Optional.of(new CallAttribute(kind, normalizedName));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the value of this attribute for the given call, or null if the call has no such value.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public @Nullable Object of(RoutedCall call) {
    return switch (kind) {
      case IDENTITY -> call.identity();
      case CALLER -> call.caller();
      case OPERATION -> call.operation();
      case HEADER -> call.header(name);
      case ARGUMENT -> call.argument(name);
      case ENTITY_KEY -> call.resolveEntityKey();
    };
  }

  /**
   * Returns the hash of this attribute's value, which is the same on every node. Returns 0 if and
   * only if the call has no such value.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public long hash(RoutedCall call) {
    Object value = of(call);
    if (value == null) {
      return 0;
    }
    return kind == Kind.HEADER ? HeaderDigest.keyHash((String) value) : KeyHash.of(value);
  }

  /** Returns this attribute in the format that {@link #parse} accepts. */
  @Override
  public String toString() {
    return kind.requiresName() ? keyword(kind) + ":" + name : keyword(kind);
  }

  private static String keyword(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
