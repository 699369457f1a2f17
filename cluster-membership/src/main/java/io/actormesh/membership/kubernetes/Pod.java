package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a pod that the discovery of nodes needs.
 *
 * @param mesh the value of the label {@link #MESH_LABEL}, or an empty string
 * @param deletedAt the end of the grace period of a terminating pod
 * @param stopped the names of the containers that have terminated or are waiting to start
 * @param controller the owner that manages the pod
 */
record Pod(
    String name,
    String uid,
    String mesh,
    String address,
    String phase,
    @Nullable Instant deletedAt,
    List<Port> ports,
    List<String> containers,
    List<String> stopped,
    @Nullable Owner controller) {

  /** The label whose value names the mesh, and that makes a pod use the mesh's Lease. */
  static final String MESH_LABEL = "actormesh.io/mesh";

  /** A container port. */
  record Port(String container, String name, int number) {}

  /** An owner reference. The component names are those of the Kubernetes API. */
  record Owner(String apiVersion, String kind, String name, String uid) {}

  /** Reads a pod in a response from the Kubernetes API. */
  static Pod of(JsonNode json) {
    List<Port> ports = new ArrayList<>();
    for (JsonNode container : json.at("/spec/containers")) {
      for (JsonNode port : container.path("ports")) {
        ports.add(
            new Port(
                container.path("name").asText(),
                port.path("name").asText(),
                port.path("containerPort").asInt()));
      }
    }
    List<String> containers = new ArrayList<>();
    List<String> stopped = new ArrayList<>();
    for (JsonNode status : json.at("/status/containerStatuses")) {
      containers.add(status.path("name").asText());
      if (status.path("state").has("waiting") || status.path("state").has("terminated")) {
        stopped.add(status.path("name").asText());
      }
    }
    JsonNode metadata = json.path("metadata");
    JsonNode deletion = metadata.path("deletionTimestamp");
    return new Pod(
        metadata.path("name").asText(),
        metadata.path("uid").asText(),
        metadata.path("labels").path(MESH_LABEL).asText(),
        json.at("/status/podIP").asText(),
        json.at("/status/phase").asText("Unknown"),
        deletion.isTextual() ? Instant.parse(deletion.asText()) : null,
        ports,
        containers,
        stopped,
        controller(metadata));
  }

  private static @Nullable Owner controller(JsonNode metadata) {
    for (JsonNode owner : metadata.path("ownerReferences")) {
      if (owner.path("controller").asBoolean()) {
        return new Owner(
            owner.path("apiVersion").asText(),
            owner.path("kind").asText(),
            owner.path("name").asText(),
            owner.path("uid").asText());
      }
    }
    return null;
  }

  /**
   * Returns the container ports with the given name. A pod without such a port is not treated as a
   * node.
   */
  List<Integer> ports(String portName) {
    return ports.stream().filter(port -> port.name().equals(portName)).map(Port::number).toList();
  }

  /**
   * Returns whether the kubelet reports that the node's container is not running. The phase proves
   * nothing, because the control plane also sets it for a worker node that it cannot reach.
   */
  boolean hasStopped(Optional<String> portName, Optional<String> container) {
    return container
        .or(
            () ->
                ports.stream()
                    .filter(port -> portName.equals(Optional.of(port.name())))
                    .map(Port::container)
                    .findFirst())
        .map(stopped::contains)
        .orElse(!containers.isEmpty() && stopped.containsAll(containers));
  }

  /**
   * Returns the reason why this pod cannot be contacted as a node, or empty if it should be
   * reachable. A terminating pod runs its singletons until its grace period ends.
   */
  Optional<String> unusableReason(
      Optional<String> portName, Optional<String> container, Instant now) {
    if (deletedAt != null && now.isAfter(deletedAt)) {
      return Optional.of("is being deleted");
    }
    if (!phase.equals("Running")) {
      return Optional.of("is " + phase);
    }
    if (address.isEmpty()) {
      return Optional.of("has no IP address yet");
    }
    if (hasStopped(portName, container) || !container.map(containers::contains).orElse(true)) {
      return Optional.of("has no running container" + container.map(" named "::concat).orElse(""));
    }
    if (portName.isPresent() && ports(portName.get()).isEmpty()) {
      return Optional.of("has no port named " + portName.get());
    }
    return Optional.empty();
  }
}
