package io.actormesh.membership.simulation;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseEnvironment;
import io.actormesh.membership.lease.LeaseHeartbeat;
import io.actormesh.membership.lease.LeaseProtocol;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.LeasedWork;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Runs the production classes of the lease protocol in a simulated process. */
class ProductionProtocol implements Protocol, LeaseEnvironment, LeasedWork {

  /** The terms of the standard cluster profile. */
  static final LeaseTerms TERMS = new LeaseTerms(5_000, 7_000, 10_000, true);

  static final Majority KEEP_MAJORITY =
      Majority.of(ConfigFactory.parseString("active-strategy = keep-majority"));

  final Host host;
  final LeaseProtocol protocol;

  ProductionProtocol(Host host) {
    this(host, KEEP_MAJORITY);
  }

  ProductionProtocol(Host host, Majority majority) {
    this.host = host;
    this.protocol = new LeaseProtocol(host.self(), majority, TERMS, host.timers(), this);
    protocol.add(this);
  }

  @Override
  public void onView(MembershipView view) {
    protocol.onView(view);
  }

  @Override
  public void onMessage(NodeId from, Object message) {
    protocol.onHeartbeat((LeaseHeartbeat) message);
  }

  @Override
  public boolean mayStartCall() {
    return protocol.isHeld();
  }

  @Override
  public void beforeStart(Runnable start) {
    protocol.whenFormerMembersStopped(start);
  }

  @Override
  public long failureDetectorExtensionMillis(String address) {
    return protocol.extensionMillis(address);
  }

  @Override
  public long resolverStableAfterMillis() {
    return reasonToExit().isPresent() ? TERMS.backstopAfter() : Duration.ofDays(1).toMillis();
  }

  @Override
  public Set<String> roles() {
    return Set.of();
  }

  @Override
  public void send(NodeId member, LeaseHeartbeat heartbeat) {
    host.send(member, heartbeat, heartbeat.padded());
  }

  @Override
  public void probePort(NodeId member, Consumer<Boolean> refused) {
    host.probePort(member, refused);
  }

  @Override
  public boolean isStarting(NodeId member) {
    return host.isStarting(member);
  }

  @Override
  public void down(NodeId member) {
    host.down(member);
  }

  @Override
  public void markUnreachable(NodeId member) {
    host.terminate(member);
  }

  @Override
  public void halt() {
    host.halt();
  }

  @Override
  public long wallMillis() {
    return host.wallMillis();
  }

  @Override
  public void warn(String message) {
    host.trace(message);
  }

  @Override
  public boolean isFenced() {
    return false;
  }

  @Override
  public boolean isRunning() {
    return host.isWorkRunning();
  }

  @Override
  public void stop() {
    host.stopWork(Duration.ZERO);
  }

  @Override
  public void resume() {
    host.resumeWork();
  }

  @Override
  public LeaseProtocol lease() {
    return protocol;
  }

  @Override
  public boolean runsUnleasedWork() {
    return false;
  }

  @Override
  public Optional<String> reasonToExit() {
    return Optional.empty();
  }

  @Override
  public boolean isSeenAsUp() {
    Set<String> seenBy = host.seenBy();
    return host.view().members().stream()
        .allMatch(
            member -> member.status() != MemberStatus.UP || seenBy.contains(member.id().address()));
  }
}
