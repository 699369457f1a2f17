package io.actormesh.runtime.policy;

/** The current policy of a service, readable from any thread. */
public final class PublishedPolicy {

  private volatile ServicePolicy current;

  /** Creates a holder with the given initial policy. */
  public PublishedPolicy(ServicePolicy initial) {
    this.current = initial;
  }

  /** Returns the current policy. */
  public ServicePolicy current() {
    return current;
  }

  /** Replaces the current policy. Calls in flight keep the policy that they started with. */
  public void publish(ServicePolicy next) {
    current = next;
  }
}
