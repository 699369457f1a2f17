package io.actormesh.it.pods;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The status of a pod with one container.
 *
 * @param container the ID of the container in containerd, or empty if none has been created
 * @param waitingReason the reason why the container does not run, such as {@code ErrImagePull}
 */
record Pod(
    String name,
    String address,
    boolean ready,
    boolean terminating,
    int restarts,
    String container,
    String waitingReason) {

  static Pod parse(JsonNode pod) {
    JsonNode container = pod.at("/status/containerStatuses/0");
    return new Pod(
        pod.at("/metadata/name").asText(),
        pod.at("/status/podIP").asText(),
        container.path("ready").asBoolean(),
        pod.path("metadata").has("deletionTimestamp"),
        container.path("restartCount").asInt(),
        container.path("containerID").asText().replace("containerd://", ""),
        container.at("/state/waiting/reason").asText());
  }
}
