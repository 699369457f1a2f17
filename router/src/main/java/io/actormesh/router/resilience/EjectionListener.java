package io.actormesh.router.resilience;

import io.actormesh.router.Endpoint;

/**
 * A listener for ejections and readmissions. The methods run on the thread that completes a call,
 * so they must be fast and must not block.
 */
public interface EjectionListener {

  /** A listener that ignores all events. */
  EjectionListener NONE =
      new EjectionListener() {
        @Override
        public void onEjected(Endpoint endpoint, EjectionCause cause) {}

        @Override
        public void onReadmitted(Endpoint endpoint) {}

        @Override
        public void onPanicModeChanged(boolean entered) {}
      };

  /**
   * Invoked when an endpoint is ejected. {@link Endpoint#exclusion()} returns the human-readable
   * reason.
   */
  void onEjected(Endpoint endpoint, EjectionCause cause);

  /** Invoked when an ejected endpoint is readmitted, typically after a successful probe. */
  void onReadmitted(Endpoint endpoint);

  /**
   * Invoked when the service enters or leaves panic mode, in which ejection is suspended because
   * too many endpoints are failing.
   */
  void onPanicModeChanged(boolean entered);
}
