package io.actormesh.router.balance;

import java.util.List;

/**
 * The settings of locality-aware load balancing.
 *
 * @param mode the strategy for preferring nearby endpoints
 * @param order the priority levels for {@link Mode#NEAREST}, nearest first. Each entry is a group
 *     name, a {@code label:value} pair, or {@code same:<label>} for endpoints that have the
 *     caller's value of that label. Endpoints that match no entry have the lowest priority
 * @param minEndpoints the minimum number of endpoints for {@link Mode#EVEN} to apply. With fewer
 *     endpoints, the load cannot be balanced evenly within a zone
 */
public record LocalitySettings(Mode mode, List<String> order, int minEndpoints) {

  /** The strategy for preferring nearby endpoints. */
  public enum Mode {
    /** Ignores locality. */
    OFF,
    /**
     * Keeps as many calls on the caller's node and in its zone as possible while loading all
     * endpoints evenly.
     */
    EVEN,
    /**
     * Sends all calls to the nearest endpoints, unless their load is much higher than the load of
     * the others.
     */
    NEAREST
  }

  /**
   * The prefix of an {@code order} entry that matches endpoints with the same label value as the
   * caller.
   */
  public static final String SAME = "same:";

  /** The default settings. */
  public static final LocalitySettings DEFAULTS =
      new LocalitySettings(Mode.EVEN, List.of(SAME + "zone"), 6);

  public LocalitySettings {
    order = List.copyOf(order);
  }
}
