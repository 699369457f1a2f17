package io.actormesh.runtime.link;

import io.actormesh.runtime.memory.ResourceLimits;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The event loops of a node, shared by its links and by services that run on an event loop. Uses
 * native epoll if it is available and NIO otherwise. The threads are daemon threads named {@code
 * <name>-link-<n>}. With epoll and Netty 4.2, they are {@link HandoverLoop}s. Thread-safe.
 */
public final class LinkLoops {

  private final EventLoopGroup group;
  private final List<EventLoop> loops;
  private final boolean epoll;

  /**
   * All open channels. They are closed explicitly because a Netty 4.2 event loop that shuts down
   * while running a task leaves its channels open.
   */
  private final ChannelGroup openChannels =
      new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);

  private LinkLoops(EventLoopGroup group, boolean epoll) {
    this.group = group;
    this.epoll = epoll;
    List<EventLoop> all = new ArrayList<>();
    for (EventExecutor executor : group) {
      all.add((EventLoop) executor);
    }
    this.loops = List.copyOf(all);
  }

  /**
   * Starts the event loops of a node.
   *
   * @param name the prefix of the thread names
   * @param count the number of event loops, or 0 for one per usable CPU core
   */
  public static LinkLoops start(String name, int count) {
    if (count < 0) {
      throw new IllegalArgumentException("count: " + count + " (expected: >= 0)");
    }
    LeakDetection.disableUnlessConfigured();
    int threads = count == 0 ? ResourceLimits.usableCores() : count;
    boolean epoll = Epoll.isAvailable();
    String prefix = name + "-link-";
    EventLoopGroup group = epoll && canChangeThreads() ? HandoverLoop.group(threads, prefix) : null;
    LinkLoops loops = new LinkLoops(group == null ? group(threads, prefix, epoll) : group, epoll);
    loops.loops.forEach(loop -> loop.execute(() -> LoopThreads.bind(loop)));
    return loops;
  }

  /** Starts one event loop that runs no inline tasks, for a server that must never be blocked. */
  public static LinkLoops single(String threadPrefix) {
    return new LinkLoops(group(1, threadPrefix, Epoll.isAvailable()), Epoll.isAvailable());
  }

  /** Returns whether Netty has the API for a {@link HandoverLoop}, which version 4.1 lacks. */
  private static boolean canChangeThreads() {
    try {
      var unused =
          Class.forName("io.netty.channel.IoHandlerFactory").getMethod("isChangingThreadSupported");
      return true;
    } catch (ReflectiveOperationException absent) {
      return false;
    }
  }

  /**
   * Creates loops that run no inline tasks. The group classes are deprecated in Netty 4.2, but
   * their replacements do not exist in Netty 4.1, which frameworks such as Spring Boot 3 still use.
   */
  @SuppressWarnings("deprecation")
  private static EventLoopGroup group(int threads, String prefix, boolean epoll) {
    LoopThreads factory = new LoopThreads(prefix);
    return epoll
        ? new EpollEventLoopGroup(threads, factory)
        : new NioEventLoopGroup(threads, factory);
  }

  /** Returns the next event loop in round-robin order. */
  public EventLoop next() {
    return group.next();
  }

  /** Returns an immutable list of all event loops. */
  public List<EventLoop> all() {
    return loops;
  }

  /**
   * Returns the event loop of the current thread, or null if the thread does not belong to this
   * group.
   */
  public @Nullable EventLoop current() {
    EventLoop loop = LoopThreads.current();
    return loop != null && loop.parent() == group ? loop : null;
  }

  /**
   * Registers a channel to be closed on shutdown. Must be called for every channel that uses these
   * event loops. May be called from any thread.
   */
  public void add(Channel socket) {
    var unused = openChannels.add(socket);
  }

  /**
   * Closes all channels and shuts down the event loops within the given timeout. Links should be
   * closed first. May be called from any thread.
   */
  public CompletionStage<Void> shutdown(Duration timeout) {
    var unusedClose = openChannels.close();
    CompletableFuture<Void> terminated = new CompletableFuture<>();
    var unusedShutdown =
        group
            .shutdownGracefully(0, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .addListener(done -> terminated.complete(null));
    return terminated;
  }

  /** Returns the server channel class that is compatible with these event loops. */
  public Class<? extends ServerSocketChannel> serverChannel() {
    return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  /** Returns the client channel class that is compatible with these event loops. */
  public Class<? extends SocketChannel> channel() {
    return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  /** Returns the UDP channel class that is compatible with these event loops. */
  public Class<? extends DatagramChannel> datagramChannel() {
    return epoll ? EpollDatagramChannel.class : NioDatagramChannel.class;
  }
}
