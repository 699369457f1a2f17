package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * The attributes of a hosted instance. They are exported as an info metric that can be joined with
 * other metrics in queries.
 *
 * @param service the service name
 * @param endpoint the endpoint in the form {@code node/instance}, which matches the {@code
 *     endpoint} label of the call metrics
 * @param zone the zone of the node, or an empty string
 * @param version the version of the node
 * @param labels the labels of the node and the instance
 */
public record InstanceAttributes(
    String service, String endpoint, String zone, String version, Map<String, String> labels) {

  public InstanceAttributes {
    labels = Map.copyOf(labels);
  }
}
