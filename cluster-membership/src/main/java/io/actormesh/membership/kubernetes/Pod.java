package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The fields of a pod that the discovery of nodes needs.
 *
 * @param containers the names of the containers that are not waiting to start
 */
record Pod(
    String name,
    String address,
    String phase,
    boolean deleted,
    List<Port> ports,
    List<String> containers) {

  /** A container port. */
  record Port(String name, int number) {}

  /** Reads a pod in a response from the Kubernetes API. */
  static Pod of(JsonNode json) {
    List<Port> ports = new ArrayList<>();
    for (JsonNode container : json.at("/spec/containers")) {
      for (JsonNode port : container.path("ports")) {
        ports.add(new Port(port.path("name").asText(), port.path("containerPort").asInt()));
      }
    }
    List<String> containers = new ArrayList<>();
    for (JsonNode status : json.at("/status/containerStatuses")) {
      if (!status.path("state").has("waiting")) {
        containers.add(status.path("name").asText());
      }
    }
    return new Pod(
        json.at("/metadata/name").asText(),
        json.at("/status/podIP").asText(),
        json.at("/status/phase").asText("Unknown"),
        json.at("/metadata").has("deletionTimestamp"),
        ports,
        containers);
  }

  /**
   * Returns the container ports with the given name. A pod without such a port is not treated as a
   * node.
   */
  List<Integer> ports(String portName) {
    return ports.stream().filter(port -> port.name().equals(portName)).map(Port::number).toList();
  }

  /**
   * Returns the reason why this pod cannot be contacted as a node, or empty if it should be
   * reachable.
   */
  Optional<String> unusableReason(Optional<String> portName, Optional<String> container) {
    if (deleted) {
      return Optional.of("is being deleted");
    }
    if (!phase.equals("Running")) {
      return Optional.of("is " + phase);
    }
    if (address.isEmpty()) {
      return Optional.of("has no IP address yet");
    }
    if (container.isPresent() && !containers.contains(container.get())) {
      return Optional.of("has no running container named " + container.get());
    }
    if (portName.isPresent() && ports(portName.get()).isEmpty()) {
      return Optional.of("has no port named " + portName.get());
    }
    return Optional.empty();
  }
}
