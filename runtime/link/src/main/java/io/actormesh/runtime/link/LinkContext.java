package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.memory.BufferBudget;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.tls.PeerIdentity;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.IdentityHashMap;

/** The collaborators and settings that all connections of a transport share. */
public final class LinkContext {

  private final LinkSettings settings;
  private final LinkEnvironment environment;
  private final IdentityHashMap<EventLoop, LoopResources> resourcesByLoop = new IdentityHashMap<>();

  private final BufferBudget buffers;

  LinkContext(LinkSettings settings, LinkEnvironment environment) {
    this.buffers =
        new BufferBudget(
            "link-buffers", ResourceLimits.ofJvm().linkBuffers(), environment.ticker());
    this.settings = settings;
    this.environment = environment;
    for (EventLoop loop : environment.loops().all()) {
      resourcesByLoop.put(loop, new LoopResources(loop, environment.ticker()));
    }
  }

  public LinkSettings settings() {
    return settings;
  }

  /** Returns the identity of the channel's peer. The handshake must have completed. */
  PeerIdentity identity(Channel channel) {
    LinkTls tls = settings.tls();
    return tls == null ? PeerIdentity.UNPROVEN : tls.peerIdentity(channel);
  }

  public LinkLimits limits() {
    return settings.limits();
  }

  /**
   * Returns the memory budget that all connections share for unsent replies, reassembly and
   * streams.
   */
  public BufferBudget buffers() {
    return buffers;
  }

  /**
   * Returns the maximum size of one connection's unsent replies: the configured limit, capped at
   * half of the shared memory budget.
   */
  long unsentReplyBytes() {
    return Math.min(limits().unsentReplyBytes(), buffers.limit() / 2);
  }

  /** Creates the rejection for a payload that does not fit in the shared memory budget. */
  Refusal budgetExhausted(RefusalReason reason, int payloadBytes) {
    return Refusal.of(
            reason,
            "A payload of "
                + payloadBytes
                + " bytes does not fit into the node's memory budget "
                + buffers.name()
                + "; increase -XX:MaxDirectMemorySize")
        .withLimit("memory." + buffers.name(), buffers.limit());
  }

  LinkTimes times() {
    return settings.times();
  }

  LinkEnvironment environment() {
    return environment;
  }

  public LinkObserver observer() {
    return environment.observer();
  }

  public Ticker ticker() {
    return environment.ticker();
  }

  /**
   * Returns a pooled allocator, which is efficient because the same few threads allocate and
   * release the buffers.
   */
  public ByteBufAllocator allocator() {
    return PooledByteBufAllocator.DEFAULT;
  }

  LoopResources resourcesFor(EventLoop loop) {
    LoopResources resources = resourcesByLoop.get(loop);
    if (resources == null) {
      throw new IllegalStateException("The event loop does not belong to this transport: " + loop);
    }
    return resources;
  }
}
