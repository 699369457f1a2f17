package io.actormesh.runtime.link;

import java.util.ArrayList;
import java.util.List;

/** A link over TCP, with one or several connections. */
final class NettyLink implements Link {

  private final LinkPeer peer;
  private final LinkStateListener listener;
  private final List<LinkLane> lanes;
  private volatile LinkState state = LinkState.CONNECTING;
  private volatile boolean peerUnreachable;

  NettyLink(LinkPeer peer, LinkContext context) {
    this.peer = peer;
    this.listener = context.environment().stateListener();
    List<LinkLane> newLanes = new ArrayList<>();
    for (int i = 0; i < context.settings().connectionsPerPeer(); i++) {
      newLanes.add(
          new LinkLane(this, context, context.resourcesFor(context.environment().loops().next())));
    }
    this.lanes = List.copyOf(newLanes);
  }

  void dial() {
    lanes.forEach(LinkLane::dial);
  }

  void renew() {
    lanes.forEach(LinkLane::renew);
  }

  List<String> warnings() {
    return lanes.stream().flatMap(lane -> lane.warning().stream()).distinct().toList();
  }

  void close(String reason) {
    lanes.forEach(lane -> lane.close(reason));
  }

  LinkPeer peer() {
    return peer;
  }

  @Override
  public void send(OutboundCall call) {
    laneFor(call).send(call);
  }

  @Override
  public void recall(OutboundCall call) {
    laneFor(call).recall(call);
  }

  @Override
  public void setPeerUnreachable(boolean unreachable) {
    peerUnreachable = unreachable;
  }

  boolean isPeerUnreachable() {
    return peerUnreachable;
  }

  @Override
  public LinkState state() {
    return state;
  }

  /**
   * Sets the link's state to the least healthy state of its lanes (one per connection). Called on a
   * lane's event loop when the state of that lane changes.
   */
  synchronized void onLaneStateChanged(String reason) {
    LinkState worst = LinkState.UP;
    for (LinkLane lane : lanes) {
      if (severity(lane.state()) > severity(worst)) {
        worst = lane.state();
      }
    }
    LinkState previous = state;
    if (previous != worst) {
      state = worst;
      listener.onState(peer, previous, worst, reason);
    }
  }

  private LinkLane laneFor(OutboundCall call) {
    return lanes.size() == 1
        ? lanes.get(0)
        : lanes.get(Math.floorMod(call.caller().hashCode(), lanes.size()));
  }

  private static int severity(LinkState state) {
    return switch (state) {
      case UP -> 0;
      case CONNECTING -> 1;
      case DRAINING -> 2;
      case SILENT -> 3;
      case DOWN -> 4;
      case CLOSED -> 5;
    };
  }
}
