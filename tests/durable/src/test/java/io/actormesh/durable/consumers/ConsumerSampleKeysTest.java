package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.cause;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Tests the inspection of a consumer's source, which starts its behavior for sample keys. */
class ConsumerSampleKeysTest {
  private final BlogReader reader = new BlogReader();

  private MeshCluster start(BiFunction<ServiceClients, String, Behavior<Blog.Command>> factory) {
    return MeshCluster.builder()
        .config("actormesh.services.default.deadline = 30 s")
        .each(
            (node, index) ->
                node.hostWith(Blog.CONTRACT, Blog.placement(), factory)
                    .consume(
                        EventConsumer.fromNow("mail", Blog.CONTRACT, Blog.Posted.class), reader))
        .start();
  }

  @Test
  void setupOfASampleKeyHasNoSideEffects() {
    List<CompletionStage<?>> effects = new CopyOnWriteArrayList<>();
    try (MeshCluster mesh =
        start(
            (clients, key) ->
                Behaviors.setup(
                    context -> {
                      effects.add(
                          clients
                              .reminders(Blog.CONTRACT)
                              .<Integer>every(
                                  "digest",
                                  Duration.ofHours(1),
                                  replyTo -> new Blog.Write(key, List.of("digest"), replyTo)));
                      effects.add(
                          clients
                              .client(Blog.CONTRACT)
                              .asService()
                              .detached(Duration.ofSeconds(30))
                              .<Integer>ask(
                                  replyTo -> new Blog.Write(key, List.of("created"), replyTo)));
                      effects.add(clients.asService().entities("blog").erase(key));
                      return new Blog("blog", key);
                    }))) {
      assertThat(effects)
          .hasSize(6)
          .allSatisfy(effect -> assertThat(cause(effect)).hasMessageContaining("was not sent"));
      assertThat(get(mesh.entities("blog").reminders("18", 10))).isEmpty();
    }
  }

  @Test
  void supervisedBehaviorThatAcceptsOnlyUuidsIsConsumed() {
    String id = UUID.randomUUID().toString();
    try (MeshCluster mesh =
        start(
            (clients, key) ->
                Behaviors.supervise(
                        Behaviors.<Blog.Command>setup(
                            context -> new Blog("blog", UUID.fromString(key).toString())))
                    .onFailure(
                        SupervisorStrategy.restartWithBackoff(
                            Duration.ofSeconds(1), Duration.ofSeconds(5), 0)))) {
      get(Blog.write(mesh, id, "hello"));
      mesh.awaitConsumers();
    }
    assertThat(reader.texts(id)).containsExactly("hello");
  }

  @Test
  void checkedExceptionInTheSetupFailsTheStart() {
    assertThatThrownBy(
            () ->
                start(
                        (clients, key) ->
                            Behaviors.setup(
                                context -> {
                                  throw new IOException("Unknown tenant");
                                }))
                    .close())
        .hasMessageContainingAll("'mail'", "sample keys", "Unknown tenant");
  }
}
