package io.actormesh.runtime.keyed;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The wait for the termination of a set of actors. Not thread-safe. */
final class AwaitedStops {

  private Set<ActorRef<?>> running = new HashSet<>();
  private CompletableFuture<Done> stopped = new CompletableFuture<>();

  /** Completes a future when all of the actors have terminated. It replaces the previous wait. */
  void await(Set<ActorRef<?>> actors, CompletableFuture<Done> result) {
    running = new HashSet<>(actors);
    stopped = result;
    if (running.isEmpty()) {
      stopped.complete(Done.done());
    }
  }

  void onTerminated(ActorRef<?> actor) {
    if (running.remove(actor) && running.isEmpty()) {
      stopped.complete(Done.done());
    }
  }
}
