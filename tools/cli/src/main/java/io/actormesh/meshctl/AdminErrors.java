package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * Factory methods that convert connection errors and admin API error responses to messages with a
 * suggested fix.
 */
final class AdminErrors {

  /**
   * The start of the error detail that the ingress returns for an unknown path. It indicates that
   * the address is the ingress port rather than the admin port.
   */
  private static final String INGRESS_NOT_FOUND_PREFIX = "No route matches ";

  private static final String HTTPS_HINT =
      "\nThe port accepts connections but did not respond to plain HTTP. In production, admin ports"
          + " use HTTPS; try --address https://";

  private static final String OLDER_NODE_HINT =
      "\n"
          + "The node may run a release that lacks this command. Specify an updated node with"
          + " --address.";

  private AdminErrors() {}

  /**
   * Returns the failure to report when no node responds.
   *
   * @param possiblyHttps a node that accepted the connection but did not respond to plain HTTP, if
   *     any
   */
  static CommandFailure unreachable(List<String> nodes, Optional<URI> possiblyHttps) {
    return new CommandFailure(
        ExitStatus.UNREACHABLE,
        "No response from "
            + String.join(", ", nodes)
            + "."
            + possiblyHttps.map(node -> HTTPS_HINT + node.getAuthority()).orElse("")
            + "\nCheck the address, or specify another node with --address or $MESHCTL_ADDRESS. If"
            + " the node sets MESH_ADMIN_PORT, the address must have that port instead of 7626."
            + " Other machines reach it only with MESH_PROFILE=prod or actormesh.admin.bind-host.");
  }

  static CommandFailure incompleteResponse(URI node, IOException cause) {
    return new CommandFailure(
        ExitStatus.UNREACHABLE,
        "No complete response from "
            + node.getAuthority()
            + " ("
            + cause.getMessage()
            + "). The change may have been applied.\nCheck the current state before you retry.");
  }

  static CommandFailure tlsFailure(URI node, SSLException cause) {
    return new CommandFailure(
        ExitStatus.UNREACHABLE,
        "Failed to establish a TLS connection to "
            + node
            + ": "
            + cause.getMessage()
            + "\n"
            + "Use http:// if the admin port has no TLS, which is the default on loopback. Otherwise, set MESH_SECRET"
            + " to the secret of the mesh, or specify the CA certificate of the node with --ca.");
  }

  /** Returns the failure for a server that responds but is not the admin port of a node. */
  static CommandFailure notAnAdminPort(URI node) {
    return new CommandFailure(
        ExitStatus.UNREACHABLE,
        node.getAuthority()
            + " responded, but is not an Actormesh admin port.\nThe admin port is 7626 unless the"
            + " node sets MESH_ADMIN_PORT; 8080 is the ingress port.");
  }

  static CommandFailure rejected(URI node, int status, JsonNode problem) {
    String code = problem.path("code").asText();
    String detail = problem.path("detail").asText();
    if (code.isEmpty() || detail.startsWith(INGRESS_NOT_FOUND_PREFIX)) {
      return notAnAdminPort(node);
    }
    String hint =
        switch (status) {
          case 404 -> detail.startsWith("Path not found") ? OLDER_NODE_HINT : notFoundHint(code);
          case 405 -> OLDER_NODE_HINT;
          case 401, 403 ->
              "\nProvide a token with --token, $MESHCTL_TOKEN or 'token' in the config file, or set MESH_SECRET to the current secret of the mesh.";
          case 412 -> "\nRun 'meshctl policies history' to see what has changed, then try again.";
          default -> "";
        };
    return new CommandFailure(
        ExitStatus.REJECTED,
        groupByMessage(detail.replaceFirst("; /mesh/v1/.*", ".")) + " (" + code + ")" + hint);
  }

  private static String notFoundHint(String code) {
    return switch (code) {
      case "MESH-UNKNOWN-SERVICE" -> "\nRun 'meshctl services' to list all services.";
      case "MESH-UNKNOWN-NODE" -> "\nRun 'meshctl nodes' to list all nodes.";
      default -> "";
    };
  }

  /**
   * Merges lines of the form {@code node: message} that have the same message into one line that
   * lists all of their nodes.
   */
  private static String groupByMessage(String detail) {
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    for (String line : detail.split("\n", -1)) {
      int separatorIndex = line.indexOf(": ");
      if (separatorIndex < 0) {
        return detail;
      }
      nodes
          .computeIfAbsent(line.substring(separatorIndex), any -> new ArrayList<>())
          .add(line.substring(0, separatorIndex));
    }
    return nodes.entrySet().stream()
        .map(each -> String.join(", ", each.getValue()) + each.getKey())
        .collect(Collectors.joining("\n"));
  }
}
