package io.actormesh.runtime.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests both ways of passing a source: encoded, as over a link, and as an object within the
 * process.
 */
class StreamEndsTest {

  private static ActorTestKit kit;
  private static StreamRunner runner;

  private final RecordingObserver producerStats = new RecordingObserver();
  private final RecordingObserver consumerStats = new RecordingObserver();
  private final StreamLifecycle producerLifecycle =
      new StreamLifecycle("the sent stream", producerStats);
  private final StreamLifecycle consumerLifecycle =
      new StreamLifecycle("the received stream", consumerStats);

  enum Transport {
    LINK,
    OBJECT
  }

  @BeforeAll
  static void start() {
    kit = ActorTestKit.create();
    runner = new StreamRunner(kit.system(), "pekko.actor.default-dispatcher");
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  @ParameterizedTest
  @EnumSource
  void allElementsArriveInOrder(Transport transport) throws Exception {
    List<Object> received =
        collect(transfer(transport, Source.range(1, 10_000).map(Integer::longValue)));
    assertThat(received).hasSize(10_000).first().isEqualTo(1L);
    assertThat(received).isSorted();
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("OK"));
    assertThat(consumerStats.outcomes).hasValue("OK");
    assertThat(producerStats.elements).hasValue(10_000);
    assertThat(consumerStats.elements).hasValue(10_000);
  }

  @ParameterizedTest
  @EnumSource
  void emptyStreamCompletes(Transport transport) throws Exception {
    assertThat(collect(transfer(transport, Source.empty()))).isEmpty();
    await().untilAsserted(() -> assertThat(consumerStats.outcomes).hasValue("OK"));
  }

  @ParameterizedTest
  @EnumSource
  void producerDoesNotRunUntilConsumed(Transport transport) {
    AtomicInteger runs = new AtomicInteger();
    Source<Object, NotUsed> stream =
        transfer(transport, Source.single(1L).map(one -> one + runs.incrementAndGet()));
    assertThat(runs).hasValue(0);
    assertThat(stream.runWith(Sink.head(), kit.system())).succeedsWithin(20, TimeUnit.SECONDS);
    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource
  void producerFailureArrivesAfterPrecedingElements(Transport transport) {
    Source<Long, NotUsed> failing =
        Source.from(List.of(1L, 2L, 3L))
            .map(
                each -> {
                  if (each == 3) {
                    throw new IllegalStateException("producer failure");
                  }
                  return each;
                });
    AtomicLong sum = new AtomicLong();
    CompletionStage<Done> completion =
        transfer(transport, failing).runForeach(each -> sum.addAndGet((Long) each), kit.system());
    assertFails(completion, StreamFault.FAILED, "producer failure");
    assertThat(sum).hasValue(3);
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("FAILED"));
    assertThat(consumerStats.outcomes).hasValue("FAILED");
  }

