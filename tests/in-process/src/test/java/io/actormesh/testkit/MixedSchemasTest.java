package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the choice of the codec if only one of two hosts has the caller's schema. */
@Tag("extended")
@SuppressWarnings("SameNameButDifferent") // Two releases declare the same types.
class MixedSchemasTest {

  interface Current {
    sealed interface Command {}

    record Item(String name) {}

    record Join(List<String> words, ActorRef<Item> replyTo) implements Command {}

    record Echo(Source<Item, NotUsed> items, ActorRef<Source<Item, NotUsed>> replyTo)
        implements Command {}

    record Count(List<Item> items, ActorRef<Item> replyTo) implements Command {}
  }

  interface Next {
    sealed interface Command {}

    record Item(int added, String name) {}

    record Join(List<String> words, ActorRef<Item> replyTo) implements Command {}

    record Echo(Source<Item, NotUsed> items, ActorRef<Source<Item, NotUsed>> replyTo)
        implements Command {}

    record Count(List<Item> items, ActorRef<Item> replyTo) implements Command {}
  }

  private static final ServiceContract<Current.Command> CURRENT =
      ServiceContract.of("items", Current.Command.class);
  private static final ServiceContract<Current.Command> EXPLICIT =
      ServiceContract.of("explicit", Current.Command.class);
  private static final ServiceContract<Current.Command> EQUAL =
      ServiceContract.of("equal", Current.Command.class);

  /** The caller's list, which a host with its schema changes before it fails the attempt. */
  private static final List<String> WORDS = new CopyOnWriteArrayList<>();

  private static final AtomicInteger FAILED_ATTEMPTS = new AtomicInteger();

  @SuppressWarnings("NullAway.Init")
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(3)
            .config(
                """
                actormesh.services {
                  items { idempotent = on, retry.failures = on, balance.algorithm = round-robin }
                  equal.max-payload = 4 KiB
                  explicit { max-payload = 4 KiB, codec = cbor }
                }
                """)
            .each(
                (node, index) -> {
                  if (index == 0) {
                    List.of(CURRENT, EXPLICIT, EQUAL)
                        .forEach(contract -> node.host(contract, MixedSchemasTest::current));
                  } else if (index == 1) {
                    node.host(
                        ServiceContract.of("items", Next.Command.class), MixedSchemasTest::next);
                  }
                })
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static Behavior<Current.Command> current() {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Current.Echo echo) {
            echo.replyTo().tell(echo.items().map(item -> new Current.Item("same " + item.name())));
          } else if (message instanceof Current.Count count) {
            count.replyTo().tell(new Current.Item("" + count.items().size()));
          } else {
            WORDS.add("changed");
            FAILED_ATTEMPTS.incrementAndGet();
            throw new IllegalStateException("This host fails every join");
          }
          return Behaviors.same();
        });
  }

  private static Behavior<Next.Command> next() {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Next.Echo echo) {
            echo.replyTo().tell(echo.items().map(item -> new Next.Item(1, "next " + item.name())));
          } else if (message instanceof Next.Join join) {
            join.replyTo().tell(new Next.Item(1, String.join(" ", join.words())));
          }
          return Behaviors.same();
        });
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, SECONDS);
  }

  @Test
  void retryOnAHostWithAnotherSchemaSendsTheOriginalMessage() throws Exception {
    ServiceClient<Current.Command> client = mesh.node(2).asService().client(CURRENT);
    for (int call = 0; call < 1000 && FAILED_ATTEMPTS.get() == 0; call++) {
      WORDS.clear();
      WORDS.addAll(List.of("a", "b"));

      Current.Item reply = get(client.<Current.Item>ask(to -> new Current.Join(WORDS, to)));

      assertThat(reply.name()).isEqualTo("a b");
    }
    assertThat(FAILED_ATTEMPTS).hasPositiveValue();
  }

  @Test
  void streamsUseTheCodecOfTheirHost() throws Exception {
    ServiceClient<Current.Command> client = mesh.node(2).asService().client(CURRENT);
    Set<String> names = new HashSet<>();
    for (int call = 0; call < 1000 && names.size() < 2; call++) {
      Source<Current.Item, NotUsed> echoed =
          get(client.ask(to -> new Current.Echo(Source.single(new Current.Item("a")), to)));
      names.add(get(echoed.runWith(Sink.<Current.Item>head(), mesh.node(2).system())).name());
    }
    assertThat(names).containsExactlyInAnyOrder("same a", "next a");
  }

  @Test
  void equalSchemasUseTheCompactFormatUnlessThePolicyNamesACodec() throws Exception {
    // Only a format without field names fits these items into the limit.
    List<Current.Item> items = Collections.nCopies(1000, new Current.Item("a"));

    assertThat(get(count(EQUAL, items)).name()).isEqualTo("1000");
    assertThatThrownBy(() -> get(count(EXPLICIT, items))).hasMessageContaining("MESH-TOO-LARGE");
  }

  private static CompletionStage<Current.Item> count(
      ServiceContract<Current.Command> contract, List<Current.Item> items) {
    return mesh.node(2).asService().client(contract).ask(to -> new Current.Count(items, to));
  }
}
