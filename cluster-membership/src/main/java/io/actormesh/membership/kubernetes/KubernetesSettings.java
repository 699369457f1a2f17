package io.actormesh.membership.kubernetes;

import com.typesafe.config.Config;
import io.actormesh.membership.MembershipException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The address and credentials of the Kubernetes API, as provided to a pod.
 *
 * @param host the host of the API server; empty outside a pod
 * @param port the port of the API server; empty outside a pod
 * @param authorities the PEM file with the CA certificates that verify the API server's certificate
 * @param token the file with the service account token, which Kubernetes rotates periodically
 * @param namespaceFile the file that contains the pod's namespace
 * @param namespace the namespace to search instead of the pod's namespace
 * @param selector the label selector, in which {@code %s} is replaced with the lookup name
 * @param container the container that must be running for a pod to count as a node
 * @param podNames the names that this process's pod may have
 */
record KubernetesSettings(
    String host,
    String port,
    Path authorities,
    Path token,
    Path namespaceFile,
    Optional<String> namespace,
    String selector,
    Optional<String> container,
    List<String> podNames) {

  private static final String UNSET_NAMESPACE = "<pod-namespace>";

  static KubernetesSettings from(Config system) {
    return from(system.getConfig("pekko.discovery.kubernetes-api"), System.getenv());
  }

  static KubernetesSettings from(Config api, Map<String, String> environment) {
    return new KubernetesSettings(
        environment.getOrDefault(api.getString("api-service-host-env-name"), ""),
        environment.getOrDefault(api.getString("api-service-port-env-name"), ""),
        Path.of(api.getString("api-ca-path")),
        Path.of(api.getString("api-token-path")),
        Path.of(api.getString("pod-namespace-path")),
        Optional.of(api.getString("pod-namespace")).filter(name -> !name.equals(UNSET_NAMESPACE)),
        api.getString("pod-label-selector"),
        Optional.of(api.getString("container-name")).filter(name -> !name.isEmpty()),
        Stream.of("MESH_NODE", "HOSTNAME").map(environment::get).filter(Objects::nonNull).toList());
  }

  /**
   * Returns the URL of the API server.
   *
   * @throws MembershipException if this process is not running in a pod
   */
  URI address() {
    String formattedHost = host.indexOf(':') < 0 ? host : "[" + host + "]";
    if (host.isEmpty() || !port.matches("\\d{1,5}")) {
      throw new MembershipException(
          "The Kubernetes API address is unknown: KUBERNETES_SERVICE_HOST or"
              + " KUBERNETES_SERVICE_PORT is missing or invalid",
          "Kubernetes sets these variables in every pod. Outside Kubernetes, use a different"
              + " actormesh.discovery.method.");
    }
    return URI.create("https://" + formattedHost + ":" + port);
  }

  /** Returns this process's pod if it is in the list. */
  Optional<Pod> ownPod(List<Pod> pods) {
    return podNames.stream()
        .flatMap(name -> pods.stream().filter(pod -> pod.name().equals(name)))
        .findFirst();
  }

  String selector(String name) {
    return selector.replace("%s", name);
  }
}
