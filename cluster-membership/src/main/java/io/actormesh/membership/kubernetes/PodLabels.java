package io.actormesh.membership.kubernetes;

import static java.util.function.Predicate.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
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
 * The labels of a Service's pods, which its EndpointSlices do not contain. Each new pod is read
 * once, by name, because the node has no permission to read the Service's selector. Thread-safe.
 */
final class PodLabels {

  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

  /** The maximum number of requests in flight. */
  private static final int MAX_READS = 8;

  /** The identity of a pod. A StatefulSet reuses the name with a new UID. */
  record PodId(String name, String uid) {}

  private final KubernetesApi api;
  private final String namespace;
  private final Runnable listener;
  private final Executor executor;

  @GuardedBy("this") private final Map<PodId, Map<String, String>> labels = new HashMap<>();

  @GuardedBy("this") private Set<PodId> wanted = Set.of();

  @GuardedBy("this") private boolean busy;

  @GuardedBy("this") private Duration retryDelay = MIN_RETRY_DELAY;

  @GuardedBy("this") private @Nullable String failure;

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
    wanted = pods;
    labels.keySet().retainAll(pods);
    if (labels.size() == pods.size()) {
      failure = null;
    }
    if (busy || labels.size() == pods.size()) {
      return CompletableFuture.completedFuture(false);
    }
    busy = true;
    return readUnknown(timeout)
        .handleAsync(
            (done, thrown) -> {
              if (thrown == null) {
                onSuccess();
                resume();
              } else {
                onFailure(thrown);
              }
              return true;
            },
            executor);
  }

  /** Reads the unknown pods in batches, until none is left or a request fails. */
  private synchronized CompletableFuture<Void> readUnknown(Duration timeout) {
    Set<PodId> known = labels.keySet();
    List<PodId> batch = wanted.stream().filter(not(known::contains)).limit(MAX_READS).toList();
    if (batch.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.allOf(
            batch.stream().map(pod -> readPod(pod, timeout)).toArray(CompletableFuture<?>[]::new))
        .thenComposeAsync(
            done -> {
              listener.run();
              return readUnknown(timeout);
            },
            executor);
  }

  private CompletableFuture<Void> readPod(PodId pod, Duration timeout) {
    // The stage turns an exception, such as for a missing token file, into a failed future.
    return CompletableFuture.completedFuture(pod.name())
        .thenCompose(name -> api.podMetadata(namespace, name, timeout))
        .thenAccept(metadata -> store(pod, read(metadata)));
  }

  private synchronized void store(PodId pod, Map<String, String> podLabels) {
    if (wanted.contains(pod)) {
      labels.put(pod, podLabels);
    }
  }

  private synchronized void onSuccess() {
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
