package io.actormesh.benchmarks.overload;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A service with one healthy operation, and one operation for each fault. */
public final class FaultyService {
  public sealed interface Command {}

  /** Replies after a delay, like a call to a dependency with unlimited capacity. */
  public record Fetch(String key, int millis, ActorRef<Integer> replyTo) implements Command {}

  /** Occupies one of the node's two database connections. */
  public record Query(String key, int millis, ActorRef<Integer> replyTo) implements Command {}

  /** Occupies the actor. */
  public record Compute(String key, int millis, ActorRef<Integer> replyTo) implements Command {}

  /** Never replies. */
  public record Hang(String key, ActorRef<Integer> replyTo) implements Command {}

  /** Throws an exception. */
  public record Fail(String key, ActorRef<Integer> replyTo) implements Command {}

  sealed interface Internal extends Command {}

  private record Fetched(Fetch request) implements Internal {}

  private static final ExecutorService CONNECTIONS = Executors.newFixedThreadPool(2);

  private FaultyService() {}

  static Behavior<Command> create() {
    return Behaviors.setup(
        context -> Behaviors.receiveMessage(message -> handle(context, message)));
  }

  private static Behavior<Command> handle(ActorContext<Command> context, Command message) {
    if (message instanceof Fetch fetch) {
      context.pipeToSelf(
          new CompletableFuture<Fetch>()
              .completeOnTimeout(fetch, fetch.millis(), TimeUnit.MILLISECONDS),
          (request, failure) -> new Fetched(request));
    } else if (message instanceof Fetched fetched) {
      fetched.request().replyTo().tell(0);
    } else if (message instanceof Query query) {
      CONNECTIONS.execute(() -> occupy(query.millis(), query.replyTo()));
    } else if (message instanceof Compute compute) {
      occupy(compute.millis(), compute.replyTo());
    } else if (message instanceof Fail) {
      throw new IllegalStateException("The benchmark requested a failure");
    }
    return Behaviors.same();
  }

  private static void occupy(int millis, ActorRef<Integer> replyTo) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    replyTo.tell(0);
  }
}
