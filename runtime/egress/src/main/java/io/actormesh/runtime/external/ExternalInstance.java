package io.actormesh.runtime.external;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.actormesh.runtime.config.HostPort;
import java.util.HashMap;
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

  /** The state that the discovery source reports. */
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

  /** Reads a validated element of the static list. */
  static ExternalInstance read(Config endpoint) {
    HostPort address = HostPort.parse(endpoint.getString("address")).orElseThrow();
    Map<String, String> labels = new HashMap<>();
    if (endpoint.hasPath("labels")) {
      Config section = endpoint.getConfig("labels");
      section
          .entrySet()
          .forEach(
              label ->
                  labels.put(
                      String.join(".", ConfigUtil.splitPath(label.getKey())),
                      section.getString(label.getKey())));
    }
    return new ExternalInstance(
        address,
        address.host(),
        State.READY,
        endpoint.hasPath("zone") ? endpoint.getString("zone") : "",
        endpoint.hasPath("version") ? endpoint.getString("version") : "",
        0,
        endpoint.hasPath("weight") ? endpoint.getInt("weight") : 1,
        labels);
  }
}
