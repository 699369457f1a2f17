package io.actormesh.runtime.host.dispatch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.FakeCall;
import io.actormesh.runtime.host.HostFixture;
import io.actormesh.runtime.host.Probe.Command;
import io.actormesh.runtime.host.Probe.Say;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.policy.ExecutionModel;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostDispatchersTest {

  private static final ServiceContract<Command> OTHER = ServiceContract.of("other", Command.class);

  private final LinkLoops loops = LinkLoops.start("test", 2);
  private final HostFixture mesh = new HostFixture(HostFixture.CONFIG);
  private final CountDownLatch blocked = new CountDownLatch(1);
  private final CountDownLatch gate = new CountDownLatch(1);

  @AfterEach
  void close() {
    gate.countDown();
    mesh.close();
    loops.shutdown(Duration.ZERO).toCompletableFuture().join();
  }

  /**
   * Returns a behavior that replies with the name of its thread. For the text "block", it first
   * blocks until the gate opens.
   */
  private Behavior<Command> replyWithThreadName() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Say.class,
            say -> {
              if (say.text().equals("block")) {
                blocked.countDown();
                gate.await();
              }
              say.replyTo().tell(Thread.currentThread().getName());
              return Behaviors.same();
            })
        .build();
  }

  private void serveOn(ExecutionModel model) {
    mesh.with(new HostFixture.Policy().on(model)).serve(this::replyWithThreadName);
  }

  @Test
  void dispatcherModelRunsOnThreadPool() {
    serveOn(ExecutionModel.DISPATCHER);
    assertThat(mesh.call(mesh.say("x")).awaitReply().toString())
        .contains("actormesh.dispatchers.service");
    assertThat(mesh.host.status().get(0).execution()).isEqualTo(ExecutionModel.DISPATCHER);
  }

  @Test
  void shortHandlerRunsOnReceivingLoop() {
    mesh.serve(this::replyWithThreadName);
    awaitInline(0);
    awaitInline(1);
  }

  private Object callFromLoop(EventLoop loop) {
    FakeCall call = mesh.say("x");
    loop.execute(() -> mesh.call(call));
    // This thread polls, because a wake-up could preempt the handler and count as its run time.
    while (!call.end.isDone() && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(500_000);
    }
    return call.awaitReply();
  }

  @Test
  void eventLoopContinuesWhileAHandlerBlocksItsThread() {
    mesh.serve(this::replyWithThreadName);
    mesh.serve(OTHER, this::replyWithThreadName);
    EventLoop loop = loops.all().get(0);
    awaitInline(0);

    FakeCall blocking = mesh.say("block");
    loop.execute(() -> mesh.call(blocking));
    await().until(() -> blocked.getCount() == 0);
    FakeCall other =
        FakeCall.remote(HostFixture.key(OTHER, "say"), Unpooled.copiedBuffer("x", UTF_8));
    loop.execute(() -> mesh.call(other));

    assertThat(other.awaitReply()).isNotNull();
    gate.countDown();
    assertThat(blocking.awaitReply()).isNotNull();
  }

  /** Calls until the service has qualified for a loop's thread by its short run times. */
  private void awaitInline(int loop) {
    assumeTrue(Epoll.isAvailable());
    await()
        .atMost(Duration.ofSeconds(25))
        .pollInterval(Duration.ofMillis(1))
        .until(
            () ->
                Stream.generate(() -> callFromLoop(loops.all().get(loop)))
                    .limit(100)
                    .anyMatch(("test-link-" + (loop + 1))::equals));
  }

  @Test
  void actorsStopCleanlyAfterLoopsShutDown() {
    mesh.serve(this::replyWithThreadName);
    loops.shutdown(Duration.ZERO).toCompletableFuture().join();
    mesh.host.drain(Duration.ofSeconds(10)).toCompletableFuture().join();
    assertThat(mesh.host.status()).isEmpty();
  }
}
