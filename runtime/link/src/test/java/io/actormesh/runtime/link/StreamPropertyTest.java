package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;

/**
 * Tests the invariants of a TCP stream under random interleavings of reader signals, producer
 * signals and connection failures.
 */
class StreamPropertyTest {

  private static final int WINDOW = 16;
  private static final StreamLimits LIMITS =
      new StreamLimits(WINDOW, 64 * 1024, Duration.ofSeconds(20), 1024);

  private static final NettyNode SERVER = node("server", 11);
  private static final NettyNode CLIENT = node("client", 12);
  private static final TcpProxy PROXY = new TcpProxy(SERVER.transport().boundPort());

  /** An action that a test script performs. */
  enum Action {
    SUBSCRIBE,
    REQUEST,
    PRODUCE,
    COMPLETE,
    FAIL,
    CANCEL,
    BREAK,
    /** Waits until the event loops of both nodes have run their pending tasks. */
    AWAIT_PENDING_TASKS
  }

  /** An action and the number of elements to which it applies. */
  record Step(Action action, int amount) {}

  @AfterContainer
  static void stop() {
    CLIENT.close();
    PROXY.close();
    SERVER.close();
  }

  private static NettyNode node(String name, long incarnation) {
    return new NettyNode(
        name, incarnation, settings -> settings.withStreams(LIMITS), MembershipGate.allowAll());
  }

  @Provide
  Arbitrary<List<Step>> scripts() {
    Arbitrary<Action> actions =
        Arbitraries.frequency(
            Tuple.of(4, Action.SUBSCRIBE),
            Tuple.of(12, Action.REQUEST),
            Tuple.of(12, Action.PRODUCE),
            Tuple.of(8, Action.AWAIT_PENDING_TASKS),
            Tuple.of(2, Action.COMPLETE),
            Tuple.of(1, Action.FAIL),
            Tuple.of(1, Action.CANCEL),
            Tuple.of(1, Action.BREAK));
    return actions
        .flatMap(action -> Arbitraries.integers().between(1, 40).map(n -> new Step(action, n)))
        .list()
        .ofMaxSize(25);
  }

  @Property(tries = 100, seed = "1")
  void streamPreservesOrderRespectsWindowAndTerminatesOnce(
      @ForAll boolean argument, @ForAll("scripts") List<Step> script) {
    awaitConnection();
    StrictReader reader = new StrictReader();
    ScriptedProducer producer = new ScriptedProducer(() -> (long) reader.received() + WINDOW);
    List<InboundCall> inboundCalls = new CopyOnWriteArrayList<>();
    Flow.Publisher<ByteBuf> stream =
        argument ? openArgumentStream(producer, inboundCalls) : openReplyStream(producer);

    boolean broken = false;
    for (Step step : script) {
      execute(step, stream, reader, producer);
      broken |= step.action() == Action.BREAK;
    }
    reader.subscribeTo(stream);
    if (!reader.cancelled()) {
      reader.request(100_000);
    }
    producer.finish(false);

    assertExpectedOutcome(reader, producer, broken);
    inboundCalls.forEach(call -> TestInboundHandler.reply(call, "done"));
    await().until(() -> CLIENT.openStreams.get() == 0 && SERVER.openStreams.get() == 0);
    await().until(producer::isInactive);
    await().until(producer::allElementsReleased);
    CLIENT.awaitPendingTasks();
    SERVER.awaitPendingTasks();
    assertThat(reader.violations()).isEmpty();
    assertThat(producer.violations()).isEmpty();
    assertThat(reader.outcomes()).hasSizeBetween(reader.cancelled() ? 0 : 1, 1);
  }

  private static void assertExpectedOutcome(
      StrictReader reader, ScriptedProducer producer, boolean broken) {
    if (!reader.cancelled()) {
      await().until(() -> !reader.outcomes().isEmpty());
      String outcome = reader.outcomes().get(0);
      assertThat(outcome)
          .isIn(producer.expectedOutcome(), broken ? "LOST" : producer.expectedOutcome());
      if (!outcome.equals("LOST")) {
        assertThat(reader.received()).isEqualTo(producer.available());
      }
    }
  }

  private static void execute(
      Step step, Flow.Publisher<ByteBuf> stream, StrictReader reader, ScriptedProducer producer) {
    switch (step.action()) {
      case SUBSCRIBE -> reader.subscribeTo(stream);
      case REQUEST -> reader.request(step.amount());
      case PRODUCE -> producer.offer(step.amount());
      case COMPLETE -> producer.finish(false);
      case FAIL -> producer.finish(true);
      case CANCEL -> reader.cancel();
      case BREAK -> PROXY.breakConnections();
      case AWAIT_PENDING_TASKS -> {
        CLIENT.awaitPendingTasks();
        SERVER.awaitPendingTasks();
      }
    }
  }

  /** Waits until a call succeeds, because the previous script may have broken the connection. */
  private static void awaitConnection() {
    SERVER.handler.setBehavior(TestInboundHandler::echo);
    await()
        .until(
            () -> {
              TestCall call = TestCall.echo("probe");
              link().send(call);
              await().until(() -> !call.outcomes().isEmpty());
              return call.outcomes().equals(List.of("reply probe"));
            });
  }

  private static Link link() {
    return CLIENT.transport().to(SERVER.peerAt(PROXY.port()));
  }

  private static Flow.Publisher<ByteBuf> openReplyStream(Flow.Publisher<ByteBuf> producer) {
    SERVER.handler.setBehavior(call -> LinkStreamContract.replyStream(call, producer));
    TestCall call = TestCall.echo("give");
    link().send(call);
    awaitOutcome(call, "stream");
    return Objects.requireNonNull(call.stream());
  }

  private static Flow.Publisher<ByteBuf> openArgumentStream(
      Flow.Publisher<ByteBuf> producer, List<InboundCall> calls) {
    SERVER.handler.setBehavior(
        call -> {
          TestInboundHandler.hold(call);
          calls.add(call);
        });
    link().send(TestCall.echo("take").with(producer));
    await().until(() -> !calls.isEmpty());
    return calls.get(0).argument();
  }
}
