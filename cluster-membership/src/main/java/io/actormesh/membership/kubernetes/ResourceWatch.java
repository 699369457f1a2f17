package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A local copy of Kubernetes resources, which is listed once and then updated by a watch. If the
 * API does not permit the watch, every request for the resources lists them. Thread-safe.
 */
final class ResourceWatch {

  /**
   * The time after which the server ends a watch. A watch that outlasts it has a dead connection.
   */
  private static final Duration WATCH_DURATION = Duration.ofSeconds(10);

  private static final Set<Integer> REFUSALS = Set.of(400, 403, 404, 405, 501);
  private static final int LISTS_AFTER_REFUSAL = 60;
  private static final int OK = 200;
  private static final int GONE = 410;

  private final KubernetesApi api;
  private final ResourceQuery query;
  private final Executor executor;

  @GuardedBy("this") private final Map<String, JsonNode> resources = new TreeMap<>();

  /**
   * The resource version from which the next watch starts, or an empty string if a list is needed.
   */
  @GuardedBy("this") private String version = "";

  @GuardedBy("this") private @Nullable Events watch;

  @GuardedBy("this") private @Nullable Throwable failure;

  @GuardedBy("this") private @Nullable String refusal;

  @GuardedBy("this") private int listsBeforeWatch;

  @GuardedBy("this") private CompletableFuture<Boolean> changed = new CompletableFuture<>();

  ResourceWatch(KubernetesApi api, ResourceQuery query, Executor executor) {
    this.api = api;
    this.query = query;
    this.executor = executor;
  }

  /**
   * Returns the resources. While {@link #isWatching} is true, the result is delayed until they have
   * changed or the watch must be renewed. Only one call may be pending.
   */
  synchronized CompletableFuture<List<JsonNode>> next(Duration timeout) {
    if (failure == null && !isWatching()) {
      return api.list(query, item -> item, timeout).thenApply(this::replace);
    }
    if (failure == null && watch == null) {
      start(timeout);
    }
    return changed.thenApplyAsync(signal -> take(), executor);
  }

  synchronized boolean isWatching() {
    return !version.isEmpty() && listsBeforeWatch == 0;
  }

  /** Completes the pending or the next call of {@link #next}. */
  synchronized void signal() {
    changed.complete(true);
  }

  synchronized Optional<String> warning() {
    return Optional.ofNullable(refusal)
        .map(
            reason ->
                "The Kubernetes API does not permit a watch of "
                    + query.resource()
                    + " ("
                    + reason
                    + "), so changes apply only after lookup-interval. Grant the watch verb, as in"
                    + " deploy/kubernetes/access.yaml.");
  }

  private synchronized List<JsonNode> replace(KubernetesApi.ResourceList<JsonNode> list) {
    watch = null;
    resources.clear();
    for (JsonNode item : list.items()) {
      resources.put(item.path("metadata").path("name").asText("#" + resources.size()), item);
    }
    version = list.version();
    listsBeforeWatch = Math.max(0, listsBeforeWatch - 1);
    return take();
  }

  private synchronized List<JsonNode> take() {
    changed = new CompletableFuture<>();
    Throwable thrown = failure;
    failure = null;
    if (thrown != null) {
      throw thrown instanceof CompletionException wrapped
          ? wrapped
          : new CompletionException(thrown);
    }
    return List.copyOf(resources.values());
  }

  @GuardedBy("this") private void start(Duration timeout) {
    Events events = new Events();
    ResourceQuery request =
        query
            .with("watch", "true")
            .with("allowWatchBookmarks", "true")
            .with("resourceVersion", version)
            .with("timeoutSeconds", Long.toString(WATCH_DURATION.toSeconds()));
    CompletableFuture<HttpResponse<String>> ended =
        api.watch(request, events, WATCH_DURATION.plus(timeout));
    watch = events;
    var unused = ended.whenComplete((response, thrown) -> onEnd(events, response, thrown));
  }

  private synchronized void onEvent(Events source, JsonNode event) {
    if (!source.equals(watch)) {
      return;
    }
    JsonNode object = event.path("object");
    String name = object.path("metadata").path("name").asText();
    version = versionOf(object);
    switch (event.path("type").asText()) {
      case "ADDED", "MODIFIED" -> {
        resources.put(name, object);
        signal();
      }
      case "DELETED" -> {
        resources.remove(name);
        signal();
      }
      case "BOOKMARK" -> {
        // A bookmark only advances the version.
      }
      case "ERROR" -> {
        int status = object.path("code").asInt();
        stop(
            status == GONE
                ? null
                : KubernetesErrors.errorResponse(
                    status, object.path("message").asText(), query.resource(), query.namespace()));
      }
      default -> onRefused("the response has no events");
    }
  }

  private synchronized void onEnd(
      Events source, @Nullable HttpResponse<String> response, @Nullable Throwable thrown) {
    if (!source.equals(watch)) {
      return;
    }
    if (response == null) {
      stop(thrown);
    } else if (response.statusCode() == OK) {
      watch = null;
      refusal = null;
      signal();
    } else if (REFUSALS.contains(response.statusCode())) {
      onRefused("status " + response.statusCode());
    } else {
      stop(response.statusCode() == GONE ? null : KubernetesApi.error(query, response));
    }
  }

  @GuardedBy("this") private void onRefused(String reason) {
    refusal = reason;
    listsBeforeWatch = LISTS_AFTER_REFUSAL;
    stop(null);
  }

  /** Abandons the watch, so that the resources are listed again. */
  @GuardedBy("this") private void stop(@Nullable Throwable cause) {
    watch = null;
    version = "";
    failure = cause;
    signal();
  }

  private static String versionOf(JsonNode resource) {
    return resource.path("metadata").path("resourceVersion").asText("");
  }

  /** The receiver of one watch's events. Its end is reported through the response. */
  private final class Events implements Flow.Subscriber<String> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String line) {
      if (!line.isBlank()) {
        onEvent(this, KubernetesApi.parseJson(line));
      }
    }

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onComplete() {}
  }
}
