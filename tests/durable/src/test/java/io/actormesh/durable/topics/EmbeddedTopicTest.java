package io.actormesh.durable.topics;

import static io.actormesh.fixtures.TopicMesh.NEWS;
import static io.actormesh.fixtures.TopicMesh.eventually;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Inbox;
import io.actormesh.fixtures.TopicMesh;
import io.actormesh.fixtures.TopicMesh.Note;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a topic on a single node with the embedded database. */
@Tag("extended")
class EmbeddedTopicTest {

  public record Notes(List<Note> all) {}

  public record Add(String key, Notes notes, ActorRef<Done> replyTo) {}

  private final Inbox mail = new Inbox("mail");

  @TempDir private Path folder;

  private MeshNode start(String services) {
    return start(
        MeshNode.builder()
            .host(NEWS)
            .host(mail.contract, mail::create)
            .subscribe(Subscription.fromNow(NEWS, mail.contract), TopicMesh::put),
        services);
  }

  private MeshNode start(MeshNodeBuilder builder, String services) {
    return builder
        .config(
            ConfigFactory.parseMap(
                Map.of(
                    "actormesh.state.directory", folder.toString(),
                    "actormesh.warm-up", "0s",
                    "actormesh.services.news.deadline", "20s")))
        .environment(
            Map.of(
                "MESH_PORT", "0",
                "MESH_HTTP_PORT", "0",
                "MESH_ADMIN_PORT", "0",
                "MESH_SERVICES", services))
        .start();
  }

  @Tag("full")
  @Test
  void subscribersAndConsumersShareTheDecodingButNoMutablePart() throws Exception {
    Topic<Notes> topic = Topic.of("notes", Notes.class);
    ServiceContract<Add> book = ServiceContract.of("book", Add.class);
    Queue<Note> received = new ConcurrentLinkedQueue<>();
    Function<Event<Notes>, CompletionStage<?>> take =
        event -> completedFuture(received.add(event.value().all().remove(0)));
    MeshNodeBuilder builder =
        MeshNode.builder()
            .host(topic)
            .host(
                DurableEntity.builder(book, Notes.class, Note.class)
                    .emptyState(key -> new Note(key))
                    .fold((state, event) -> state)
                    .on(
                        Add.class,
                        Add::replyTo,
                        (state, add) -> EntityDecision.persist(add.notes(), next -> Done.done()))
                    .build(),
                Placement.keyed("key"));
    for (String name : List.of("a", "b", "c")) {
      Inbox inbox = new Inbox(name);
      builder
          .host(inbox.contract, inbox::create)
          .subscribe(Subscription.fromNow(topic, inbox.contract), (it, client) -> take.apply(it))
          .consume(
              EventConsumer.fromNow("reader-" + name, book, Notes.class),
              (it, clients) -> take.apply(it));
    }

    try (MeshNode node = start(builder, "notes,book,a,b,c")) {
      Notes notes = new Notes(List.of(new Note("text")));
      node.asService().publisher(topic).publish("key", notes).get(30, SECONDS);
      node.asService().client(book).ask(Add::new, "key", notes).get(30, SECONDS);
      eventually(() -> assertThat(received).hasSize(6));
    }

    Set<Note> instances = Collections.newSetFromMap(new IdentityHashMap<>());
    instances.addAll(received);
    assertThat(instances).hasSize(2);
  }

  @Test
  void closedNodeHasReleasedItsDatabaseFile() throws Exception {
    start("news").close();

    try (FileChannel file =
        FileChannel.open(
            folder.resolve("actormesh/127.0.0.1-0/state.mv.db"), StandardOpenOption.WRITE)) {
      assertThat(file.tryLock()).isNotNull();
    }
  }

  @Tag("full")
  @Test
  void subscriptionCollectsMessagesAcrossRestartsWhileItsServiceIsExcluded() throws Exception {
    try (MeshNode node = start("news,mail")) {
      node.asService().publisher(NEWS).publish("key", new Note("first")).get(30, SECONDS);
      eventually(() -> assertThat(mail.received("")).containsOnly("first"));
    }
    try (MeshNode node = start("news")) {
      node.asService().publisher(NEWS).publish("key", new Note("second")).get(30, SECONDS);
    }
    assertThat(mail.received("")).containsOnly("first");

    try (MeshNode node = start("news,mail")) {
      assertThat(node.ready()).isTrue();
      eventually(() -> assertThat(mail.received("")).containsOnly("first", "second"));
    }
  }
}