  @ParameterizedTest
  @EnumSource
  void cancellationTerminatesProducer(Transport transport) {
    AtomicInteger terminations = new AtomicInteger();
    Source<Long, NotUsed> endless =
        Source.repeat(1L)
            .watchTermination(
                (none, completion) -> {
                  completion.whenComplete((done, failure) -> terminations.incrementAndGet());
                  return NotUsed.getInstance();
                });
    assertThat(transfer(transport, endless).take(100).runWith(Sink.seq(), kit.system()))
        .succeedsWithin(20, TimeUnit.SECONDS)
        .satisfies(seen -> assertThat(seen).hasSize(100));
    await().untilAsserted(() -> assertThat(terminations).hasValue(1));
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("CANCELLED"));
    await().untilAsserted(() -> assertThat(consumerStats.outcomes).hasValue("CANCELLED"));
  }

  @ParameterizedTest
  @EnumSource
  void cancellationBeforeDemandTerminatesProducer(Transport transport) {
    AtomicInteger terminations = new AtomicInteger();
    Source<Long, NotUsed> endless =
        Source.repeat(1L)
            .watchTermination(
                (none, completion) -> {
                  completion.whenComplete((done, failure) -> terminations.incrementAndGet());
                  return none;
                });
    transfer(transport, endless).runWith(Sink.cancelled(), kit.system());
    await().untilAsserted(() -> assertThat(terminations).hasValue(1));
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("CANCELLED"));
    await().untilAsserted(() -> assertThat(consumerStats.outcomes).hasValue("CANCELLED"));
    assertThat(consumerStats.started).hasValue(1);
  }

  @Test
  void errorDuringMaterializationFailsReader() {
    Source<Object, NotUsed> broken =
        Source.<Object>single(1L)
            .mapMaterializedValue(
                none -> {
                  throw new AssertionError("materialization error");
                });
    assertFails(
        transferEncoded(broken, new LongCodec()).runWith(Sink.ignore(), kit.system()),
        StreamFault.FAILED,
        "materialization error");
  }

  @Test
  void abortedSourceIsNotMaterialized() {
    AtomicInteger runs = new AtomicInteger();
    Source<Object, NotUsed> counted =
        Source.<Object>single(1L)
            .mapMaterializedValue(
                none -> {
                  runs.incrementAndGet();
                  return none;
                });
    Source<Object, NotUsed> stream = transferEncoded(counted, new LongCodec());
    producerLifecycle.abort(new StreamFailure(StreamFault.UNREAD, "too late"));
    assertFails(stream.runWith(Sink.ignore(), kit.system()), StreamFault.UNREAD, "too late");
    assertThat(runs).hasValue(0);
  }

  @ParameterizedTest
  @EnumSource
  void elementOfWrongTypeFailsStream(Transport transport) {
    @SuppressWarnings({"unchecked", "rawtypes"})
    Source<Long, NotUsed> mistyped = (Source) Source.from(List.of(1L, "two", 3L));
    assertFails(
        transfer(transport, mistyped).runWith(Sink.ignore(), kit.system()),
        StreamFault.NOT_SERIALIZABLE,
        "String");
  }

  @ParameterizedTest
  @EnumSource
  void canBeMaterializedOnlyOnce(Transport transport) throws Exception {
    AtomicInteger runs = new AtomicInteger();
    Source<Object, NotUsed> stream =
        transfer(transport, Source.lazySingle(() -> (long) runs.incrementAndGet()));
    assertThat(collect(stream)).containsExactly(1L);
    assertThatThrownBy(() -> collect(stream))
        .rootCause()
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("materialized only once");
    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource
  void abortFailsRunningStream(Transport transport) {
    CompletionStage<Done> completion =
        transfer(
                transport,
                Source.maybe()
                    .map(Long.class::cast)
                    .mapMaterializedValue(promise -> NotUsed.getInstance()))
            .runWith(Sink.ignore(), kit.system());
    await().untilAsserted(() -> assertThat(producerStats.started).hasValue(1));
    producerLifecycle.abort(new StreamFailure(StreamFault.DRAINING, "leaving"));
    assertFails(completion, StreamFault.DRAINING, "leaving");
    assertThat(producerStats.outcomes).hasValue("DRAINING");
  }

  @ParameterizedTest
  @EnumSource
  void lateReaderReceivesAbortReason(Transport transport) {
    Source<Object, NotUsed> stream = transfer(transport, Source.single(1L));
    producerLifecycle.abort(new StreamFailure(StreamFault.UNREAD, "too late"));
    assertThat(producerStats.outcomes).hasValue("UNREAD");
    assertFails(stream.runWith(Sink.ignore(), kit.system()), StreamFault.UNREAD, "too late");
  }

  @ParameterizedTest
  @EnumSource
  void stalledReaderBoundsPrefetch(Transport transport) {
    AtomicInteger emitted = new AtomicInteger();
    Source<Long, NotUsed> counted = Source.repeat(1L).map(one -> one + emitted.getAndIncrement());
    var reader =
        transfer(transport, counted)
            .toMat(Sink.queue(1), Keep.right())
            .withAttributes(org.apache.pekko.stream.Attributes.inputBuffer(1, 1))
            .run(kit.system());
    assertThat(reader.pull()).succeedsWithin(20, TimeUnit.SECONDS);
    await()
        .during(300, TimeUnit.MILLISECONDS)
        .until(() -> emitted.get() <= ElementReader.MAX_PREFETCH + 16);
    for (int i = 0; i < 200; i++) {
      assertThat(reader.pull()).succeedsWithin(20, TimeUnit.SECONDS);
    }
    assertThat(emitted.get()).isBetween(201, 201 + ElementReader.MAX_PREFETCH + 16);
    reader.cancel();
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("CANCELLED"));
  }

  @ParameterizedTest
  @EnumSource
  void initialPrefetchIsSmall(Transport transport) {
    AtomicInteger emitted = new AtomicInteger();
    Source<Long, NotUsed> counted = Source.repeat(1L).map(one -> one + emitted.getAndIncrement());
    var reader =
        transfer(transport, counted)
            .toMat(Sink.queue(1), Keep.right())
            .withAttributes(org.apache.pekko.stream.Attributes.inputBuffer(1, 1))
            .run(kit.system());
    assertThat(reader.pull()).succeedsWithin(20, TimeUnit.SECONDS);
    await().during(200, TimeUnit.MILLISECONDS).until(() -> emitted.get() <= 8);
    reader.cancel();
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("CANCELLED"));
  }

  @Test
  void largeElementsLimitPrefetch() {
    AtomicInteger emitted = new AtomicInteger();
    Source<byte[], NotUsed> large =
        Source.repeat(new byte[200_000])
            .map(
                bytes -> {
                  emitted.getAndIncrement();
                  return bytes;
                });
    var reader =
        transferEncoded(large.map(Object.class::cast), new BytesCodec())
            .toMat(Sink.queue(1), Keep.right())
            .withAttributes(org.apache.pekko.stream.Attributes.inputBuffer(1, 1))
            .run(kit.system());
    for (int i = 0; i < 200; i++) {
      assertThat(reader.pull()).succeedsWithin(20, TimeUnit.SECONDS);
    }
    // A few extra elements are prefetched, because the first elements are requested before their
    // size is known.
    assertThat(emitted.get()).isBetween(200, 200 + 8);
    reader.cancel();
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("CANCELLED"));
  }

  @Test
  void oversizedElementFailsStream() {
    Source<Object, NotUsed> stream =
        transferEncoded(Source.single(new byte[2_000_000]), new BytesCodec());
    assertFails(stream.runWith(Sink.ignore(), kit.system()), StreamFault.TOO_LARGE, "too large");
  }

  @Test
  void undecodableElementFailsStreamAndCancelsProducer() {
    Source<Object, NotUsed> stream = transferEncoded(Source.repeat(new byte[0]), new BytesCodec());
    assertFails(
        stream.runWith(Sink.ignore(), kit.system()), StreamFault.NOT_READABLE, "empty element");
    await().untilAsserted(() -> assertThat(producerStats.outcomes).hasValue("CANCELLED"));
  }

  @Test
  void sourceFactoryFailureFailsReader() {
    Source<Object, NotUsed> broken =
        Source.fromMaterializer(
                (materializer, attributes) -> {
                  throw new IllegalStateException("no such table");
                })
            .mapMaterializedValue(unused -> NotUsed.getInstance())
            .map(Object.class::cast);
    assertFails(
        transferEncoded(broken, new BytesCodec()).runWith(Sink.ignore(), kit.system()),
        StreamFault.FAILED,
        "no such table");
  }

  @Test
  void discardCancelsPreMaterializedSource() {
    CompletableFuture<Object> prefetched = new CompletableFuture<>();
    var pair =
        Source.<Object>queue(8, OverflowStrategy.backpressure())
            .map(element -> (Object) prefetched.complete(element))
            .preMaterialize(kit.system());
    SourceQueueWithComplete<Object> queue = pair.first();
    // Pekko loses a cancellation that arrives before its publisher has subscribed to the source.
    var unused = queue.offer("first");
    assertThat(prefetched).succeedsWithin(20, TimeUnit.SECONDS);

    runner.discard(pair.second());
    assertThat(queue.watchCompletion()).succeedsWithin(20, TimeUnit.SECONDS);
  }

  // The element type of a contract's stream is erased at runtime.
  @SuppressWarnings({"unchecked", "rawtypes"})
  private Source<Object, NotUsed> transfer(Transport transport, Source<Long, NotUsed> source) {
    Source<Object, NotUsed> produced = (Source) source;
    return switch (transport) {
      case LINK -> transferEncoded(produced, new LongCodec());
      case OBJECT ->
          MeshSources.localConsumer(
              new LocalProducer(produced, producerLifecycle, Long.class)::open,
              consumerLifecycle,
              runner,
              failure -> failure);
    };
  }

  private Source<Object, NotUsed> transferEncoded(
      Source<Object, NotUsed> source, ElementCodec codec) {
    ElementPublisher publisher =
        new ElementPublisher(
            source,
            producerLifecycle,
            runner,
            new ElementPublisher.Encoding(codec, PooledByteBufAllocator.DEFAULT, 1 << 20));
    return MeshSources.remote(publisher, codec, consumerLifecycle, failure -> failure);
  }

  private static List<Object> collect(Source<Object, NotUsed> stream) throws Exception {
    return stream.runWith(Sink.seq(), kit.system()).toCompletableFuture().get(20, TimeUnit.SECONDS);
  }

  private static void assertFails(CompletionStage<?> completion, StreamFault fault, String detail) {
    assertThatThrownBy(
            () -> completion.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join())
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            StreamFailure.class,
            failure -> {
              assertThat(failure.fault()).isEqualTo(fault);
              assertThat(failure.detail()).contains(detail);
            });
  }

  private static final class RecordingObserver implements StreamObserver {
    final AtomicInteger started = new AtomicInteger();
    final AtomicInteger elements = new AtomicInteger();
    final AtomicReference<String> outcomes = new AtomicReference<>("");

    @Override
    public void onStarted() {
      started.incrementAndGet();
    }

    @Override
    public void onElement() {
      elements.incrementAndGet();
    }

    @Override
    public void onTerminated(@Nullable StreamFault fault) {
      outcomes.accumulateAndGet(fault == null ? "OK" : fault.name(), String::concat);
    }
  }

  private static final class LongCodec implements ElementCodec {
    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      // Cast before allocating, so that an element of the wrong type does not leak a buffer.
      long value = (Long) element;
      return allocator.buffer(8).writeLong(value);
    }

    @Override
    public Object decode(ByteBuf bytes) {
      return bytes.readLong();
    }
  }

  private static final class BytesCodec implements ElementCodec {
    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      byte[] bytes = (byte[]) element;
      if (bytes.length > maxBytes) {
        throw new CodecException(CodecException.Problem.TOO_LARGE, "too large");
      }
      return allocator.buffer().writeBytes(bytes);
    }

    @Override
    public Object decode(ByteBuf bytes) {
      if (!bytes.isReadable()) {
        throw new CodecException(CodecException.Problem.NOT_READABLE, "empty element");
      }
      return bytes.readableBytes();
    }
  }
}
