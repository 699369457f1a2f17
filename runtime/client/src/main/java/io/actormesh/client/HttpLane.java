package io.actormesh.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.client.WorkflowCalls.LaneCall;
import io.actormesh.client.WorkflowCalls.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A lane of a workflow that the nodes expose with {@code exposeLanes}. Each change is durable, and
 * returns the new status. Immutable and thread-safe.
 */
public final class HttpLane {

  /**
   * The limits of a lane, which hold for the whole mesh.
   *
   * @param concurrency the maximum number of attempts in flight, from 1 to 1,024
   */
  public record Limits(int concurrency, Optional<Rate> rate) {

    /** Returns limits without a rate. */
    public static Limits concurrency(int attempts) {
      return new Limits(attempts, Optional.empty());
    }

    /** Returns a copy with a rate whose burst is 1. */
    public Limits withRate(long permits, Duration period) {
      return new Limits(concurrency, Optional.of(new Rate(permits, period, 1)));
    }
  }

  /**
   * The maximum rate at which attempts start.
   *
   * @param burst the number of attempts that can start immediately after an idle period
   */
  public record Rate(long permits, Duration period, long burst) {}

  /**
   * The limits and the backlog of a lane.
   *
   * @param customLimits whether the limits have been set for this lane
   * @param waiting the number of jobs that wait for their turn, and not for a scheduled retry
   * @param retrying the number of instances whose step has failed and has a retry left
   * @param failed the number of instances whose last retry has failed
   * @param oldest the time since which the oldest job has been waiting
   */
  public record Status(
      String name,
      Limits limits,
      boolean customLimits,
      boolean paused,
      long waiting,
      long running,
      long retrying,
      long failed,
      Optional<Instant> oldest) {}

  private final WorkflowCalls calls;
  private final String path;

  HttpLane(WorkflowCalls calls, String path) {
    this.calls = calls;
    this.path = path;
  }

  /** Returns the limits and the backlog. */
  public CompletableFuture<Status> status() {
    return send("lane-status", "GET", "", WorkflowCalls.EMPTY);
  }

  /** Replaces the limits that the workflow declares. */
  public CompletableFuture<Status> limit(Limits limits) {
    return send("lane-limit", "PUT", "/limits", requireNonNull(limits, "limits"));
  }

  /** Restores the limits that the workflow declares. */
  public CompletableFuture<Status> resetLimit() {
    return send("lane-reset-limit", "DELETE", "/limits", WorkflowCalls.EMPTY);
  }

  /** Starts no further attempts until {@link #resume}. Attempts in flight continue. */
  public CompletableFuture<Status> pause() {
    return send("lane-pause", "POST", "/pause", WorkflowCalls.EMPTY);
  }

  /** Ends a pause. */
  public CompletableFuture<Status> resume() {
    return send("lane-resume", "POST", "/resume", WorkflowCalls.EMPTY);
  }

  private CompletableFuture<Status> send(
      String operation, String method, String suffix, Object body) {
    var route = new Route(operation, method, LaneCall.class, body.getClass(), Map.of());
    return calls.send(route, path + suffix, body, Status.class::cast);
  }
}
