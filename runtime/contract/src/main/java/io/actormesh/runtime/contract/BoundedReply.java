package io.actormesh.runtime.contract;

import org.jetbrains.annotations.ApiStatus;

/**
 * A message whose reply contains stored data that has its own size limit. {@code max-payload}
 * applies only to the request, so that the data can be read from every node.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface BoundedReply {

  /** Returns whether the message of an operation implements this interface. */
  static boolean appliesTo(Operation<?> operation) {
    return BoundedReply.class.isAssignableFrom(operation.message().rawType());
  }
}
