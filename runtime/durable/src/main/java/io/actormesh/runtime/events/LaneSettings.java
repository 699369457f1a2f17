package io.actormesh.runtime.events;

import io.actormesh.runtime.lane.LaneLimits;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of a consumer.
 *
 * @param limits the default limits of each lane, or empty if this release declares no lanes. Events
 *     that an earlier release has assigned to a lane are still delivered in it
 * @hidden
 */
@ApiStatus.Internal
public record LaneSettings(Selector selector, Optional<LaneLimits> limits) {
  /** The settings of a consumer whose events need no lane. */
  public static final LaneSettings NONE = new LaneSettings((key, event) -> null, Optional.empty());

  /**
   * The assignment of events to lanes. It must not block.
   *
   * @hidden
   */
  @FunctionalInterface
  public interface Selector {
    /**
     * Returns the lane in which an event must wait for its turn, or null if the key's node can
     * process it immediately. An exception or an invalid name parks the key.
     */
    @Nullable String laneOf(String key, Object event);

    /** Returns the reason why no event can be assigned to a lane, if there is one. */
    default Optional<String> problem(String lane) {
      return Optional.empty();
    }
  }

  /**
   * A selector that assigns the events of a type by their key's prefix, or by the whole key.
   *
   * @hidden
   */
  public record KeyPrefix(String separator, Class<?> type) implements Selector {
    private static final int MAX_SEPARATOR_LENGTH = 10;

    public KeyPrefix {
      if (separator.isEmpty() || separator.length() > MAX_SEPARATOR_LENGTH) {
        throw new IllegalArgumentException(
            "separator: '"
                + separator
                + "' (expected: 1 to "
                + MAX_SEPARATOR_LENGTH
                + " characters)");
      }
    }

    @Override
    public @Nullable String laneOf(String key, Object event) {
      if (!type.isInstance(event)) {
        return null;
      }
      int end = key.indexOf(separator);
      return end < 0 ? key : key.substring(0, end);
    }

    @Override
    public Optional<String> problem(String lane) {
      return lane.contains(separator)
          ? Optional.of(
              ("lane: '" + lane + "' (expected: the part of a key before the separator '")
                  + (separator + "')"))
          : Optional.empty();
    }
  }

  /** Returns the settings of lanes that are named by the prefixes of the keys. */
  public static LaneSettings byKeyPrefix(String separator, Class<?> type, LaneLimits limits) {
    return new LaneSettings(new KeyPrefix(separator, type), Optional.of(limits));
  }
}
