package io.actormesh.runtime.contract;

import org.jetbrains.annotations.ApiStatus;

/**
 * A message whose service limits the size of the reply itself, when it stores the reply's content.
 * {@code max-payload} then limits only the request, so that every node can read what is stored.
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
