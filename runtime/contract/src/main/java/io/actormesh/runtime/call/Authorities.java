package io.actormesh.runtime.call;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The authorities of an authenticated user, such as {@code ROLE_ADMIN} and {@code SCOPE_read}. Most
 * nodes only pass them on, so they are kept in their wire format.
 *
 * @param text the names, separated by line feeds
 * @hidden
 */
@ApiStatus.Internal
public record Authorities(String text) {

  /** The maximum total length of the names, in characters. */
  public static final int MAX_LENGTH = 64 * 1024;

  public static final Authorities NONE = new Authorities("");

  private static final String ROLE = "ROLE_";
  private static final String SEPARATOR = "\n";

  /**
   * Creates the authorities from their wire format.
   *
   * @throws IllegalArgumentException if the text exceeds {@link #MAX_LENGTH}
   */
  public Authorities {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "The user's authorities have "
              + text.length()
              + " characters (expected: at most "
              + MAX_LENGTH
              + "). Grant only the authorities that the application checks");
    }
  }

  /** Returns the given authorities, without the names that would be read as several names. */
  public static Authorities of(Stream<String> names) {
    return new Authorities(
        names
            .filter(name -> !name.isEmpty() && !name.contains(SEPARATOR))
            .collect(Collectors.joining(SEPARATOR)));
  }

  /** Returns the authority of a role. */
  public static String ofRole(String role) {
    return role.startsWith(ROLE) ? role : ROLE + role;
  }

  /** Returns the names of the roles, without their prefix. */
  public Set<String> roles() {
    if (isEmpty()) {
      return Set.of();
    }
    return names().stream()
        .filter(name -> name.startsWith(ROLE))
        .map(name -> name.substring(ROLE.length()))
        .collect(Collectors.toUnmodifiableSet());
  }

  public boolean isEmpty() {
    return text.isEmpty();
  }

  public List<String> names() {
    return Stream.of(text.split(SEPARATOR, -1)).filter(name -> !name.isEmpty()).toList();
  }
}
