package io.actormesh.runtime.client.layer;

import static java.util.Objects.requireNonNull;

import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.client.CallPath;
import io.actormesh.runtime.client.CallSettings;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.Outcome;
import io.actormesh.runtime.client.mirror.MirrorStats;
import io.actormesh.runtime.client.mirror.MirroredCall;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.MessageOrder;
import io.actormesh.runtime.policy.OperationPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sender of mirrored calls, which also compares their replies with the original replies. A
 * mirrored call is sent on another thread after the original call has succeeded, and uses a
 * separate call path. It does not count against the limits of regular calls, has the lowest
 * priority and is never retried.
 */
final class MirroredCalls {

  private static final Logger LOG = LoggerFactory.getLogger(MirroredCalls.class);

  private final ClientEnvironment environment;
  private final Executor executor;
  private final CallPath path;
  private final CallJson json = new CallJson();
  private final ConcurrentMap<String, MirrorStats> stats = new ConcurrentHashMap<>();
  private final Set<String> reportedNonIdempotent = ConcurrentHashMap.newKeySet();
  private final Set<String> reportedStreamed = ConcurrentHashMap.newKeySet();

  MirroredCalls(ClientEnvironment environment) {
    this.environment = environment;
    this.executor = environment.futures().stages().get();
    this.path = CallLayers.forMirroring(environment);
  }

  /** Returns the results of mirrored calls, by service name. */
  public Map<String, MirrorStats> stats() {
    return stats;
  }

  /**
   * Returns whether the call can be mirrored. The call must be idempotent, must have succeeded,
   * must not use streams and must not itself be a mirrored call.
   */
  public boolean canMirror(Call<?> call) {
    Object reply = originalReply(call);
    return reply != null
        && call.policy.idempotent()
        && call.target.protocol().canMirror(call, reply);
  }

  /** Returns the reply, or null if the call has failed or is itself a mirrored call. */
  private static @Nullable Object originalReply(Call<?> call) {
    Outcome outcome = call.outcome();
    return outcome == null || call.baggage.get(MirrorRule.HEADER) != null ? null : outcome.reply();
  }

  /**
   * Logs why a request to an external service that matches a mirror rule is not mirrored, once per
   * service and reason. Such a service has no contract against which the rule could be validated.
   */
  public void reportSkipped(Call<?> call) {
    String service = call.target.key().service();
    boolean idempotent = call.policy.idempotent();
    if (originalReply(call) == null
        || !(idempotent ? reportedStreamed : reportedNonIdempotent).add(service)) {
      return;
    }
    LOG.warn(
        "A {} request to {} matches a mirror rule but was not mirrored, because {}. Further"
            + " requests that are skipped for this reason are not logged.",
        call.operation(),
        service,
        idempotent
            ? "its request or response body was streamed. Only complete bodies can be mirrored"
            : "it is not idempotent. Declare the operation idempotent if that is safe, or limit"
                + " the rule with a when condition");
  }

  /** Mirrors the call, unless the maximum number of mirrored calls is already in flight. */
  public <C> void mirror(Call<C> call, MirrorRule rule) {
    MirrorStats serviceStats =
        requireNonNull(
            stats.computeIfAbsent(call.target.key().service(), service -> new MirrorStats()));
    if (serviceStats.tryAcquire()) {
      executeOrDrop(() -> send(call, rule, serviceStats), serviceStats);
    }
  }

  /**
   * Runs the task asynchronously. If the node is stopping and the executor rejects the task, the
   * mirrored call is dropped so that the original call can still complete.
   */
  private void executeOrDrop(Runnable task, MirrorStats serviceStats) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      serviceStats.recordDropped();
    }
  }

  private <C> void send(Call<C> call, MirrorRule rule, MirrorStats serviceStats) {
    try {
      CallSettings terms = mirroredCallSettings(call, rule);
      Call<C> copy =
          new Call<>(
              path,
              call.target,
              call.target.protocol().mirroredMessage(call),
              terms,
              // The copy must not take the place of the original in its window.
              call.given.ordered() ? call.given.withOrder(MessageOrder.UNNUMBERED) : call.given,
              0,
              (mirrored, outcome) ->
                  executeOrDrop(
                      () -> compare(call, mirrored, outcome, rule, serviceStats), serviceStats));

      path.start(copy);
    } catch (RuntimeException e) {
      // Sending can fail if the baggage has reached its size limit, or if the message was
      // mutated after the original call.
      serviceStats.recordFailure(
          summarize(call, "", rule), "failed to send the mirrored call: " + e);
    }
  }

  private CallSettings mirroredCallSettings(Call<?> call, MirrorRule rule) {
    long now = environment.node().timers().nowNanos();
    OperationPolicy policy = call.policy;
    String caller = MeshCaller.mirror(environment.node().name());
    return new CallSettings(
        caller,
        Priority.SHEDDABLE,
        now,
        now + policy.deadline().toNanos(),
        null,
        call.identity,
        // The mirrored call has a separate caller hash, so that per-caller limits do not charge it
        // to the original identity.
        caller.hashCode(),
        call.route,
        call.metered,
        Baggage.of(Map.of(MirrorRule.HEADER, rule.to())).over(call.baggage),
        null,
        0,
        null,
        call.service,
        new OperationPolicy(policy.deadline(), Priority.SHEDDABLE, false, 1, policy.retry(), 0));
  }

  private void compare(
      Call<?> call, Call<?> mirrored, Outcome outcome, MirrorRule rule, MirrorStats serviceStats) {
    MirroredCall summary = summarize(call, endpoint(mirrored), rule);
    MeshFailure failure = outcome.failure();
    if (failure != null) {
      serviceStats.recordFailure(summary, "the mirrored call failed: " + failure.getMessage());
      return;
    }
    try {
      byte[] reply = json.reply(call, requireNonNull(requireNonNull(call.outcome()).reply()));
      byte[] mirroredReply = json.reply(mirrored, requireNonNull(outcome.reply()));
      serviceStats.recordReply(reply, mirroredReply, rule.ignore(), rule.values(), summary);
    } catch (RuntimeException e) {
      serviceStats.recordFailure(summary, "failed to compare the replies: " + e);
    }
  }

  private MirroredCall summarize(Call<?> call, String copiedTo, MirrorRule rule) {
    return new MirroredCall(
        call.operation(),
        rule.to(),
        endpoint(call),
        copiedTo,
        List.of(),
        environment.node().timers().nowNanos());
  }

  private static String endpoint(Call<?> call) {
    CallAttempt<?> last = call.current;
    return last == null ? "" : last.endpoint().label();
  }
}
