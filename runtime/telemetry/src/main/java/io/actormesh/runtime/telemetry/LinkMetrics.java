package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.link.LinkObserver;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.LinkStateListener;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.throttle.share.LimitHolder;
import org.jspecify.annotations.Nullable;

/** A listener that records the traffic and state changes of links in {@link CallMetrics}. */
public final class LinkMetrics implements LinkObserver, LinkStateListener {

  private final CallMetrics metrics;
  private final LinkTraffic traffic;

  /** Creates a listener that updates the given metrics. */
  public LinkMetrics(CallMetrics metrics) {
    this.metrics = metrics;
    this.traffic = metrics.traffic();
  }

  @Override
  public void onState(LinkPeer peer, LinkState previous, LinkState current, String reason) {
    LinkStats link = metrics.link(peer.name());
    link.state(current);
    if (current == LinkState.CLOSED) {
      link.markClosed();
    }
  }

  @Override
  public void onRead(long bytes, int frames) {
    traffic.received(bytes, frames);
  }

  @Override
  public void onWritten(long bytes, int frames) {
    traffic.sent(bytes, frames);
  }

  @Override
  public void onConnected(LinkPeer peer) {
    metrics.link(peer.name()).connected();
  }

  @Override
  public void onDisconnected(LinkPeer peer, String reason) {
    metrics.link(peer.name()).disconnected();
  }

  @Override
  public void onCallerConnected(String nodeAddress) {
    traffic.callerConnected();
  }

  @Override
  public void onCallerDisconnected(String nodeAddress, String reason) {
    traffic.callerDisconnected();
  }

  @Override
  public void onStreamOpened(boolean sent) {
    traffic.streams(sent).opened();
  }

  @Override
  public void onStreamElements(boolean sent, int elements, long bytes) {
    traffic.streams(sent).transferred(elements, bytes);
  }

  @Override
  public void onStreamEnded(boolean sent, @Nullable StreamFault fault) {
    traffic.streams(sent).ended(fault);
  }

  @Override
  public void onDropped(Drop drop) {
    traffic.dropped(drop.name());
  }

  @Override
  public void onLimitHeld(LimitHolder holder) {
    metrics.limitHolders().record(holder);
  }
}
