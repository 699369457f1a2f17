package io.actormesh.runtime.admin;

import static io.actormesh.runtime.admin.AdminRoute.view;

import io.actormesh.runtime.controller.MeshPolicies;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.controller.PolicyRevision;
import io.actormesh.runtime.controller.StoredPolicy;
import io.actormesh.runtime.failure.FailureCode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The routes under {@code /mesh/v1/policies}. */
final class PolicyRoutes {

  private final MeshView mesh;
  private final MeshPolicies policies;
  private final Executor executor;

  PolicyRoutes(MeshView mesh, MeshPolicies policies, Executor executor) {
    this.mesh = mesh;
    this.policies = policies;
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    String policy = "/mesh/v1/policies/{name}";
    return List.of(
        view("/mesh/v1/policies", (request, name) -> renderAsync(this::list)),
        view(policy, (request, name) -> renderAsync(() -> show(name, request.getUri().path()))),
        AdminRoute.of("PUT", policy, AdminRole.WRITE, this::write),
        AdminRoute.of("PATCH", policy, AdminRole.WRITE, this::write),
        AdminRoute.of("DELETE", policy, AdminRole.WRITE, this::write),
        view(
            policy + "/history",
            (request, name) -> renderAsync(() -> history(name, request.getUri().path()))),
        AdminRoute.of("POST", policy + "/rollback", AdminRole.WRITE, this::rollBack));
  }

  private HttpResponse list() {
    Map<String, StoredPolicy> stored = policies.state().policies();
    return JsonResponses.json(
        200,
        Map.of(
            "policies",
            new TreeSet<>(stored.keySet()).stream().map(name -> row(stored.get(name))).toList()));
  }

  private Map<String, Object> row(@Nullable StoredPolicy policy) {
    Map<String, Object> row = new LinkedHashMap<>();
    if (policy != null) {
      row.put("name", policy.name());
      row.putAll(revision(policy.current()));
      row.put("refusedHere", policies.state().refused().getOrDefault(policy.name(), List.of()));
    }
    return row;
  }

  private static Map<String, Object> revision(PolicyRevision revision) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("revision", revision.revision());
    row.put("author", revision.author());
    row.put("at", Instant.ofEpochMilli(revision.atMillis()).toString());
    row.put("settings", revision.text());
    return row;
  }

  /**
   * Creates a response with the effective values of a policy and its revision. A client sends the
   * revision in {@code If-Match} when it changes the policy.
   */
  private HttpResponse show(String name, String path) {
    long revision =
        Optional.ofNullable(policies.state().policies().get(name))
            .map(policy -> policy.current().revision())
            .orElse(0L);
    return mesh.policy(name)
        .map(
            values -> {
              Map<String, Object> body = new LinkedHashMap<>(values);
              body.put("revision", revision);
              return JsonResponses.json(200, body).addHeader(PolicyReplies.etag(revision));
            })
        .orElseGet(() -> MeshRoutes.unknownService(mesh, name, path));
  }

  private HttpResponse history(String name, String path) {
    List<PolicyRevision> revisions =
        Optional.ofNullable(policies.state().policies().get(name))
            .map(StoredPolicy::revisions)
            .orElseGet(List::of);
    return revisions.isEmpty() && mesh.policy(name).isEmpty()
        ? MeshRoutes.unknownService(mesh, name, path)
        : JsonResponses.json(
            200, Map.of("revisions", revisions.stream().map(PolicyRoutes::revision).toList()));
  }

  private CompletionStage<HttpResponse> write(HttpRequest request, String name) {
    String path = request.getUri().path();
    // A stored policy can still be changed or deleted after its service has left the mesh.
    if (mesh.policy(name).isEmpty() && !policies.state().policies().containsKey(name)) {
      return CompletableFuture.completedStage(MeshRoutes.unknownService(mesh, name, path));
    }
    String text;
    String merged;
    try {
      text = PolicyRequests.settings(request);
      merged =
          PolicyRequests.isPatch(request)
              ? MeshPolicies.patched(text, currentSettings(name))
              : text;
    } catch (PolicyRequests.TooLargeException e) {
      return CompletableFuture.completedStage(PolicyRequests.tooLarge(e, path));
    } catch (IllegalArgumentException e) {
      String detail = String.valueOf(e.getMessage());
      return CompletableFuture.completedStage(
          JsonResponses.problem(FailureCode.BAD_REQUEST, 400, detail, path));
    }
    return PolicyRequests.isDryRun(request) ? preview(name, merged) : change(request, name, text);
  }

  private CompletionStage<HttpResponse> preview(String name, String text) {
    return policies
        .preview(name, text)
        .thenApplyAsync(
            preview -> JsonResponses.json(preview.problems().isEmpty() ? 200 : 422, preview),
            executor);
  }

  private CompletionStage<HttpResponse> rollBack(HttpRequest request, String name) {
    String path = request.getUri().path();
    long requestedRevision =
        PolicyRequests.parseNumber(request.getUri().query().get("revision").orElse(""));
    Optional<PolicyRevision> revision =
        Optional.ofNullable(policies.state().policies().get(name))
            .flatMap(policy -> policy.revision(requestedRevision));
    if (revision.isEmpty()) {
      String detail =
          "Unknown revision of policy '"
              + name
              + "'; "
              + path.replace("rollback", "history")
              + " lists the available revisions.";
      return CompletableFuture.completedStage(
          JsonResponses.problem(FailureCode.NOT_FOUND, 404, detail, path));
    }
    String text = MeshPolicies.restoring(name, revision.get());
    return PolicyRequests.isDryRun(request) ? preview(name, text) : change(request, name, text);
  }

  private CompletionStage<HttpResponse> change(HttpRequest request, String name, String text) {
    PolicyChange change =
        new PolicyChange(
            name,
            text,
            PolicyRequests.isPatch(request),
            PolicyRequests.expectedRevision(request),
            PolicyRequests.author(request),
            PolicyRequests.waitTimeout(request));
    String path = request.getUri().path();
    return policies
        .change(change)
        .thenApplyAsync(outcome -> PolicyReplies.of(name, outcome, path), executor);
  }

  private String currentSettings(String name) {
    return Optional.ofNullable(policies.state().policies().get(name))
        .map(policy -> MeshPolicies.restoring(name, policy.current()))
        .orElse("");
  }

  private CompletionStage<HttpResponse> renderAsync(Supplier<HttpResponse> renderer) {
    return CompletableFuture.supplyAsync(renderer, executor);
  }
}
