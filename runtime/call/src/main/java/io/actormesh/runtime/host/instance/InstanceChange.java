package io.actormesh.runtime.host.instance;

/**
 * A state change of an instance, which is published to the registry.
 *
 * @param service the service name
 * @param schema the schema of the service's contract
 * @param instance the instance ID on this node, starting at 0
 * @param state the new state
 */
public record InstanceChange(String service, String schema, int instance, State state) {

  /** The availability of an instance to callers. */
  public enum State {
    /** The instance accepts calls. */
    READY,
    /** The instance is finishing its calls in flight and rejects new calls. */
    DRAINING,
    /**
     * The instance's actor has failed or stopped. The next state is {@link #READY} after a restart,
     * or {@link #GONE}.
     */
    REPLACED,
    /** The instance was withdrawn or has stopped permanently. */
    GONE
  }
}
