package io.actormesh.runtime.controller;

import io.actormesh.runtime.controller.PolicyOutcome.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The policy changes that were requested on this node and have no outcome yet. Each request is
 * resent until the {@link PolicyWriter} acknowledges it. Messages to a crashed writer are lost, and
 * a new writer starts only after the crashed node is removed from the mesh. Accessed only by the
 * {@link PolicyKeeper} actor.
 */
final class PendingPolicyChanges {

  /** The extra time allowed for the policy writer, which is added to the timeout of each change. */
  private static final Duration WRITER_TIMEOUT = Duration.ofSeconds(12);

  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(1);

  private final TimerScheduler<PolicyKeeper.Command> timers;
  private final ActorRef<PolicyWriter.Command> writer;
  private final ActorRef<PolicyKeeper.Command> self;
  private final Supplier<Optional<String>> missingMajority;
  private final Map<Long, CompletableFuture<PolicyOutcome>> pending = new HashMap<>();
  private long lastRequestId;

  /** The timer message that triggers the resending of an unacknowledged change request. */
  record Resend(PolicyMessage.Wanted request) implements PolicyKeeper.Command {}

  /** The timer message for a change whose outcome did not arrive in time. */
  record TimedOut(long number) implements PolicyKeeper.Command {}

  PendingPolicyChanges(
      TimerScheduler<PolicyKeeper.Command> timers,
      ActorRef<PolicyWriter.Command> writer,
      ActorRef<PolicyKeeper.Command> self,
      Supplier<Optional<String>> missingMajority) {
    this.timers = timers;
    this.writer = writer;
    this.self = self;
    this.missingMajority = missingMajority;
  }

  void add(PolicyChange change, CompletableFuture<PolicyOutcome> outcome) {
    Optional<String> cause = missingMajority.get();
    if (cause.isPresent()) {
      outcome.complete(unavailable("The policy was not changed. " + cause.get()));
      return;
    }
    long number = ++lastRequestId;
    PolicyMessage.Wanted request = new PolicyMessage.Wanted(number, change, self);
    pending.put(number, outcome);
    writer.tell(request);
    timers.startTimerWithFixedDelay(resendTimerKey(number), new Resend(request), RESEND_INTERVAL);
    timers.startSingleTimer(number, new TimedOut(number), change.patience().plus(WRITER_TIMEOUT));
  }

  /** Resends an unacknowledged request, or fails it if this node has since lost its majority. */
  void resend(PolicyMessage.Wanted request) {
    Optional<String> cause = missingMajority.get();
    if (cause.isPresent()) {
      String reason = "The policy writer did not respond. The change may still take effect. ";
      complete(request.number(), unavailable(reason + cause.get()));
    } else {
      writer.tell(request);
    }
  }

  /** Stops resending a request after the writer has acknowledged it. */
  void onAcknowledged(long number) {
    timers.cancel(resendTimerKey(number));
  }

  void onTimeout(long number) {
    String reason =
        timers.isTimerActive(resendTimerKey(number))
            ? "The policy writer is unavailable, so the policy was not changed. If the writer's"
                + " node has crashed, retry after that node has been removed from the mesh."
            : "The policy writer received the change but did not report the outcome in time. If the"
                + " writer's node has crashed, wait until that node has been removed from the mesh,"
                + " check the policy's revision, and retry if necessary.";
    complete(number, unavailable(reason));
  }

  void complete(long number, PolicyOutcome outcome) {
    timers.cancel(number);
    timers.cancel(resendTimerKey(number));
    CompletableFuture<PolicyOutcome> future = pending.remove(number);
    if (future != null) {
      future.complete(outcome);
    }
  }

  private static String resendTimerKey(long number) {
    return "again " + number;
  }

  private static PolicyOutcome unavailable(String reason) {
    return PolicyOutcome.rejected(Status.UNAVAILABLE, 0, List.of(reason));
  }
}
