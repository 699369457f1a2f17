package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a service that forwards the reply reference to a plain actor on another node, in an
 * ordinary Pekko message.
 */
@MeshTest(
    nodes = 3,
    config =
        "pekko.actor.serialization-bindings { "
            + "\"io.actormesh.it.ForwardedReplyTest$Wire\" = jackson-cbor }")
@Tag("full")
class ForwardedReplyTest {

  /** A marker for messages that are sent over Artery. */
  interface Wire {}

  sealed interface Command {}

  record Ask(String text, ActorRef<Answer> replyTo) implements Command {}

  record Answer(String text) implements Wire {}

  private static final ServiceContract<Command> DESK = ServiceContract.of("desk", Command.class);

  interface ClerkMessage {}

  record Handover(String text, ActorRef<Answer> replyTo) implements ClerkMessage, Wire {}

  private record Ended(String text) implements ClerkMessage {}

  private static final AtomicReference<ActorRef<Handover>> CLERK = new AtomicReference<>();
  private static final BlockingQueue<String> TERMINATED_REPLY_REFS = new ArrayBlockingQueue<>(10);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.host(DESK, ForwardedReplyTest::desk);
    }
  }

  private static Behavior<Command> desk() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Ask.class,
            ask -> {
              CLERK.get().tell(new Handover(ask.text(), ask.replyTo()));
              return Behaviors.same();
            })
        .build();
  }

  /**
   * Returns an actor that watches each reply reference and replies unless the text is "silence".
   */
  private static Behavior<ClerkMessage> clerk() {
    return Behaviors.setup(
        context ->
            Behaviors.receive(ClerkMessage.class)
                .onMessage(
                    Handover.class,
                    handover -> {
                      context.watchWith(handover.replyTo(), new Ended(handover.text()));
                      if (!handover.text().equals("silence")) {
                        handover.replyTo().tell(new Answer("clerk: " + handover.text()));
                      }
                      return Behaviors.same();
                    })
                .onMessage(
                    Ended.class,
                    ended -> {
                      TERMINATED_REPLY_REFS.add(ended.text());
                      return Behaviors.same();
                    })
                .build());
  }

  /**
   * Spawns the replying actor on the second node and resolves a reference to it on the first node,
   * which hosts the forwarding service.
   */
  @BeforeAll
  static void spawnClerk(MeshCluster mesh) {
    MeshNode remote = mesh.node(1);
    ActorRef<ClerkMessage> clerk = remote.system().systemActorOf(clerk(), "clerk", Props.empty());
    String address = ActorRefResolver.get(remote.system()).toSerializationFormat(clerk);
    CLERK.set(ActorRefResolver.get(mesh.node(0).system()).resolveActorRef(address));
  }

  @Test
  void remoteActorRepliesAndObservesReplyRefTermination(MeshCluster mesh) throws Exception {
    Answer answer =
        mesh.node(2)
            .asService()
            .client(DESK)
            .<Answer>ask(r -> new Ask("hello", r))
            .get(10, SECONDS);

    assertThat(answer.text()).isEqualTo("clerk: hello");
    assertThat(TERMINATED_REPLY_REFS.poll(10, SECONDS)).isEqualTo("hello");
  }

  @Test
  void replyRefTerminatesAtDeadlineWithoutReply(MeshCluster mesh) throws Exception {
    var call =
        mesh.node(2)
            .asService()
            .client(DESK)
            .withDeadline(Duration.ofSeconds(3))
            .<Answer>ask(r -> new Ask("silence", r));

    assertThatThrownBy(() -> call.get(10, SECONDS))
        .isInstanceOf(ExecutionException.class)
        .hasMessageContaining("MESH-DEADLINE");
    assertThat(TERMINATED_REPLY_REFS.poll(10, SECONDS)).isEqualTo("silence");
  }
}
