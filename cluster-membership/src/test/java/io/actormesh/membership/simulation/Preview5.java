package io.actormesh.membership.simulation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat;
import io.actormesh.membership.lease.LeaseProtocol;
import io.actormesh.membership.lease.Standing;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A model of Preview 5. It has the same lease, but no probation and no recovery: it exits without a
 * majority, and joins any member.
 */
final class Preview5 extends ProductionProtocol {

  Preview5(Host host) {
    super(host);
    protocol.onReady(() -> {});
  }

  @Override
  public Set<String> roles() {
    return Set.of(LeaseProtocol.ROLE);
  }

  @Override
  public @Nullable LeaseProtocol currentRelease() {
    return null;
  }

  @Override
  public Optional<String> reasonToExit() {
    return Optional.of("it runs Preview 5");
  }

  @Override
  public void send(NodeId member, LeaseHeartbeat heartbeat) {
    super.send(member, withoutStanding(heartbeat));
  }

  @Override
  public void onMessage(NodeId from, Object message) {
    super.onMessage(from, withoutStanding((LeaseHeartbeat) message));
  }

  private static LeaseHeartbeat withoutStanding(LeaseHeartbeat h) {
    return new LeaseHeartbeat(
        h.from(),
        h.to(),
        h.request(),
        h.echo(),
        h.token(),
        h.urgent(),
        h.opinions(),
        h.padded(),
        Standing.ESTABLISHED);
  }
}
