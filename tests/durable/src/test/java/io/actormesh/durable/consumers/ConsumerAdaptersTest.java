package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.junit.jupiter.api.Test;

/** Tests that a consumer receives events in the form in which recovery applies them. */
@MeshTest(
    nodes = 1,
    config =
        """
        actormesh.services.default.deadline = 30 s
        jdbc-journal {
          event-adapters.upper = "io.actormesh.durable.consumers.ConsumerAdaptersTest$UpperCase"
          event-adapter-bindings { "io.actormesh.durable.consumers.ConsumerAdaptersTest$Words" = upper }
        }
        """)
class ConsumerAdaptersTest {
  private static final BlogReader READER = new BlogReader();

  /** The stored form of a post. */
  record Words(String text) {}

  /** An adapter of the journal, which runs before that of the behavior. */
  public static final class UpperCase implements ReadEventAdapter {
    @Override
    public org.apache.pekko.persistence.journal.EventSeq fromJournal(
        Object event, String manifest) {
      return org.apache.pekko.persistence.journal.EventSeq.single(
          new Words(((Words) event).text().toUpperCase(Locale.ROOT)));
    }
  }

  /** A blog whose adapter reads a post as one event per word, and depends on the key. */
  private static final class SplitBlog extends Blog {
    private final String key;

    SplitBlog(String key) {
      super("blog", key);
      this.key = key;
    }

    @Override
    public EventAdapter<Blog.Entry, ?> eventAdapter() {
      return new EventAdapter<Blog.Entry, Words>() {
        @Override
        public Words toJournal(Blog.Entry event) {
          return new Words(((Posted) event).text());
        }

        @Override
        public String manifest(Blog.Entry event) {
          return "v2";
        }

        @Override
        public EventSeq<Blog.Entry> fromJournal(Words stored, String manifest) {
          return EventSeq.create(
              Arrays.stream(stored.text().split(" ", -1))
                  .filter(word -> !word.isEmpty())
                  .<Blog.Entry>map(word -> new Posted(key + ":" + manifest + ":" + word))
                  .toList());
        }
      };
    }
  }

  @EachNode
  static void describe(MeshNodeBuilder node) {
    node.host(Blog.CONTRACT, Placement.keyed("id").storing(Words.class), SplitBlog::new)
        .consume(EventConsumer.fromNow("words", Blog.CONTRACT, Blog.Posted.class), READER);
  }

  @Test
  void adaptersOfTheJournalAndTheKeysBehaviorAreApplied(MeshCluster mesh) {
    get(Blog.write(mesh, "ann", "a b", "", "c"));
    get(Blog.write(mesh, "bob", "d"));
    mesh.awaitConsumers();

    assertThat(READER.texts("ann")).containsExactly("ann:v2:A", "ann:v2:B", "ann:v2:C");
    assertThat(READER.events("ann")).map(Event::sequenceNumber).containsExactly(1L, 1L, 3L);
    assertThat(READER.texts("bob")).containsExactly("bob:v2:D");
  }

  @Test
  void redeliveryFromTheDatabaseEqualsTheDeliveryFromMemory(MeshCluster mesh) {
    Queue<Event<Blog.Posted>> attempts = new ConcurrentLinkedQueue<>();
    AtomicBoolean failed = new AtomicBoolean();
    READER.on(
        "eve:v2:B",
        (event, clients) -> {
          attempts.add(event);
          return failed.getAndSet(true)
              ? CompletableFuture.completedFuture(true)
              : CompletableFuture.failedFuture(new IllegalStateException("first attempt"));
        });
    get(Blog.write(mesh, "eve", "a b"));
    mesh.awaitConsumers();

    assertThat(attempts).hasSize(2).containsOnly(attempts.element());
    assertThat(READER.texts("eve")).containsExactly("eve:v2:A", "eve:v2:A", "eve:v2:B");
  }
}
