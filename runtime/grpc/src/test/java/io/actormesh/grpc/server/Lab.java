package io.actormesh.grpc.server;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** A service with every kind of operation, which records what happens to its calls. */
public final class Lab {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("lab", Command.class).internal(Secret.class).build();

  public sealed interface Command {}

  /** Echoes the text, except for "reject", "throw", "hang", "slow", "block" and "big". */
  public record Echo(String text, ActorRef<StatusReply<String>> replyTo) implements Command {}

  public record Secret(ActorRef<String> replyTo) implements Command {}

  public record Note(String text) implements Command {}

  /**
   * Streams padded numbers. The value of {@code end} selects how the stream ends: "complete",
   * "fail" or "wait".
   */
  public record Count(int to, int padding, String end, ActorRef<Source<String, NotUsed>> replyTo)
      implements Command {}

  public record Join(String separator, Source<String, NotUsed> parts, ActorRef<String> replyTo)
      implements Command {}

  public record Chat(Source<String, NotUsed> lines, ActorRef<Source<String, NotUsed>> replyTo)
      implements Command {}

  final Queue<String> events = new ConcurrentLinkedQueue<>();
  final AtomicInteger produced = new AtomicInteger();
  final Semaphore unblock = new Semaphore(0);
  private volatile @Nullable CallContext context;

  /** Returns the context of the latest call. */
  CallContext context() {
    return Objects.requireNonNull(context);
  }

  Behavior<Command> create() {
    return Behaviors.receive(
        (actor, command) -> {
          ActorSystem<?> system = actor.getSystem();
          context = MeshRequest.ofMessage(command).context().orElseThrow();
          if (command instanceof Echo echo) {
            echo(echo, system);
          } else if (command instanceof Note note) {
            events.add("note " + note.text());
          } else if (command instanceof Count count) {
            count.replyTo().tell(numbers(count));
          } else if (command instanceof Chat chat) {
            chat.replyTo().tell(chat.lines().map(line -> line + "!"));
          } else if (command instanceof Join join) {
            var unused =
                join.parts()
                    .runWith(Sink.seq(), system)
                    .whenComplete(
                        (parts, failure) -> {
                          events.add(failure == null ? "joined" : "join failed");
                          if (failure == null) {
                            join.replyTo().tell(String.join(join.separator(), parts));
                          }
                        });
          }
          return Behaviors.same();
        });
  }

  private void echo(Echo echo, ActorSystem<?> system) {
    Runnable reply = () -> echo.replyTo().tell(StatusReply.success(echo.text()));
    switch (echo.text()) {
      case "reject" -> echo.replyTo().tell(StatusReply.error("Nö: 100 %"));
      case "throw" -> throw new IllegalStateException("failure for a test");
      case "big" -> echo.replyTo().tell(StatusReply.success("x".repeat(300_000)));
      case "hang" -> events.add("hang");
      case "block" -> {
        events.add("block");
        unblock.acquireUninterruptibly();
        reply.run();
      }
      case "slow" -> {
        events.add("slow");
        system.scheduler().scheduleOnce(Duration.ofMillis(700), reply, system.executionContext());
      }
      default -> reply.run();
    }
  }

  private Source<String, NotUsed> numbers(Count count) {
    Source<String, NotUsed> end =
        switch (count.end()) {
          case "wait" -> Source.never();
          case "fail" ->
              Source.lazySingle(Lab::explode).mapMaterializedValue(m -> NotUsed.getInstance());
          default -> Source.empty();
        };
    return Source.range(1, count.to())
        .map(
            number -> {
              produced.incrementAndGet();
              return number + " ".repeat(count.padding());
            })
        .concatLazy(end)
        .watchTermination(
            (notUsed, done) -> {
              var unused = done.whenComplete((ended, failure) -> events.add("count ended"));
              return notUsed;
            });
  }

  private static String explode() {
    throw new IllegalStateException("failure for a test");
  }
}
