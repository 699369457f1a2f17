package io.actormesh.membership.kubernetes;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_CREATED;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.kubernetes.MeshLease.Member;
import io.actormesh.membership.roster.Roster;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Roster} in a Kubernetes Lease. A pod uses it if it has the label {@link
 * Pod#MESH_LABEL}. This class is thread-safe.
 */
public final class LeaseRoster implements Roster {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final KubernetesSettings settings;
  private final KubernetesApi api;
  private final PodStatuses statuses;
  private final String selector;
  private final Optional<String> portName;
  private final boolean formsNew;
  private final NodeId self;
  private final String name;

  private volatile @Nullable Pod ownPod;
  private volatile boolean disabled;

  /**
   * Creates the roster of a node.
   *
   * @param system the configuration of the actor system
   * @param discoveryName the name that the discovery looks up
   * @param portName the name of a port of the node's container
   * @param formsNew whether the node may form a new mesh
   */
  public LeaseRoster(
      Config system,
      String discoveryName,
      Optional<String> portName,
      boolean formsNew,
      NodeId self,
      String name,
      Executor executor) {
    this.settings = KubernetesSettings.from(system);
    this.api = new KubernetesApi(settings, executor);
    this.statuses = new PodStatuses(api, portName, settings.container(), TIMEOUT);
    this.selector = settings.selector(discoveryName);
    this.portName = portName;
    this.formsNew = formsNew;
    this.self = self;
    this.name = name;
  }

  @Override
  public CompletionStage<Optional<Snapshot>> read(boolean withStatus) {
    // Inside a stage, a missing service account fails the result like any other problem.
    return completedFuture(true)
        .thenCompose(start -> findOwnPod())
        .thenCompose(
            own ->
                own.isEmpty()
                    ? completedFuture(Optional.empty())
                    : read(own.get(), withStatus).thenApply(Optional::of));
  }

  @Override
  public void watch() {
    Pod own = ownPod;
    if (own != null) {
      statuses.watch(own.mesh());
    }
  }

  private CompletableFuture<Optional<Pod>> findOwnPod() {
    return ownPod != null || disabled
        ? completedFuture(Optional.ofNullable(ownPod))
        : api.pods(api.namespace(), selector, TIMEOUT).thenApply(this::identify);
  }

  private Optional<Pod> identify(List<Pod> pods) {
    Optional<Pod> found = settings.ownPod(pods);
    // A misnamed member could form a second mesh without the Lease. A node that only joins has no
    // such risk, and may be a pod outside the selector, such as a gateway.
    if (formsNew && found.isEmpty() && pods.stream().anyMatch(pod -> !pod.mesh().isEmpty())) {
      throw KubernetesErrors.ownPodNotFound(settings.podNames());
    }
    if (found.isEmpty() || found.get().mesh().isEmpty()) {
      disabled = !pods.isEmpty();
      return Optional.empty();
    }
    Pod own = found.get();
    // Others would take an outdated status for the end of this process.
    if (!own.phase().equals("Running") || own.hasStopped(portName, settings.container())) {
      throw KubernetesErrors.ownPodNotRunning(own.name());
    }
    ownPod = own;
    return found;
  }

  /** Reads the pods after the Lease, so that their status is later than each entry. */
  private CompletableFuture<Snapshot> read(Pod own, boolean withStatus) {
    return api.request("GET", leases().named(MeshLease.name(own.mesh())), null, TIMEOUT)
        .thenApply(response -> parse(response, own))
        .thenCompose(
            lease ->
                (withStatus || lease.isCopy()) && !lease.members().isEmpty()
                    ? statuses
                        .of(lease.members(), own.mesh())
                        .thenApply(known -> snapshot(lease, known, own))
                    : completedFuture(snapshot(lease, Map.of(), own)));
  }

  private MeshLease parse(HttpResponse<String> response, Pod own) {
    if (response.statusCode() == HTTP_NOT_FOUND) {
      return MeshLease.absent(own.mesh());
    }
    if (response.statusCode() == HTTP_OK
        && KubernetesApi.parseJson(response.body()) instanceof ObjectNode json
        && new MeshLease(json).exists()) {
      return new MeshLease(json);
    }
    throw error(response, own);
  }

  private Snapshot snapshot(MeshLease lease, Map<String, Status> known, Pod own) {
    List<Entry> entries = new ArrayList<>();
    boolean isCopy = lease.isCopy();
    for (Member member : lease.members()) {
      boolean replaced = member.uid().equals(own.uid()) && !member.process().equals(self);
      Status status = replaced ? Status.REPLACED : known.getOrDefault(member.uid(), Status.UNKNOWN);
      // The pods of a copy count only if they exist here, as when only the Lease was replaced.
      if (status != Status.UNKNOWN || !isCopy) {
        entries.add(new Entry(member.process(), member.name(), status));
      }
    }
    return new Snapshot(
        lease.uid(), entries, lease.founder().orElse(null), change -> write(lease, change, own));
  }

  private CompletionStage<Boolean> write(MeshLease lease, Change change, Pod own) {
    List<Member> members = new ArrayList<>(lease.members());
    members.removeIf(
        member -> member.process().equals(self) || !change.kept().contains(member.process()));
    if (change.role() != Role.NONE) {
      members.add(new Member(self, name, own.name(), own.uid(), own.controller()));
    }
    MeshLease next =
        lease.with(members, Optional.of(self).filter(any -> change.role() == Role.FOUNDER));
    return save(next, own)
        .thenCompose(
            response ->
                switch (response.statusCode()) {
                  case HTTP_OK, HTTP_CREATED ->
                      lease.exists() ? completedFuture(true) : recordUid(response, own);
                  case HTTP_CONFLICT -> completedFuture(false);
                  default -> throw error(response, own);
                });
  }

  /** Records the UID that a new Lease has received. If that fails, the next change records it. */
  private CompletableFuture<Boolean> recordUid(HttpResponse<String> response, Pod own) {
    return completedFuture(response)
        .thenCompose(
            created -> {
              MeshLease lease = new MeshLease((ObjectNode) KubernetesApi.parseJson(created.body()));
              return save(lease.with(lease.members(), Optional.empty()), own);
            })
        .handle((replaced, failure) -> true);
  }

  /**
   * Writes the Lease with its current owners, or with unchanged owners if the API server rejects
   * that. The admission plugin OwnerReferencesPermissionEnforcement, for example, requires the verb
   * {@code delete} for a change of owners, and a join must not depend on it.
   */
  private CompletableFuture<HttpResponse<String>> save(MeshLease next, Pod own) {
    MeshLease owned = next.withOwners(api.serviceAccount());
    return send(owned, own)
        .thenCompose(
            response ->
                switch (response.statusCode()) {
                  case HTTP_OK, HTTP_CREATED, HTTP_CONFLICT -> completedFuture(response);
                  default -> owned.equals(next) ? completedFuture(response) : send(next, own);
                });
  }

  private CompletableFuture<HttpResponse<String>> send(MeshLease lease, Pod own) {
    return lease.exists()
        ? api.request("PUT", leases().named(MeshLease.name(own.mesh())), lease.json(), TIMEOUT)
        : api.request("POST", leases(), lease.json(), TIMEOUT);
  }

  private ResourceQuery leases() {
    return ResourceQuery.leases(api.namespace());
  }

  private MembershipException error(HttpResponse<String> response, Pod own) {
    return KubernetesErrors.leaseError(
        response.statusCode(),
        KubernetesApi.parseJson(response.body()).path("message").asText(),
        MeshLease.name(own.mesh()),
        api.namespace());
  }
}
