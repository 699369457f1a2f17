package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A test node that consists only of a TCP link transport on the loopback interface. */
final class NettyNode implements AutoCloseable {

  /** The times for tests of a silent peer, which must be detected quickly. */
  static final LinkTimes TEST_TIMES =
      new LinkTimes(
          Duration.ofSeconds(5),
          Duration.ofMillis(100),
          Duration.ofSeconds(1),
          Duration.ofSeconds(2),
          Duration.ofSeconds(2),
          Duration.ofSeconds(10),
          Duration.ofMillis(10),
          Duration.ofMillis(100));

  /** The default times, with which a handler or a busy machine can delay a node's event loop. */
  static final LinkTimes PATIENT_TIMES =
      TEST_TIMES.withSilence(Duration.ofSeconds(20), Duration.ofSeconds(40));

  final TestInboundHandler handler = new TestInboundHandler();
  final List<String> states = new CopyOnWriteArrayList<>();
  final List<String> disconnectReasons = new CopyOnWriteArrayList<>();

  /** The number of open streams on this node's connections. */
  final AtomicInteger openStreams = new AtomicInteger();

  private final Map<LinkObserver.Drop, AtomicInteger> drops =
      new EnumMap<>(LinkObserver.Drop.class);
  private final LinkLoops loops;
  private final NettyLinkTransport transport;
  private final String name;
  private final long incarnation;

  NettyNode(String name, long incarnation) {
    this(name, incarnation, settings -> settings, MembershipGate.allowAll());
  }

  NettyNode(
      String name, long incarnation, UnaryOperator<LinkSettings> customizer, MembershipGate gate) {
    this.name = name;
    this.incarnation = incarnation;
    for (LinkObserver.Drop drop : LinkObserver.Drop.values()) {
      drops.put(drop, new AtomicInteger());
    }
    loops = LinkLoops.start(name, 2);
    LinkSettings settings =
        customizer.apply(LinkSettings.of("test", this::self, "127.0.0.1").withTimes(PATIENT_TIMES));
    transport = NettyLinkTransport.start(settings, environment(), gate, handler);
  }

  private LinkEnvironment environment() {
    LinkStateListener listener = (peer, before, now, reason) -> states.add(now + ": " + reason);
    return new LinkEnvironment(
        loops, Ticker.system(), new SplittableRandom(7), listener, observer());
  }

  private LinkObserver observer() {
    return new LinkObserver() {
      @Override
      public void onDropped(Drop drop) {
        var unused = dropCount(drop).incrementAndGet();
      }

      @Override
      public void onStreamOpened(boolean sent) {
        openStreams.incrementAndGet();
      }

      @Override
      public void onStreamEnded(boolean sent, @Nullable StreamFault fault) {
        openStreams.decrementAndGet();
      }

      @Override
      public void onCallerDisconnected(String nodeAddress, String reason) {
        disconnectReasons.add(reason);
      }
    };
  }

  AtomicInteger dropCount(LinkObserver.Drop drop) {
    return java.util.Objects.requireNonNull(drops.get(drop));
  }

  NettyLinkTransport transport() {
    return transport;
  }

  private LinkPeer self() {
    return new LinkPeer(name, name + ":1", incarnation, "127.0.0.1", 0);
  }

  LinkPeer peer() {
    return peerAt(transport.boundPort());
  }

  /** Returns this node as a peer with a different port, such as the port of a proxy. */
  LinkPeer peerAt(int port) {
    return new LinkPeer(name, name + ":1", incarnation, "127.0.0.1", port);
  }

  /** Waits until the event loops have run all previously submitted tasks. */
  void awaitPendingTasks() {
    loops.all().forEach(loop -> loop.submit(() -> {}).syncUninterruptibly());
  }

  /** Shuts down the event loops without closing the transport first. */
  void shutdownLoops() throws Exception {
    loops.shutdown(Duration.ZERO).toCompletableFuture().get(10, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    try {
      transport.close(Duration.ZERO).toCompletableFuture().get(10, TimeUnit.SECONDS);
      shutdownLoops();
    } catch (Exception cause) {
      throw new AssertionError("Failed to close node " + name, cause);
    }
  }
}
