package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.RecordedSpans;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import io.actormesh.throttle.Rate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the code of docs/how-to/event-consumers.md, and the calls that handlers make. */
@MeshTest(nodes = 2, config = "actormesh.services.default.deadline = 30 s")
class EventConsumersGuideTest {
  private static final BlogReader READER = new BlogReader();
  private static final RecordedSpans SPANS = new RecordedSpans();

  @EachNode
  static void describe(MeshNodeBuilder node) {
    Blog.host(node);
    node.openTelemetry(SPANS)
        .host(Timeline.CONTRACT, Placement.keyed("id").storing(Timeline.Added.class), Timeline::new)
        .consume(EventConsumer.fromNow("reader", Blog.CONTRACT, Blog.Posted.class), READER);
    node.consume(
        EventConsumer.fromNow("timeline", Blog.CONTRACT, Blog.Posted.class),
        (event, clients) ->
            clients
                .client(Timeline.CONTRACT)
                .ask(Timeline.Add::new, event.key(), event.value().text()));
  }

  private static CompletionStage<Done> add(ServiceClients clients, String key, String text) {
    return clients.client(Timeline.CONTRACT).ask(replyTo -> new Timeline.Add(key, text, replyTo));
  }

  private static List<String> timeline(MeshCluster mesh, String key) {
    return get(mesh.client(Timeline.CONTRACT).<Timeline.Texts>ask(r -> new Timeline.Get(key, r)))
        .all();
  }

  @Test
  void eventChangesAnotherEntityWithinATrace(MeshCluster mesh) {
    get(Blog.write(mesh, "ann", "hello", "hello"));
    mesh.awaitConsumers();

    assertThat(timeline(mesh, "ann")).containsExactly("hello", "hello");
    var delivery =
        SPANS.all().stream().filter(span -> span.getName().equals("process timeline")).findAny();
    assertThat(SPANS.inTrace(delivery.orElseThrow().getTraceId())).hasSizeGreaterThan(1);
  }

  @Test
  @Tag("extended")
  void redeliveryOnAnotherNodeAppliesEachCallOnce(MeshCluster mesh) {
    CompletableFuture<Done> cured = new CompletableFuture<>();
    READER.on(
        "twice",
        (event, clients) ->
            add(clients, "copy-" + event.key(), "a")
                .thenComposeAsync(done -> add(clients, "copy-" + event.key(), "a"))
                .thenApply(done -> cured.isDone() ? done : fail()));
    List<String> keys = IntStream.range(0, 12).mapToObj(i -> "k" + i).toList();
    keys.forEach(key -> get(Blog.write(mesh, key, "twice")));
    await()
        .atMost(30, SECONDS)
        .until(() -> keys.stream().allMatch(key -> timeline(mesh, "copy-" + key).size() >= 2));

    mesh.drain(mesh.node(1));
    cured.complete(Done.done());
    get(mesh.node(0).consumers().retry("reader", null));
    mesh.awaitConsumers();

    keys.forEach(key -> assertThat(timeline(mesh, "copy-" + key)).containsExactly("a", "a"));
  }

  private static Done fail() {
    throw new IllegalStateException("failure after the calls");
  }

  @Test
  void lanesAreNamedByThePrefixOfTheKey() {
    EventConsumer<Blog.Posted> mail =
        EventConsumer.fromNow("mail", Blog.CONTRACT, Blog.Posted.class)
            .withLanes(":", LaneLimits.concurrency(4).withRate(Rate.perSecond(5)));
    var lanes = mail.settings().lanes().selector();

    assertThat(lanes.laneOf("acme:ann:1", new Blog.Posted("hello"))).isEqualTo("acme");
    assertThat(lanes.laneOf("ann", new Blog.Posted("hello"))).isEqualTo("ann");
    assertThat(lanes.laneOf("acme:ann", new Blog.Liked())).isNull();
  }

  @Test
  void pageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/event-consumers.md"));
    String text = page.substring(0, page.indexOf("## Forwarding events to Kafka"));
    String source =
        Files.readString(
            ModuleFiles.path(
                "src/test/java/io/actormesh/durable/consumers/EventConsumersGuideTest.java"));

    assertThat(Pattern.compile("```java\n(.*?)```", Pattern.DOTALL).matcher(text).results())
        .map(block -> block.group(1).replaceAll("\\s", ""))
        .hasSize(2)
        .allMatch(source.replaceAll("\\s", "")::contains);
  }
}
