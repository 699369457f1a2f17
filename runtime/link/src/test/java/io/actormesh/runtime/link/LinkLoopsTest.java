package io.actormesh.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LinkLoopsTest {

  private final LinkLoops loops = LinkLoops.start("node", 2);
  private final LinkLoops others = LinkLoops.start("other", 1);

  @AfterEach
  void close() {
    assertThat(loops.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
    assertThat(others.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void onlyOwnThreadsHaveACurrentLoop() throws Exception {
    EventLoop loop = loops.next();
    assertThat(loop.submit(loops::current).get(10, TimeUnit.SECONDS)).isSameAs(loop);
    assertThat(loop.submit(others::current).get(10, TimeUnit.SECONDS)).isNull();
    assertThat(loops.current()).isNull();
  }

  /**
   * Shuts down from within a task, because a busy Netty event loop takes a different shutdown path
   * than an idle one.
   */
  @Test
  void shutdownFromRunningTaskClosesSockets() throws Exception {
    Channel socket = listen();
    loops.add(socket);
    assertThat(socket.eventLoop().submit(() -> loops.shutdown(Duration.ZERO)).await(10_000))
        .isTrue();
    assertThat(loops.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
    assertThat(socket.isOpen()).isFalse();
  }

  private Channel listen() throws InterruptedException {
    return new ServerBootstrap()
        .group(loops.next().parent())
        .channel(loops.serverChannel())
        .childHandler(new ChannelInboundHandlerAdapter())
        .bind(InetAddress.getLoopbackAddress(), 0)
        .sync()
        .channel();
  }

  @Test
  void threadsAreNamedDaemonThreads() throws Exception {
    Thread thread = loops.next().submit(Thread::currentThread).get(10, TimeUnit.SECONDS);
    assertThat(thread.isDaemon()).isTrue();
    assertThat(thread.getName()).startsWith("node-link-");
  }

  @Test
  void loopCountIsConfigurableAndDefaultsToCoreCount() {
    assertThat(loops.all()).hasSize(2);
    LinkLoops perCore = LinkLoops.start("cores", 0);
    assertThat(perCore.all()).hasSize(Runtime.getRuntime().availableProcessors());
    assertThat(perCore.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
    assertThatThrownBy(() -> LinkLoops.start("none", -1)).hasMessage("count: -1 (expected: >= 0)");
  }
}
