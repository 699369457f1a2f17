package io.actormesh.durable.topics;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.ModuleFiles;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compiles and runs the examples in {@code docs/how-to/topics.md}. */
@MeshTest(nodes = 2)
@Tag("full")
class TopicsPageTest {

  record OrderPlaced(String orderId, String customer) {}

  static final Topic<OrderPlaced> PLACED =
      Topic.of("placed-orders", OrderPlaced.class).withRetention(Duration.ofDays(3));

  private static final BlockingQueue<OrderPlaced> CONFIRMED = new LinkedBlockingQueue<>();

  static final class Mail {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("mail", Command.class);

    sealed interface Command {}

    record Confirm(OrderPlaced order, ActorRef<Done> replyTo) implements Command {}

    static Behavior<Command> create() {
      return Behaviors.receive(Command.class)
          .onMessage(
              Confirm.class,
              confirm -> {
                CONFIRMED.add(confirm.order());
                confirm.replyTo().tell(Done.getInstance());
                return Behaviors.same();
              })
          .build();
    }
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 1) {
      node.host(PLACED);
    } else {
      node.host(Mail.CONTRACT, Mail::create)
          .subscribe(
              Subscription.fromNow(PLACED, Mail.CONTRACT),
              (message, mail) -> mail.ask(Mail.Confirm::new, message.value()));
    }
  }

  @Test
  void subscriberThatStartedBeforeTheTopicReceivesItsFirstMessage(MeshCluster mesh)
      throws Exception {
    ServiceClients clients = mesh;

    CompletableFuture<Done> stored =
        clients.asService().publisher(PLACED).publish("ann", new OrderPlaced("o-1", "ann"));

    stored.get(30, SECONDS);
    assertThat(CONFIRMED.poll(30, SECONDS)).isEqualTo(new OrderPlaced("o-1", "ann"));
  }

  @Test
  void everyJavaExampleIsInThisFile() throws Exception {
    String source =
        Files.readString(
                ModuleFiles.path("src/test/java/io/actormesh/durable/topics/TopicsPageTest.java"))
            .replaceAll("\\s", "");
    String page = Files.readString(Path.of("../../docs/how-to/topics.md"));

    assertThat(Pattern.compile("(?s)```java(.*?)```").matcher(page).results())
        .isNotEmpty()
        .allSatisfy(example -> assertThat(source).contains(example.group(1).replaceAll("\\s", "")));
  }
}
