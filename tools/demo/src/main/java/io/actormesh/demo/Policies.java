package io.actormesh.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Changes policies through the admin API, as {@code meshctl policies} does. Each method retries its
 * request until all nodes have applied the change, and returns an error message if that does not
 * happen before the timeout.
 *
 * @param node the node that receives the requests
 */
record Policies(DemoMesh mesh, Node node) {

  /** Merges settings into the policy of a service. */
  Optional<String> put(String service, String settings) {
    return change("PATCH", service, settings);
  }

  /** Removes all policy overrides of a service, so that only the configuration files apply. */
  Optional<String> delete(String service) {
    return change("DELETE", service, "");
  }

  private Optional<String> change(String method, String service, String body) {
    Supplier<Optional<String>> attempt =
        () -> check(mesh.admin().send(node, method, "/mesh/v1/policies/" + service, body));
    return mesh.await(() -> attempt.get().isEmpty()) ? Optional.empty() : attempt.get();
  }

  /**
   * Returns empty if the response reports that all nodes have applied the change (for example,
   * "3/3"), and an error message otherwise.
   */
  static Optional<String> check(String response) {
    JsonNode page = response.isEmpty() ? MissingNode.getInstance() : Status.json(response);
    List<String> nodes = List.of(page.path("applied").asText().split("/"));
    return nodes.size() == 2 && nodes.get(0).equals(nodes.get(1))
        ? Optional.empty()
        : Optional.of("The policy change did not take effect on all nodes: " + response);
  }
}
