package io.actormesh.runtime.external;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.config.ExternalSettings;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * An instance of an external service, as reported by discovery.
 *
 * @param address the host name or IP address and the port to connect to
 * @param hostName the name for the {@code Host} header and for TLS, unless the settings define one
 * @param tier the failover rank. Calls go to the lowest tier that has a ready instance
 * @hidden
 */
@ApiStatus.Internal
public record ExternalInstance(
    HostPort address,
    String hostName,
    State state,
    String zone,
    String version,
    int tier,
    int weight,
    Map<String, String> labels) {

  /**
   * The state that the discovery source reports.
   *
   * @hidden
   */
  public enum State {
    READY,
    /** A health check of the instance reports a warning. */
    DEGRADED,
    /** The instance is shutting down, but still serves requests. */
    TERMINATING,
    NOT_READY
  }

  public ExternalInstance {
    labels = Map.copyOf(labels);
  }

  /** Creates a ready instance whose zone and version are the labels with those names. */
  static ExternalInstance of(HostPort address, String hostName, Map<String, String> labels) {
    return new ExternalInstance(
        address,
        hostName,
        State.READY,
        labels.getOrDefault("zone", ""),
        labels.getOrDefault("version", ""),
        0,
        1,
        labels);
  }

  /** Creates the instance for an element of the static list. */
  static ExternalInstance of(ExternalSettings.Endpoint endpoint) {
    return new ExternalInstance(
        endpoint.address(),
        endpoint.address().host(),
        State.READY,
        endpoint.zone(),
        endpoint.version(),
        0,
        endpoint.weight(),
        endpoint.labels());
  }

  /** Returns the instances of a service's static list. */
  static List<ExternalInstance> listed(ExternalSettings settings) {
    return settings.endpoints().stream().map(ExternalInstance::of).toList();
  }
}
