package io.actormesh.runtime.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about the runtime policies that this mesh has left behind under a former {@code
 * cluster.name}. Another name counts as a former one if its mesh has hosted one of this node's
 * stateful services, or has stopped and has a policy for one of this node's services.
 *
 * <p>The check runs at startup, and is repeated only while its result can still change. This class
 * is thread-safe.
 *
 * <p>The entities of a stateful service count if the other mesh has stored them within the last
 * day. If a stopped mesh has only the policy {@code default}, and its services are unknown, the
 * warning is logged once. Otherwise, it ends within 10 seconds after the policies have been moved,
 * replaced or deleted.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class FormerPolicies {

  private static final Logger LOG = LoggerFactory.getLogger(FormerPolicies.class);

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The time for which a slow database can delay the startup. */
  private static final Duration STARTUP_WAIT = Duration.ofSeconds(2);

  /** The number of checks within which a rolling update replaces the mesh with the former name. */
  private static final int OVERLAP_CHECKS = 60;

  private final NodeSettings settings;
  private final Set<String> services;
  private final Optional<Supplier<PolicyArchive>> archive;
  private final Supplier<PolicyState> state;
  private final Timers timers;
  private final Executor blocking;
  private volatile List<String> warnings = List.of();

  /**
   * Creates the check without running it.
   *
   * @param services the services that this node hosts or exposes
   * @param archive opens the archive, if the node has a database
   */
  public FormerPolicies(
      NodeSettings settings,
      Set<String> services,
      Optional<Supplier<PolicyArchive>> archive,
      Supplier<PolicyState> state,
      Timers timers,
      Executor blocking) {
    this.settings = settings;
    this.services = Set.copyOf(services);
    this.archive = archive;
    this.state = state;
    this.timers = timers;
    this.blocking = blocking;
  }

  /** Runs the first check. Call this method after the node has loaded the mesh's policies. */
  public CompletionStage<Done> start() {
    if (archive.isEmpty() && settings.policies().directory().isEmpty()) {
      return CompletableFuture.completedFuture(Done.done());
    }
    CompletableFuture<Done> checked =
        CompletableFuture.runAsync(() -> run(0), blocking).thenApply(done -> Done.done());
    return timers.completeOnTimeout(checked, Done.done(), STARTUP_WAIT);
  }

  /** Returns a warning for each former name that has policies which this mesh lacks. */
  public List<String> warnings() {
    return warnings;
  }

  private void run(int completed) {
    try (PolicyArchive opened = archive.map(Supplier::get).orElse(null)) {
      List<OtherMesh> others = new ArrayList<>();
      Set<String> own = new HashSet<>(state.get().policies().keySet());
      if (opened != null) {
        others.addAll(opened.otherMeshes());
        own.addAll(opened.orders().keySet());
      }
      others.addAll(OtherMeshDirectory.find(settings));
      if (evaluate(others, own, completed)) {
        runLater(completed + 1);
      }
    } catch (RuntimeException e) {
      // PolicyMirror reports the outage.
      LOG.debug("Failed to look for the policies of a former mesh name", e);
      runLater(completed);
    }
  }

  private void runLater(int completed) {
    timers.schedule(INTERVAL, () -> blocking.execute(() -> run(completed)));
  }

  /** Updates the warnings, and returns whether the check must be repeated. */
  private boolean evaluate(List<OtherMesh> others, Set<String> own, int completed) {
    List<String> found = new ArrayList<>();
    boolean overlaps = false;
    for (OtherMesh other : others) {
      boolean namesService = !Collections.disjoint(other.policies(), services);
      if (!Collections.disjoint(other.statefulServices(), services)
          || (namesService && !other.isRunning())) {
        describe(other, own).ifPresent(found::add);
      } else if (namesService) {
        overlaps = true;
      } else if (completed == 0 && hasUnknownServices(other)) {
        // It may be another application, so the health endpoint does not report it.
        describe(other, own).ifPresent(LOG::warn);
      }
    }
    found.stream().filter(warning -> !warnings.contains(warning)).forEach(LOG::warn);
    warnings = List.copyOf(found);
    return !found.isEmpty() || (overlaps && completed < OVERLAP_CHECKS);
  }

  private static boolean hasUnknownServices(OtherMesh other) {
    return !other.isRunning()
        && other.statefulServices().isEmpty()
        && other.policies().equals(Set.of("default"));
  }

  private Optional<String> describe(OtherMesh other, Set<String> own) {
    List<String> lost =
        other.policies().stream()
            .filter(policy -> !own.contains(policy) && !isDeleted(other, policy))
            .sorted()
            .toList();
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("The runtime policies " + lost + " of the mesh '" + other.name() + "' do not apply,")
                + (" because actormesh.cluster.name is '" + settings.cluster().name() + "'.")
                + " If this mesh was renamed, their access rules and limits are not enforced. "
                + other.fix(lost));
  }

  private static boolean isDeleted(OtherMesh other, String policy) {
    Optional<String> json = other.read(policy);
    try {
      return json.isPresent()
          && PolicyJson.read(json.get().getBytes(UTF_8)).current().text().isEmpty();
    } catch (IOException unreadable) {
      return false;
    }
  }
}
