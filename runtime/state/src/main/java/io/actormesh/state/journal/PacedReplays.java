package io.actormesh.state.journal;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of long recoveries. Pekko sends replayed events without backpressure, so each
 * page waits until the actor has processed the previous one. The actors with one parent, which are
 * the entities of one service, take turns in a few slots. This class is thread-safe.
 */
final class PacedReplays {

  /** The size at which a page ends. */
  static final int PAGE_BYTES = 512 * 1024;

  /** The size of the first page, which needs no slot because Pekko limits the recoveries. */
  static final int FIRST_PAGE_BYTES = 64 * 1024;

  /**
   * The number of pages of one service that are being read or processed. More pages than processors
   * would not shorten the recoveries, and would make other actors wait for a thread.
   */
  static final int SLOTS = Math.min(4, Runtime.getRuntime().availableProcessors());

  /**
   * The time after which a page gives up its slot, so that a slow event handler blocks no other.
   */
  private static final Duration SLOT_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration PAGE_TIMEOUT = Duration.ofHours(1);

  /** One step of a replay. */
  @FunctionalInterface
  interface Page {

    /** Sends the actor its next events, and returns whether more may follow. */
    CompletionStage<Boolean> sendNext();
  }

  private static final class Slots {
    final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    int used;
  }

  @GuardedBy("this") private final Map<ActorPath, Slots> byParent = new HashMap<>();

  private final Executor executor;

  PacedReplays(Executor executor) {
    this.executor = executor;
  }

  /**
   * Sends pages until the last one, or until the actor has stopped.
   *
   * @param actor the actor, or null if it is unknown, as when two actors recover the same ID
   *     concurrently. The pages are then sent without backpressure
   */
  CompletableFuture<Void> run(@Nullable ActorRef actor, Page page) {
    if (actor == null) {
      return page.sendNext()
          .toCompletableFuture()
          .thenComposeAsync(
              more -> more ? run(null, page) : CompletableFuture.completedFuture(null), executor);
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    step(actor, page, done);
    return done;
  }

  private void step(ActorRef actor, Page page, CompletableFuture<Void> done) {
    ActorPath parent = actor.path().parent();
    CompletableFuture<Void> release = new CompletableFuture<>();
    var unusedRelease = release.thenRun(() -> release(parent));
    var unusedStep =
        acquire(parent)
            .thenComposeAsync(slot -> page.sendNext(), executor)
            .thenCompose(
                more -> {
                  if (!more) {
                    // Pekko completes the recovery, and the slot stays taken until it is processed.
                    done.complete(null);
                  }
                  var unused = Timers.system().completeOnTimeout(release, null, SLOT_TIMEOUT);
                  return whenProcessed(actor).thenApply(alive -> alive && more);
                })
            .whenComplete(
                (more, failure) -> {
                  release.complete(null);
                  if (failure != null) {
                    done.completeExceptionally(failure);
                  } else if (more) {
                    step(actor, page, done);
                  } else {
                    done.completeExceptionally(
                        new IllegalStateException("The actor has stopped during its recovery"));
                  }
                });
  }

  /**
   * Returns whether the actor is alive. Every actor replies to {@code Identify}, in mailbox order.
   */
  private static CompletionStage<Boolean> whenProcessed(ActorRef actor) {
    return Patterns.ask(actor, new Identify(""), PAGE_TIMEOUT)
        .handle(
            (reply, terminated) ->
                reply instanceof ActorIdentity identity && identity.getActorRef().isPresent());
  }

  private synchronized CompletableFuture<Void> acquire(ActorPath parent) {
    Slots slots = byParent.computeIfAbsent(parent, any -> new Slots());
    CompletableFuture<Void> slot = new CompletableFuture<>();
    if (slots.used < SLOTS) {
      slots.used++;
      slot.complete(null);
    } else {
      slots.waiting.add(slot);
    }
    return slot;
  }

  private synchronized void release(ActorPath parent) {
    Slots slots = requireNonNull(byParent.get(parent));
    CompletableFuture<Void> next = slots.waiting.poll();
    if (next != null) {
      next.complete(null);
    } else if (--slots.used == 0) {
      byParent.remove(parent);
    }
  }
}
