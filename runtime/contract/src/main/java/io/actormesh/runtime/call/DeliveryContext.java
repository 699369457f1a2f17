package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;

/**
 * The delivery of an event or topic message on whose behalf a call runs.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface DeliveryContext {

  /** Returns an ID that is the same for every attempt of the delivery. */
  String id();
}
