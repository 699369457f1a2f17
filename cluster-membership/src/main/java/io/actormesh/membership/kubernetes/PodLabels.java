package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a Service's pods, which its EndpointSlices do not contain. The pods that have
 * appeared since the last read are read with one request. Thread-safe.
 */
final class PodLabels {

  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

  record PodId(String name, String uid) {}

  private final KubernetesApi api;
  private final String namespace;
  private final Runnable listener;
  private final Executor executor;
  private final Map<PodId, Map<String, String>> labels = new HashMap<>();
  private boolean busy;
  private Duration retryDelay = MIN_RETRY_DELAY;
  private @Nullable String failure;

  /**
   * Creates an empty cache.
   *
   * @param listener runs when labels have arrived, or when a failed read may be retried
   */
  PodLabels(KubernetesApi api, String namespace, Runnable listener, Executor executor) {
    this.api = api;
    this.namespace = namespace;
    this.listener = listener;
    this.executor = executor;
  }

  /** Returns the labels of a pod, or empty if they have not been read yet. */
  synchronized Optional<Map<String, String>> of(PodId pod) {
    return Optional.ofNullable(labels.get(pod));
  }

  synchronized Optional<String> warning() {
    return Optional.ofNullable(failure)
        .map(cause -> "New pods are called without their labels and versions: " + cause);
  }

  /**
   * Forgets all other pods, and reads the unknown ones unless a read or its backoff is in progress.
   * The future never fails.
   */
  synchronized CompletableFuture<Boolean> update(Set<PodId> pods, Duration timeout) {
    labels.keySet().retainAll(pods);
    List<PodId> unknown = pods.stream().filter(pod -> !labels.containsKey(pod)).toList();
    if (unknown.isEmpty()) {
      failure = null;
    }
    if (busy || unknown.isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    busy = true;
    ResourceQuery all = ResourceQuery.pods(namespace);
    return CompletableFuture.completedFuture(
            unknown.size() == 1
                ? all.with("fieldSelector", "metadata.name=" + unknown.get(0).name())
                : all)
        .thenCompose(query -> api.listMetadata(query, timeout))
        .handleAsync(
            (list, thrown) -> {
              if (thrown == null) {
                store(unknown, list);
                resume();
              } else {
                onFailure(thrown);
              }
              return true;
            },
            executor);
  }

  private synchronized void store(List<PodId> pods, JsonNode list) {
    Map<String, JsonNode> byName = new HashMap<>();
    list.path("items")
        .forEach(item -> byName.put(item.path("metadata").path("name").asText(), item));
    pods.forEach(
        pod -> labels.put(pod, read(byName.getOrDefault(pod.name(), MissingNode.getInstance()))));
    failure = null;
    retryDelay = MIN_RETRY_DELAY;
  }

  private synchronized void onFailure(Throwable thrown) {
    Throwable cause = Objects.requireNonNullElse(thrown.getCause(), thrown);
    failure = String.valueOf(cause.getMessage());
    Duration requested =
        cause instanceof MembershipException known ? known.retryAfter() : Duration.ZERO;
    long millis =
        Math.min(MAX_RETRY_DELAY.toMillis(), Math.max(retryDelay.toMillis(), requested.toMillis()));
    retryDelay = Duration.ofMillis(2 * millis);
    Timers.system().delayedExecutor(Duration.ofMillis(millis), executor).execute(this::resume);
  }

  private void resume() {
    synchronized (this) {
      busy = false;
    }
    listener.run();
  }

  /** Returns the labels of any resource. */
  static Map<String, String> read(JsonNode resource) {
    Map<String, String> result = new HashMap<>();
    resource
        .path("metadata")
        .path("labels")
        .properties()
        .forEach(label -> result.put(label.getKey(), label.getValue().asText()));
    return result;
  }
}
