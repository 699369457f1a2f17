package io.actormesh.runtime.host.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.FakeCall;
import io.actormesh.runtime.host.HostFixture;
import io.actormesh.runtime.host.Probe.Command;
import io.actormesh.runtime.host.Probe.Say;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.policy.ExecutionModel;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostDispatchersTest {

  private static final ServiceContract<Command> OTHER = ServiceContract.of("other", Command.class);

  private final LinkLoops loops = LinkLoops.start("test", 2);
  private final HostFixture mesh = new HostFixture(HostFixture.CONFIG, List.copyOf(loops.all()));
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
  void eventLoopModelRunsCallOnReceivingLoop() {
    serveOn(ExecutionModel.EVENT_LOOP);
    // If the actor is still running on another event loop when the call arrives, it processes the
    // call there, so the test retries.
    await().until(() -> callFromLoop(loops.all().get(0)).equals("test-link-1"));
    await().until(() -> callFromLoop(loops.all().get(1)).equals("test-link-2"));
    assertThat(mesh.host.status().get(0).execution()).isEqualTo(ExecutionModel.EVENT_LOOP);
  }

  private Object callFromLoop(EventLoop loop) {
    FakeCall call = mesh.say("x");
    loop.execute(() -> mesh.call(call));
    return call.awaitReply();
  }

  @Test
  void callFromOtherThreadRunsOnAnyLoop() {
    serveOn(ExecutionModel.EVENT_LOOP);
    assertThat(mesh.call(mesh.say("x")).awaitReply().toString()).startsWith("test-link-");
  }

  @Test
  void idleDispatcherDoesNotShutDownLoops() {
    serveOn(ExecutionModel.EVENT_LOOP);
    mesh.host.withdraw("probe", Duration.ofSeconds(10)).toCompletableFuture().join();
    // Wait longer than the shutdown timeout of an idle dispatcher, which is 1 s.
    await().pollDelay(Duration.ofMillis(1500)).until(() -> true);
    serveOn(ExecutionModel.EVENT_LOOP);
    assertThat(mesh.call(mesh.say("x")).awaitReply().toString()).startsWith("test-link-");
  }

  @Test
  void serviceThatBlocksLoopIsMovedToPool() {
    serveOn(ExecutionModel.EVENT_LOOP);
    mesh.policy("other")
        .publish(new HostFixture.Policy().on(ExecutionModel.EVENT_LOOP).of("other"));
    mesh.serve(OTHER, this::replyWithThreadName);
    FakeCall blocking = mesh.call(mesh.say("block"));
    await().until(() -> status("probe").movedToPool());
    assertThat(status("probe").execution()).isEqualTo(ExecutionModel.DISPATCHER);
    assertThat(status("other").movedToPool()).isFalse();
    gate.countDown();
    assertThat(blocking.awaitReply().toString()).startsWith("test-link-");
    await()
        .until(
            () ->
                mesh.call(mesh.say("x"))
                    .awaitReply()
                    .toString()
                    .contains("actormesh.dispatchers.service"));
  }

  private HostedServiceStatus status(String service) {
    return mesh.host.status().stream()
        .filter(each -> each.service().equals(service))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void actorsStopCleanlyAfterLoopsShutDown() {
    serveOn(ExecutionModel.EVENT_LOOP);
    loops.shutdown(Duration.ZERO).toCompletableFuture().join();
    mesh.host.drain(Duration.ofSeconds(10)).toCompletableFuture().join();
    assertThat(mesh.host.status()).isEmpty();
  }

  @Test
  void rejectsEventLoopModelWithoutLoops() {
    try (HostFixture loopless = new HostFixture()) {
      loopless.with(new HostFixture.Policy().on(ExecutionModel.EVENT_LOOP));
      assertThatThrownBy(() -> loopless.serve(this::replyWithThreadName))
          .hasRootCauseInstanceOf(IllegalStateException.class)
          .hasMessageContaining("no event loops");
      loopless.with(new HostFixture.Policy()).serve(this::replyWithThreadName);
    }
  }
}
