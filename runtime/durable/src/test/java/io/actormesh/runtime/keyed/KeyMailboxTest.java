package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class KeyMailboxTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int SENDERS = 4;
  private static final int MESSAGES_PER_SENDER = 25_000;

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  @Test
  void preservesOrderPerSenderWithConcurrentSenders() {
    TestProbe<Integer> probe = KIT.createTestProbe();
    ActorRef<Integer> actor =
        spawn(Behaviors.monitor(Integer.class, probe.ref(), Behaviors.ignore()));

    IntStream.range(0, SENDERS)
        .forEach(sender -> new Thread(() -> sentBy(sender).forEach(actor::tell)).start());

    List<Integer> all = probe.receiveSeveralMessages(SENDERS * MESSAGES_PER_SENDER, TIMEOUT);
    IntStream.range(0, SENDERS)
        .forEach(
            sender ->
                assertThat(
                        all.stream()
                            .filter(message -> message / MESSAGES_PER_SENDER == sender)
                            .toList())
                    .isEqualTo(sentBy(sender)));
  }

  @Test
  void remainingMessagesOfStoppedActorBecomeDeadLetters() {
    TestProbe<DeadLetter> dead = KIT.createDeadLetterProbe();
    CountDownLatch sent = new CountDownLatch(1);
    ActorRef<Integer> actor =
        spawn(
            Behaviors.receiveMessage(
                first -> {
                  sent.await();
                  return Behaviors.stopped();
                }));

    List.of(1, 2, 3).forEach(actor::tell);
    sent.countDown();

    assertThat(dead.receiveSeveralMessages(2, TIMEOUT))
        .extracting(DeadLetter::message)
        .containsExactly(2, 3);
  }

  private static List<Integer> sentBy(int sender) {
    return IntStream.range(sender * MESSAGES_PER_SENDER, (sender + 1) * MESSAGES_PER_SENDER)
        .boxed()
        .toList();
  }

  private static ActorRef<Integer> spawn(Behavior<Integer> behavior) {
    return KIT.spawn(behavior, MailboxSelector.fromConfig(KeyMailbox.PATH));
  }
}
