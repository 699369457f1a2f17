package io.actormesh.membership.kubernetes;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out whether the containers of recorded processes have stopped. This class is thread-safe.
 */
final class PodStatuses {

  private static final Duration WATCH_DURATION = Duration.ofSeconds(30);

  /** The end of the API's error for an expired version, which names the oldest one that it has. */
  private static final Pattern OLDEST_VERSION =
      Pattern.compile("too old resource version: \\d+ \\((\\d+)\\)");

  private final KubernetesApi api;
  private final Optional<String> portName;
  private final Optional<String> container;
  private final Duration timeout;
  private final AtomicBoolean watching = new AtomicBoolean();

  /** The UIDs of the pods that have stopped after their deletion, and therefore never restart. */
  private final Set<String> ended = ConcurrentHashMap.newKeySet();

  /** The version from which the next watch starts. The first is too old, which the API corrects. */
  private volatile String version = "1";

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
    if (!watching.compareAndSet(false, true)) {
      return;
    }
    ResourceQuery query =
        ResourceQuery.pods(api.namespace())
            .with("labelSelector", selector(mesh))
            .with("watch", "true")
            .with("resourceVersion", version)
            .with("timeoutSeconds", Long.toString(WATCH_DURATION.toSeconds()));
    var unused =
        CompletableFuture.completedFuture(query)
            .thenCompose(request -> api.watch(request, new Events(), WATCH_DURATION.plus(timeout)))
            .whenComplete((response, failure) -> watching.set(false));
  }

  private static String selector(String mesh) {
    return Pod.MESH_LABEL + "=" + mesh;
  }

  private final class Events implements Flow.Subscriber<String> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String line) {
      JsonNode event = KubernetesApi.parseJson(line);
      if (event.path("type").asText().equals("ERROR")) {
        // Without that hint, an empty version starts at the present.
        Matcher oldest = OLDEST_VERSION.matcher(event.at("/object/message").asText());
        version = oldest.find() ? oldest.group(1) : "";
      } else if (event.has("object")) {
        observe(Pod.of(event.path("object")));
        version = event.at("/object/metadata/resourceVersion").asText();
      }
    }

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onComplete() {}
  }
}
