package io.actormesh.testkit;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A service with every kind of stream, which records how its streams end. */
final class StreamDepot {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("feed", Command.class);

  sealed interface Command {}

  /** Replies with the numbers from 1 to {@code last}, and then fails if {@code fail} is set. */
  record Count(int last, boolean fail, ActorRef<Source<Integer, NotUsed>> replyTo)
      implements Command {}

  record Sum(Source<Integer, NotUsed> numbers, ActorRef<Long> replyTo) implements Command {}

  record Echo(Source<String, NotUsed> lines, ActorRef<Source<String, NotUsed>> replyTo)
      implements Command {}

  /** Replies immediately, and then reads {@code count} numbers without canceling the stream. */
  record Sample(int count, Source<Integer, NotUsed> numbers, ActorRef<String> replyTo)
      implements Command {}

  record Reject(Source<Integer, NotUsed> numbers, ActorRef<StatusReply<Long>> replyTo)
      implements Command {}

  /** An operation that never replies. */
  record Hang(ActorRef<Source<Integer, NotUsed>> replyTo) implements Command {}

  final AtomicLong produced = new AtomicLong();
  final Queue<String> events = new ConcurrentLinkedQueue<>();

  Behavior<Command> create() {
    return Behaviors.receive(
        (context, command) -> {
          if (command instanceof Count count) {
            count.replyTo().tell(numbers(count));
          } else if (command instanceof Sum sum) {
            var unused =
                sum.numbers()
                    .runFold(0L, (total, next) -> total + next, context.getSystem())
                    .whenComplete(
                        (total, failure) -> {
                          events.add("sum ended: " + failure);
                          sum.replyTo().tell(failure == null ? total : -1L);
                        });
          } else if (command instanceof Echo echo) {
            echo.replyTo().tell(echo.lines());
          } else if (command instanceof Sample sample) {
            sample.replyTo().tell("reading");
            var queue = sample.numbers().runWith(Sink.queue(sample.count()), context.getSystem());
            for (int i = 0; i < sample.count(); i++) {
              var unused = queue.pull().thenAccept(next -> events.add("read " + next.orElse(0)));
            }
          } else if (command instanceof Reject reject) {
            reject.replyTo().tell(StatusReply.error("closed"));
          } else {
            events.add("hanging");
          }
          return Behaviors.same();
        });
  }

  private Source<Integer, NotUsed> numbers(Count count) {
    Source<Integer, NotUsed> end =
        count.fail()
            ? Source.lazySingle(StreamDepot::fail).mapMaterializedValue(unused -> NotUsed.notUsed())
            : Source.empty();
    return Source.range(1, count.last())
        .concatLazy(end)
        .map(
            number -> {
              produced.incrementAndGet();
              return number;
            })
        .watchTermination(
            (notUsed, ended) -> {
              var unused = ended.whenComplete((done, failure) -> events.add("count ended"));
              return notUsed;
            });
  }

  private static Integer fail() {
    throw new IllegalStateException("out of numbers");
  }
}
