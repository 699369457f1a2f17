package io.actormesh.runtime.node;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Semaphore;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;

/** A service whose operations are all idempotent, and whose instances a test can stall. */
final class Lookup {

  sealed interface Command {}

  /** A query whose reply is the node's name, after {@code delayMillis}. */
  record Find(String key, int delayMillis, ActorRef<String> replyTo) implements Command {}

  record Watch(String key, ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  record Touch(String key) implements Command {}

  private Lookup() {}

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Find.class, OperationBuilder::idempotent)
        .operation(Watch.class, OperationBuilder::idempotent)
        .operation(Touch.class, OperationBuilder::idempotent)
        .build();
  }

  /**
   * Creates an instance that blocks while {@code gate} has no permit.
   *
   * @param started receives the key of each {@link Find} that the instance has started
   */
  static Behavior<Command> create(String node, Semaphore gate, Collection<String> started) {
    return Behaviors.receive(
        (context, command) -> {
          if (command instanceof Find find) {
            started.add(find.key());
            gate.acquire();
            gate.release();
            if (find.delayMillis() == 0) {
              find.replyTo().tell(node);
            } else {
              Duration delay = Duration.ofMillis(find.delayMillis());
              var unused = context.scheduleOnce(delay, find.replyTo(), node);
            }
          } else if (command instanceof Watch watch) {
            watch.replyTo().tell(Source.single(node));
          }
          return Behaviors.same();
        });
  }
}
