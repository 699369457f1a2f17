package io.actormesh.router;

import org.jetbrains.annotations.ApiStatus;

/**
 * The reason for which a call stays on its node, or is balanced across all nodes.
 *
 * @hidden
 */
@ApiStatus.Internal
public enum NodeDecision {
  LOCAL("the call stays on this node, whose instance has capacity"),
  UNAVAILABLE("this node's instance is not available"),
  PENALIZED("this node's instance is slow or failing"),
  QUEUEING("calls are queuing at this node's instance"),
  BURST("this node's instance has many more open calls than the others"),
  STRAGGLER("this node's instance has an unusually slow call"),
  NEW_ENDPOINT("another node's instance has not replied to this node yet"),
  COLD("this node's instance is in slow start"),
  UNEVEN("this node makes more calls than the other nodes"),
  PROBE("this call samples the load of the other nodes"),
  STREAM("streams are balanced across all nodes");

  private final String description;

  NodeDecision(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
