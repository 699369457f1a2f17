package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeferredWritesTest {

  private final NettyNode client = new NettyNode("client", 1);
  private final NettyNode server = new NettyNode("server", 2);
  private final DeferredWrites writes = new DeferredWrites(() -> true);

  @AfterEach
  void close() {
    writes.end();
    client.close();
    server.close();
  }

  /** Sends a call and waits until the server has received it. The server does not reply. */
  private TestCall sendPendingCall() {
    int before = server.handler.calls().size();
    server.handler.setBehavior(TestInboundHandler::hold);
    TestCall call = TestCall.echo("anything");
    client.transport().to(server.peer()).send(call);
    await().until(() -> server.handler.calls().size() > before);
    return call;
  }

  private void reply(int call, String text) {
    TestInboundHandler.reply(server.handler.calls().get(call), text);
  }

  @Test
  void deferredRepliesArriveWhenAnotherThreadFlushes() {
    TestCall first = sendPendingCall();
    TestCall second = sendPendingCall();
    writes.begin();
    reply(0, "one");
    reply(1, "two");

    CompletableFuture.runAsync(writes::flush, task -> new Thread(task).start()).join();

    awaitOutcome(first, "reply one");
    awaitOutcome(second, "reply two");
  }

  @Test
  void deferredReplyDoesNotDelayReplyFromAnotherThread() {
    sendPendingCall();
    TestCall other = sendPendingCall();
    writes.begin();
    reply(0, "deferred");

    CompletableFuture.runAsync(() -> reply(1, "immediate"), task -> new Thread(task).start())
        .join();

    awaitOutcome(other, "reply immediate");
  }

  @Test
  void writeDeferredTwiceRunsOnce() {
    AtomicInteger runs = new AtomicInteger();
    Runnable write = runs::incrementAndGet;
    writes.begin();

    assertThat(List.of(DeferredWrites.defer(write), DeferredWrites.defer(write)))
        .containsOnly(true);
    assertThat(runs).hasValue(0);
    writes.end();

    assertThat(runs).hasValue(1);
    assertThat(DeferredWrites.defer(write)).isFalse();
  }

  @Test
  void writeIsNotDeferredIfFinalFlushMayHaveRun() {
    Queue<Boolean> moreRepliesExpected = new ArrayDeque<>(List.of(true, false));
    new DeferredWrites(moreRepliesExpected::remove).begin();

    assertThat(DeferredWrites.defer(() -> {})).isFalse();
  }
}
