package io.actormesh.runtime.admin;

import io.actormesh.runtime.failure.FailureCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.Uri;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The admin API routes that drain a node or change its traffic weight. */
final class ChangeRoutes {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeRoutes.class);

  private static final String WEIGHT = "weight";

  private final MeshView mesh;
  private final NodeDrain drain;
  private final NodeWeight weight;
  private final Executor executor;

  ChangeRoutes(MeshView mesh, NodeDrain drain, NodeWeight weight, Executor executor) {
    this.weight = weight;
    this.mesh = mesh;
    this.drain = drain;
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    return List.of(
        route("drain", (node, uri) -> drain(node, uri.path())),
        route(WEIGHT, (node, uri) -> setWeight(node, uri.query(), uri.path())));
  }

  private AdminRoute route(
      String action, BiFunction<NodeView, Uri, CompletionStage<HttpResponse>> change) {
    return AdminRoute.of(
        "POST",
        "/mesh/v1/nodes/{name}/" + action,
        AdminRole.OPERATE,
        (request, name) -> {
          List<NodeView> matching =
              mesh.nodes().stream()
                  .filter(node -> node.name().equals(name) || node.address().equals(name))
                  .toList();
          return matching.size() == 1
              ? change.apply(matching.get(0), request.getUri())
              : CompletableFuture.completedStage(
                  unknownOrAmbiguousNode(name, matching, request.getUri().path()));
        });
  }

  private CompletionStage<HttpResponse> setWeight(NodeView node, Query query, String path) {
    String service = query.get("service").orElse("");
    String weightParam = query.get(WEIGHT).orElse("");
    if (service.isEmpty() || !weightParam.matches("[0-9]{1,3}")) {
      String detail =
          "Missing or invalid query parameter 'service' or 'weight'. Example:"
              + " ?service=greeter&weight=1";
      return CompletableFuture.completedStage(
          JsonResponses.problem(FailureCode.BAD_REQUEST, 400, detail, path));
    }
    return weight
        .setWeight(node.address(), service, Integer.parseInt(weightParam))
        .handleAsync(
            (problem, failure) -> {
              if (failure != null) {
                return timeoutResponse(node, "the weight may have been changed anyway", path);
              }
              return problem.isEmpty()
                  ? JsonResponses.json(
                      200,
                      Map.of(
                          "node",
                          node.name(),
                          "service",
                          service,
                          WEIGHT,
                          Integer.valueOf(weightParam)))
                  : JsonResponses.problem(FailureCode.BAD_REQUEST, 400, problem, path);
            },
            executor);
  }

  private CompletionStage<HttpResponse> drain(NodeView node, String path) {
    LOG.info("Draining node {} as requested through the admin port", node.name());
    return drain
        .drain(node.address())
        .handleAsync(
            (started, failure) -> drainResponse(node, Optional.ofNullable(started), path),
            executor);
  }

  private static HttpResponse drainResponse(NodeView node, Optional<Boolean> started, String path) {
    if (started.isEmpty()) {
      return timeoutResponse(node, "it may be draining anyway (check /mesh/v1/nodes)", path);
    }
    if (!started.get()) {
      String detail = "Node " + node.name() + " is already leaving the mesh.";
      return JsonResponses.problem(FailureCode.DRAINING, 409, detail, path);
    }
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("node", node.name());
    body.put("address", node.address());
    body.put("state", "DRAINING");
    return JsonResponses.json(202, body);
  }

  private static HttpResponse timeoutResponse(NodeView node, String hint, String path) {
    String detail =
        "Node "
            + node.name()
            + " did not respond within "
            + DrainOrders.TIMEOUT.toSeconds()
            + " s; "
            + hint
            + ".";
    return JsonResponses.problem(FailureCode.DEADLINE, 504, detail, path);
  }

  private HttpResponse unknownOrAmbiguousNode(
      String name, List<NodeView> matchingNodes, String path) {
    if (matchingNodes.isEmpty()) {
      String detail =
          "Unknown node '"
              + name
              + "'"
              + NameSuggestion.hint(name, mesh.nodes().stream().map(NodeView::name).toList())
              + "; /mesh/v1/nodes lists the known nodes.";
      return JsonResponses.problem(FailureCode.UNKNOWN_NODE, 404, detail, path);
    }
    String detail =
        "Multiple nodes are named '"
            + name
            + "'; specify an address instead: "
            + String.join(", ", matchingNodes.stream().map(NodeView::address).toList());
    return JsonResponses.problem(FailureCode.UNKNOWN_NODE, 409, detail, path);
  }
}
