package io.actormesh.runtime.fault;

import java.util.Optional;

/**
 * The source of the faults that a test injects. Implementations are thread-safe and never block.
 */
public interface FaultSource {

  /** The points at which a node can inject a fault. */
  enum Point {
    ATTEMPT,
    REPLY,
    EVENT,
    REMINDER,
    ENTITY
  }

  /** A fault that the source has selected. */
  @FunctionalInterface
  interface Fault {

    /**
     * Records that the caller is about to apply this fault. Returns false if the injection has
     * ended since the selection, in which case the caller must not apply it.
     */
    boolean tryApply();
  }

  /**
   * Counts an occurrence of a point, and returns its fault if it has one.
   *
   * @param operation the name of the operation, consumer or reminder
   * @param key the entity key, or an empty string if there is none
   */
  Optional<Fault> next(Point point, String service, String operation, String key);

  /**
   * Returns the point at which a handler's call fails because of a lasting outage, if there is one.
   *
   * @param first whether the attempt is no retry, and may therefore start an outage
   */
  default Optional<Point> outage(String service, String operation, String key, boolean first) {
    return Optional.empty();
  }

  /** Counts an occurrence of a point, and returns whether the caller must apply a fault now. */
  default boolean tryApplyNext(Point point, String service, String operation, String key) {
    return next(point, service, operation, key).map(Fault::tryApply).orElse(false);
  }
}
