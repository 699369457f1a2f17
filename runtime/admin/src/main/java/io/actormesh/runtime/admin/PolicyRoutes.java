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
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The routes under {@code /mesh/v1/policies}. */
final class PolicyRoutes {

  /** The revision without runtime settings, which precedes every history and is never stored. */
  private static final PolicyRevision CONFIGURATION_FILES = new PolicyRevision(0, "", "", 0);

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
    long revision = current(name).revision();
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
    List<PolicyRevision> revisions = revisions(name);
    return isUnknown(name)
        ? MeshRoutes.unknownService(mesh, name, path)
        : JsonResponses.json(
            200, Map.of("revisions", revisions.stream().map(PolicyRoutes::revision).toList()));
  }

  private CompletionStage<HttpResponse> write(HttpRequest request, String name) {
    String path = request.getUri().path();
    if (isUnknown(name)) {
      return CompletableFuture.completedStage(MeshRoutes.unknownService(mesh, name, path));
    }
    String text;
    String merged;
    try {
      text = PolicyRequests.settings(request);
      merged =
          PolicyRequests.isPatch(request)
              ? MeshPolicies.patched(text, MeshPolicies.restoring(name, current(name)))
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
    // Read first, so that a concurrent change makes the revision stale instead of going unnoticed.
    long revision = current(name).revision();
    return policies
        .preview(name, text)
        .thenApplyAsync(preview -> PolicyReplies.of(preview, revision), executor);
  }

  private CompletionStage<HttpResponse> rollBack(HttpRequest request, String name) {
    String path = request.getUri().path();
    if (isUnknown(name)) {
      return CompletableFuture.completedStage(MeshRoutes.unknownService(mesh, name, path));
    }
    String requested = request.getUri().query().get("revision").orElse("");
    long number = PolicyRequests.parseNumber(requested);
    Optional<PolicyRevision> revision =
        Stream.concat(revisions(name).stream(), Stream.of(CONFIGURATION_FILES))
            .filter(each -> each.revision() == number)
            .findFirst();
    if (revision.isEmpty()) {
      String detail =
          "Unknown revision '"
              + requested
              + "' of policy '"
              + name
              + "' (expected: 0 for the configuration files, or a revision that "
              + path.replaceFirst("rollback/*$", "history")
              + " lists).";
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

  /** Returns whether the name has neither a service nor a stored policy, which can outlive it. */
  private boolean isUnknown(String name) {
    return revisions(name).isEmpty() && mesh.policy(name).isEmpty();
  }

  private List<PolicyRevision> revisions(String name) {
    StoredPolicy policy = policies.state().policies().get(name);
    return policy == null ? List.of() : policy.revisions();
  }

  private PolicyRevision current(String name) {
    return revisions(name).stream().findFirst().orElse(CONFIGURATION_FILES);
  }

  private CompletionStage<HttpResponse> renderAsync(Supplier<HttpResponse> renderer) {
    return CompletableFuture.supplyAsync(renderer, executor);
  }
}
