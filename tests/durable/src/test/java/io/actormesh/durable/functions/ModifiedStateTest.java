package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.durable.functions.Bags.Add;
import io.actormesh.durable.functions.Bags.Added;
import io.actormesh.durable.functions.Bags.Bag;
import io.actormesh.durable.functions.Bags.Command;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DecisionContext;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Stages;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that callers see only states that the stored events yield, whatever the functions modify.
 */
class ModifiedStateTest {

  private static final ServiceContract<Command> BAG = Bags.contract("bag");
  private static final ServiceContract<Command> WRAPPED = Bags.contract("wrapped");
  private static final ServiceContract<Command> SHARED = Bags.contract("shared");

  private static MeshCluster mesh;

  private final String id = UUID.randomUUID().toString();

  @BeforeAll
  static void start() {
    Bag constant = new Bag(new ArrayList<>());
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh.services { bag.deadline = 60 s, wrapped.deadline = 60 s, shared.deadline = 60 s }
                """)
            .each(
                (node, index) ->
                    node.host(Bags.builder(BAG).build(), Placement.keyed("id"))
                        .host(
                            Bags.builder(SHARED).emptyState(key -> constant).build(),
                            Placement.keyed("id"))
                        .host(
                            WRAPPED,
                            Placement.keyed("id").storing(Added.class, Bag.class),
                            Bags.builder(WRAPPED).build()::behavior))
            .start();
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
  }

  private CompletableFuture<Bag> add(ServiceContract<Command> service, String... items) {
    return mesh.client(service).askWithStatus(replyTo -> new Add(id, List.of(items), replyTo));
  }

  private List<String> read(ServiceContract<Command> service) {
    return get(mesh.client(service).<Bag>ask(replyTo -> new Bags.Read(id, replyTo))).items();
  }

  private List<String> recover(ServiceContract<Command> service) {
    get(mesh.entities(service.name()).passivate(id));
    return read(service);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bag", "wrapped"})
  void eachReplyShowsItsOwnCommandAndFailedCommandsLeaveNoTrace(String name) {
    ServiceContract<Command> service = name.equals("bag") ? BAG : WRAPPED;
    Map<String, CompletableFuture<Bag>> replies = new LinkedHashMap<>();
    List<CompletableFuture<Bag>> unfoldable = new ArrayList<>();
    List<CompletableFuture<Bag>> rejected = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      List<String> item = List.of("item" + i);
      replies.put(
          item.get(0),
          i % 2 == 0
              ? add(service, item.get(0))
              : mesh.client(service).askWithStatus(to -> new Bags.AddOnce(id, item, to)));
      if (i % 10 == 3) {
        unfoldable.add(add(service, "lost", "unfoldable"));
        rejected.add(add(service, "rejected"));
      }
    }

    replies.forEach((item, reply) -> assertThat(get(reply).items()).endsWith(item));
    unfoldable.forEach(
        reply -> assertThatThrownBy(() -> get(reply)).hasMessageContaining("fold has failed"));
    rejected.forEach(
        reply -> assertThatThrownBy(() -> get(reply)).hasMessageContaining("bag is full"));
    List<String> items = read(service);
    assertThat(items)
        .containsExactlyInAnyOrderElementsOf(replies.keySet())
        .isEqualTo(recover(service));
    replies.forEach(
        (item, reply) ->
            assertThat(get(reply).items()).isEqualTo(items.subList(0, items.indexOf(item) + 1)));
  }

  @Test
  void foldContinuesFromASnapshotThatContainsNoFailedCommand() {
    get(add(BAG, items(199)));
    assertThat(Stages.succeeds(add(BAG, "rejected"))).isFalse();
    get(add(BAG, "almost last", "last in the snapshot"));

    assertThat(recover(BAG)).hasSize(201).doesNotContain("rejected");
    assertThat(get(add(BAG, "more")).items()).hasSize(202);
  }

  @Test
  void decisionOrReplyFunctionThatModifiesTheStateIsNamedAndHasNoEffect() {
    get(add(BAG, "z"));

    assertThatThrownBy(() -> get(mesh.client(BAG).<Bag>ask(to -> new Bags.Preview(id, 0, to))))
        .hasMessageContainingAll("decision for Preview of service bag", "modified the state");
    assertThatThrownBy(() -> get(add(BAG, "sorted")))
        .hasMessageContaining("reply function for Add of service bag");
    assertThat(read(BAG)).containsExactly("z").isEqualTo(recover(BAG));
  }

  private CompletableFuture<Bag> preview(int index) {
    return mesh.client(BAG).ask(to -> new Bags.Preview(id, index, to));
  }

  private static String[] items(int count) {
    return IntStream.range(0, count).mapToObj(i -> "item" + i).toArray(String[]::new);
  }

  @Test
  void modificationDeepInALargeStateIsNamed() {
    get(add(BAG, Bags.MANY));

    assertThatThrownBy(() -> get(preview(39_000))).hasMessageContaining("decision for Preview");
    assertThat(read(BAG)).doesNotContain("preview");
  }

  @Test
  void sharedEmptyStateIsNamedAndReachesNoOtherKey() {
    assertThatThrownBy(() -> get(add(SHARED, "of ann")))
        .hasMessageContaining("emptyState function of service shared");
    assertThatThrownBy(() -> get(mesh.client(SHARED).<Bag>ask(to -> new Bags.Read("bob", to))))
        .hasMessageContaining("emptyState function of service shared");
    assertThat(get(mesh.entities("shared").events(id, 1, 10))).isEmpty();
  }

  @Test
  void streamedReplyShowsTheStateAtItsCommand() {
    get(add(BAG, "a", "b"));
    Source<String, NotUsed> stream = get(mesh.client(BAG).ask(to -> new Bags.Items(id, to)));
    get(add(BAG, "c"));

    assertThat(get(stream.runWith(Sink.seq(), mesh.node(0).system()))).containsExactly("a", "b");
    assertThat(read(BAG)).containsExactly("a", "b", "c");
  }

  @Test
  void testKitFailsACommandWhoseFoldIsNotDeterministic() {
    assertThatThrownBy(() -> get(add(BAG, "random")))
        .hasMessageContainingAll("fold", "service bag", "Bag.items[0] has another value");
    assertThat(read(BAG)).isEmpty();
  }

  @Test
  void decisionReceivesTheKeyTheSequenceNumberTheCallerAndTheApplicationsClock() {
    get(add(BAG, "a", "b"));
    var unused = recover(BAG);
    mesh.advance(Duration.ofDays(2));
    Instant earliest = mesh.clock().instant();

    ServiceClient<Command> ann = mesh.as("ann", "admin").client(BAG);
    CompletableFuture<Bag> first = ann.ask(to -> new Bags.Stamp(id, to));
    get(first);
    List<String> items = get(mesh.client(BAG).<Bag>ask(to -> new Bags.Stamp(id, to))).items();

    assertThat(items.get(2)).startsWith(id + " 2 ann [admin] ");
    assertThat(items.get(3)).startsWith(id + " 3 anonymous [] ");
    assertThat(Instant.parse(items.get(2).replaceAll(".* ", ""))).isAfterOrEqualTo(earliest);
  }

  @Test
  void behaviorOutsideAMeshKeepsTheCommandsThatWaitBehindAFailedOne() {
    ActorTestKit actors =
        ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.provider = local")
                .withFallback(EventSourcedBehaviorTestKit.config()));
    try {
      var bag = actors.spawn(Bags.builder(BAG).build().behavior(id));
      TestProbe<StatusReply<Bag>> replies = actors.createTestProbe();
      for (String item : List.of("a", "rejected", "b", "rejected", "c")) {
        bag.tell(new Add(id, List.of(item), replies.getRef()));
      }

      assertThat(replies.receiveSeveralMessages(5, Duration.ofSeconds(60)))
          .extracting(reply -> reply.isSuccess() ? reply.getValue().items().size() : -1)
          .containsExactly(1, -1, 2, -1, 3);
    } finally {
      actors.shutdownTestKit();
    }
  }

  @Test
  void unitTestStartsFromEventsAndSuppliesAContext() {
    DurableEntity<Command, Added, Bag> entity = Bags.builder(BAG).build();
    Bag bag = entity.replay("ann", List.of(Added.of("a")));
    var replyTo = TestInbox.<Bag>create().getRef();
    DecisionContext context =
        DecisionContext.of("ann")
            .withSequenceNumber(1)
            .withIdentity("eve", "clerk")
            .withNow(Instant.EPOCH);

    assertThat(entity.apply(bag, new Bags.Stamp("ann", replyTo), context).state().items())
        .containsExactly("a", "ann 1 eve [clerk] 1970-01-01T00:00:00Z");
    assertThatThrownBy(() -> entity.apply(bag, new Bags.Stamp("ann", replyTo)))
        .hasMessageContaining("DecisionContext.of(key)");
  }

  @Test
  void unitTestRejectsADecisionThatModifiesTheState() {
    DurableEntity<Command, Added, Bag> entity = Bags.builder(BAG).build();
    Bag bag = entity.replay("ann", List.of(Added.of("a")));
    var preview = new Bags.Preview("ann", 0, TestInbox.<Bag>create().getRef());

    assertThatThrownBy(() -> entity.apply(bag, preview))
        .hasMessageContainingAll("decision for Preview", "modified the state");
  }
}
