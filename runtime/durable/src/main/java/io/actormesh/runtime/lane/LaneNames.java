package io.actormesh.runtime.lane;

import io.actormesh.router.keyed.HeldPartitions;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the name of a lane: 1 to 100 of the characters that a key can have.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class LaneNames {
  /** The lane of an instance that was started without one. */
  public static final String DEFAULT = "default";

  public static final int MAX_LENGTH = 100;

  private LaneNames() {}

  /** Returns the error message for an invalid name, or empty if the name is valid. */
  public static Optional<String> problem(@Nullable String name) {
    if (".".equals(name) || "..".equals(name)) {
      return Optional.of("lane: '" + name + "' (expected: a name that can be a segment of a URL)");
    }
    int length = name == null ? 0 : name.length();
    return length < 1 || length > MAX_LENGTH
        ? Optional.of("lane has " + length + " characters (expected: 1 to " + MAX_LENGTH + ")")
        : HeldPartitions.validateKey("lane", name);
  }

  /**
   * Returns a valid name unchanged.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public static String require(String name) {
    Optional<String> problem = problem(name);
    if (problem.isPresent()) {
      throw new IllegalArgumentException(problem.get());
    }
    return name;
  }
}
