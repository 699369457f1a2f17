package io.actormesh.runtime.controller;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Collects previews of a policy change from all nodes. Accessed only by the {@link PolicyKeeper}
 * actor.
 */
final class Previews {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final TimerScheduler<PolicyKeeper.Command> timers;
  private final PolicyKeepers keepers;
  private final ActorRef<PolicyKeeper.Command> self;
  private final Map<Long, PendingPreview> pending = new HashMap<>();
  private long lastRequestId;

  /** The timer message that completes a preview without the nodes that have not responded. */
  record TimedOut(long number) implements PolicyKeeper.Command {}

  private record PendingPreview(MergedPreview merged, CompletableFuture<PolicyPreview> preview) {}

  Previews(
      TimerScheduler<PolicyKeeper.Command> timers,
      PolicyKeepers keepers,
      ActorRef<PolicyKeeper.Command> self) {
    this.timers = timers;
    this.keepers = keepers;
    this.self = self;
  }

  void start(String name, String text, CompletableFuture<PolicyPreview> preview) {
    long number = ++lastRequestId;
    MergedPreview merged = new MergedPreview(keepers.nodes().get());
    pending.put(number, new PendingPreview(merged, preview));
    PolicyMessage.Foresee request = new PolicyMessage.Foresee(number, name, text, self);
    merged.pendingNodes().forEach(node -> keepers.keeperOf().apply(node).tell(request));
    timers.startSingleTimer(timerKey(number), new TimedOut(number), TIMEOUT);
  }

  void add(PolicyMessage.Foreseen response) {
    PendingPreview entry = pending.get(response.number());
    if (entry != null) {
      entry.merged().add(response.address(), response.preview());
      if (entry.merged().isComplete()) {
        complete(response.number());
      }
    }
  }

  void complete(long number) {
    timers.cancel(timerKey(number));
    PendingPreview entry = pending.remove(number);
    if (entry != null) {
      entry.preview().complete(entry.merged().result());
    }
  }

  private static String timerKey(long number) {
    return "preview " + number;
  }
}
