package io.actormesh.membership.kubernetes;

import static java.net.HttpURLConnection.HTTP_GONE;
import static java.net.HttpURLConnection.HTTP_OK;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.membership.roster.Roster.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the containers of recorded processes have stopped. This class is thread-safe.
 */
final class PodStatuses {

  private static final Duration WATCH_DURATION = Duration.ofSeconds(30);

  private final KubernetesApi api;
  private final Optional<String> portName;
  private final Optional<String> container;
  private final Duration timeout;
  private final AtomicBoolean watching = new AtomicBoolean();

  /** The UIDs of the pods that have stopped after their deletion, and therefore never restart. */
  private final Set<String> ended = ConcurrentHashMap.newKeySet();

  private volatile WatchPosition position = WatchPosition.BEGINNING;

  PodStatuses(
      KubernetesApi api, Optional<String> portName, Optional<String> container, Duration timeout) {
    this.api = api;
    this.portName = portName;
    this.container = container;
    this.timeout = timeout;
  }

  /** Returns the status of each member's pod by its UID. */
  CompletableFuture<Map<String, Status>> of(List<MeshLease.Member> members, String mesh) {
    CompletableFuture<Map<String, Status>> result =
        api.pods(api.namespace(), selector(mesh), timeout)
            .thenApply(pods -> add(new HashMap<>(), pods));
    for (MeshLease.Member member : members) {
      result =
          result.thenCompose(
              known ->
                  known.containsKey(member.uid())
                      ? CompletableFuture.completedFuture(known)
                      : lookUp(member, known));
    }
    return result;
  }

  /** Reads a pod that has finished, which the list omits, or has been deleted. */
  private CompletableFuture<Map<String, Status>> lookUp(
      MeshLease.Member member, Map<String, Status> known) {
    ResourceQuery query =
        ResourceQuery.pods(api.namespace()).with("fieldSelector", "metadata.name=" + member.pod());
    return api.list(query, Pod::of, timeout)
        .thenApply(
            found -> {
              known.put(
                  member.uid(), ended.contains(member.uid()) ? Status.STOPPED : Status.UNKNOWN);
              return add(known, found.items());
            });
  }

  private Map<String, Status> add(Map<String, Status> known, List<Pod> pods) {
    for (Pod pod : pods) {
      observe(pod);
      known.put(pod.uid(), pod.hasStopped(portName, container) ? Status.STOPPED : Status.RUNNING);
    }
    return known;
  }

  private void observe(Pod pod) {
    if (pod.deletedAt() != null && pod.hasStopped(portName, container)) {
      ended.add(pod.uid());
    }
  }

  /**
   * Starts a watch unless one is running. It replays the API server's recent history, because a
   * deleted pod is often gone before its replacement starts. A failure only loses evidence.
   */
  void watch(String mesh) {
    if (watching.compareAndSet(false, true)) {
      var unused =
          CompletableFuture.completedFuture(mesh)
              .thenCompose(this::runWatch)
              .whenComplete((ignored, failure) -> watching.set(false));
    }
  }

  /** Runs a watch to its end, and retries it immediately if its version has expired. */
  private CompletableFuture<Boolean> runWatch(String mesh) {
    WatchPosition start = position;
    ResourceQuery query =
        ResourceQuery.pods(api.namespace())
            .with("labelSelector", selector(mesh))
            .with("watch", "true")
            .with("resourceVersion", start.version())
            .with("timeoutSeconds", Long.toString(WATCH_DURATION.toSeconds()));
    Events events = new Events();
    return api.watch(query, events, WATCH_DURATION.plus(timeout))
        .thenCompose(
            response -> {
              JsonNode error =
                  response.statusCode() == HTTP_OK
                      ? events.error
                      : KubernetesApi.parseJson(response.body());
              if (error == null) {
                position = WatchPosition.at(position.version());
              } else if (error.path("code").asInt() == HTTP_GONE && !start.isPresent()) {
                position = position.afterExpiration(error.path("message").asText());
                return runWatch(mesh);
              } else {
                // A margin may have led to a version that the server does not have yet.
                position = WatchPosition.BEGINNING;
              }
              return CompletableFuture.completedFuture(true);
            });
  }

  private static String selector(String mesh) {
    return Pod.MESH_LABEL + "=" + mesh;
  }

  private final class Events implements Flow.Subscriber<String> {
    /** The Status object with which the server has ended the watch. */
    volatile @Nullable JsonNode error;

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String line) {
      JsonNode event = KubernetesApi.parseJson(line);
      if (event.path("type").asText().equals("ERROR")) {
        error = event.path("object");
      } else if (event.has("object")) {
        observe(Pod.of(event.path("object")));
        position = WatchPosition.at(event.at("/object/metadata/resourceVersion").asText());
      }
    }

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onComplete() {}
  }
}
