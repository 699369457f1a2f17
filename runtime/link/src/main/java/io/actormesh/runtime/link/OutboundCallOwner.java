package io.actormesh.runtime.link;

/**
 * The component that is currently responsible for an outbound call and is notified when the call's
 * deadline expires.
 */
@FunctionalInterface
interface OutboundCallOwner {

  /** Called on the owner's event loop when the deadline of the call expires. */
  void onDeadline(OutboundCall call);
}
