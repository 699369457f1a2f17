package io.actormesh.runtime.external;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** A source of the instances of one external service. */
@FunctionalInterface
interface InstanceSource {

  /**
   * Looks up the current instances without blocking. An empty list means that the source knows of
   * no instance; if it has no answer, the stage fails.
   */
  CompletionStage<List<ExternalInstance>> lookUp();

  /** Returns whether the next lookup waits for a change, so that it needs no polling interval. */
  default boolean isWatching() {
    return false;
  }

  /** Returns the reasons why successful lookups are incomplete or late, one sentence each. */
  default List<String> warnings() {
    return List.of();
  }
}
