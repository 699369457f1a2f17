package io.actormesh.runtime.tap;

import java.util.List;

/**
 * A batch of calls that a tap has captured on one node.
 *
 * @param node the node's name
 * @param calls the calls, in completion order
 * @param dropped the number of matching calls that were dropped
 */
public record TapBatch(String node, List<TappedCall> calls, long dropped) {

  public TapBatch {
    calls = List.copyOf(calls);
  }
}
