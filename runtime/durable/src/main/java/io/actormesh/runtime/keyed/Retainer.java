package io.actormesh.runtime.keyed;

import io.actormesh.router.keyed.RetainedKeys;

/**
 * Another node on which entities of released partitions may still be running.
 *
 * @param node the name of the node
 */
public record Retainer(String node, RetainedKeys keys) {

  /** Returns the reason why a retained key is unavailable, without the key. */
  public String reason() {
    return "the key's partition has moved, but its previous entity has not stopped on node "
        + node
        + ". If a handler there stays blocked, only a restart of "
        + node
        + " frees the key";
  }
}
