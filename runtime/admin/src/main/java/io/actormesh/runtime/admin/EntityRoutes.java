package io.actormesh.runtime.admin;

import com.fasterxml.jackson.databind.util.RawValue;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.EntityEvent;
import io.actormesh.runtime.entity.EntityReminder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/**
 * The routes under {@code /mesh/v1/entities/}. Entity keys are passed as query parameters rather
 * than path segments, because keys can contain slashes and dots.
 */
final class EntityRoutes {

  private final MeshView mesh;
  private final Function<String, Entities> entities;
  private final Executor executor;

  EntityRoutes(MeshView mesh, Function<String, Entities> entities, Executor executor) {
    this.mesh = mesh;
    this.entities = entities;
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    return List.of(
        route("GET", "keys", "after", "limit"),
        route("GET", "events", "key", "from", "limit"),
        route("GET", "reminders", "key", "limit"),
        route("POST", "passivate", "key"),
        route("POST", "verify", "key", "cursor"),
        route("POST", "erase", "key"),
        route("POST", "release-keys", "key"),
        route("POST", "cancel-reminder", "key", "reminder"));
  }

  private AdminRoute route(String method, String action, String... parameters) {
    // Entities hold application data, so even reading them requires the highest role.
    return AdminRoute.of(
        method,
        "/mesh/v1/entities/{name}/" + action,
        AdminRole.WRITE,
        (request, service) -> handle(request, service, action, List.of(parameters)));
  }

  private CompletionStage<HttpResponse> handle(
      HttpRequest request, String service, String action, List<String> parameters) {
    String path = request.getUri().path();
    if (mesh.service(service).isEmpty()) {
      return CompletableFuture.completedStage(MeshRoutes.unknownService(mesh, service, path));
    }
    return CompletableFuture.completedStage(request)
        .thenCompose(
            unused ->
                perform(entities.apply(service), action, QueryParameters.of(request, parameters)))
        .handleAsync(
            (body, failure) ->
                failure == null
                    ? JsonResponses.json(200, body)
                    : JsonResponses.stateProblem(failure, path),
            executor);
  }

  private static CompletionStage<Map<String, Object>> perform(
      Entities service, String action, Query query) {
    String key = query.getOrElse("key", "");
    int limit = QueryParameters.limit(query);
    return switch (action) {
      case "keys" ->
          service.keys(query.getOrElse("after", ""), limit).thenApply(keys -> Map.of("keys", keys));
      case "events" ->
          service
              .events(key, QueryParameters.number(query, "from", 1), limit)
              .thenApply(
                  events -> Map.of("events", events.stream().map(EntityRoutes::json).toList()));
      case "reminders" ->
          service
              .reminders(key, limit)
              .thenApply(all -> Map.of("reminders", all.stream().map(EntityRoutes::json).toList()));
      case "passivate" ->
          service.passivate(key).thenApply(done -> Map.of("key", key, "deleted", 0));
      case "verify" ->
          service
              .verifyPage(query.get("key"), query.getOrElse("cursor", ""))
              .thenApply(
                  page ->
                      Map.of(
                          "equal",
                          page.equal(),
                          "results",
                          page.results(),
                          "cursor",
                          page.cursor()));
      case "erase" -> service.erase(key).thenApply(count -> Map.of("key", key, "deleted", count));
      case "release-keys" ->
          service.releaseKeys(key).thenApply(count -> Map.of("key", key, "deleted", count));
      default ->
          service
              .cancelReminder(key, query.getOrElse("reminder", ""))
              .thenApply(found -> Map.of("key", key, "deleted", found ? 1 : 0));
    };
  }

  private static Map<String, Object> json(EntityEvent event) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("sequenceNumber", event.sequenceNumber());
    json.put("time", event.time().toString());
    json.put("type", event.type());
    if (event.problem().isEmpty()) {
      json.put("value", new RawValue(event.json()));
    } else {
      json.put("problem", event.problem());
    }
    return json;
  }

  private static Map<String, Object> json(EntityReminder reminder) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("key", reminder.key());
    json.put("name", reminder.name());
    json.put("due", reminder.due().toString());
    json.put("intervalMs", reminder.interval().toMillis());
    json.put("schedule", reminder.schedule());
    json.put("failures", reminder.failures());
    json.put("type", reminder.type());
    json.put("readable", reminder.readable());
    return json;
  }
}
