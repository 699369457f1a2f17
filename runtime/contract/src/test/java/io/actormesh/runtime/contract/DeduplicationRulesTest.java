package io.actormesh.runtime.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

class DeduplicationRulesTest {

  sealed interface Command {}

  record Pay(ActorRef<Done> replyTo) implements Command {}

  record Notify(String text) implements Command {}

  record Watch(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  record Join(ActorRef<String> member, ActorRef<Done> replyTo) implements Command {}

  private static void assertRejected(
      Class<? extends Command> message, Duration retention, String problem) {
    ServiceContract.Builder<Command> builder =
        ServiceContract.builder("pay", Command.class)
            .operation(message, op -> op.deduplicated(retention));
    assertThatThrownBy(builder::build)
        .isInstanceOf(ContractException.class)
        .hasMessageContainingAll(message.getSimpleName(), problem);
  }

  @Test
  void operationMustHaveAStorableReply() {
    assertRejected(Notify.class, Duration.ofDays(1), "one-way");
    assertRejected(Watch.class, Duration.ofDays(1), "stream");
    assertRejected(Join.class, Duration.ofDays(1), "other than its reply reference");
  }

  @Test
  void retentionMustBeInRange() {
    assertRejected(Pay.class, Duration.ZERO, "retention");
    assertRejected(Pay.class, Duration.ofDays(3651), "retention");
  }
}
