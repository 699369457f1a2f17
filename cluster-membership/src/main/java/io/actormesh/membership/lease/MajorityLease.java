package io.actormesh.membership.lease;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.Subscription;
import io.actormesh.membership.lease.LeaseTerms.Promise;
import io.actormesh.membership.publication.Published;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A lease granted by a majority of the members, for work that only one node may do, such as running
 * a singleton service. The cluster selects that node, and the lease indicates whether this node can
 * still rely on the selection.
 *
 * <p>{@link LeaseState} implements the rule, {@link LeaseTerms} defines its timing, and {@link
 * Renewals} selects the members to ask. This class is thread-safe.
 */
public final class MajorityLease {

  /** The status of the lease, which determines what the holder must do. */
  public sealed interface LeaseStatus {

    /** The lease is held, so work may continue. */
    record Held() implements LeaseStatus {}

    /**
     * The lease is lost. The holder must not start new work and must stop running work.
     *
     * @param within the time left to stop before another node may take over
     */
    record Lost(Duration within) implements LeaseStatus {}
  }

  private record Change(long version, LeaseStatus status) {}

  private static final int CHECKS_PER_GRACE_PERIOD = 4;

  private final LeasePeers peers;
  private final Timers timers;
  private final Supplier<MembershipView> view;
  private final boolean countBased;
  private final LeaseTerms terms;
  private final Confirmations confirmations;
  private final LeaseState state;
  private final Renewals renewals;
  private final LongSupplier unpausedClock;
  private final AtomicBoolean started = new AtomicBoolean();
  private final Published<Change> status =
      new Published<>(new Change(0, new LeaseStatus.Held()), Change::version);
  private final List<BooleanSupplier> work = new CopyOnWriteArrayList<>();
  private volatile long expiresAt;

  /**
   * Creates a lease in the held state. Renewal starts with the first subscription.
   *
   * @param promises whether the other members may remove this node {@linkplain EarlyRemoval early}
   * @param unpausedClock the clock of the timers in milliseconds, excluding pauses of this process
   */
  public MajorityLease(
      LeasePeers peers,
      Timers timers,
      Supplier<MembershipView> view,
      Majority majority,
      LeaseTerms terms,
      boolean promises,
      LongSupplier unpausedClock) {
    this.peers = peers;
    this.timers = timers;
    this.view = view;
    this.countBased = majority.isCountBased();
    this.terms = terms;
    this.unpausedClock = unpausedClock;
    this.confirmations = new Confirmations(majority, terms, promises);
    this.state = new LeaseState(majority, terms, confirmations, unpausedClock.getAsLong());
    this.renewals = new Renewals(majority, terms, confirmations);
    this.expiresAt = timers.nowMillis();
  }

  /**
   * Returns whether new work may start. This costs two volatile reads and a clock read. After a
   * long pause of the process, the result is immediately false, and remains false until a majority
   * has confirmed this node's membership again.
   */
  public boolean isHeld() {
    return status.get().status() instanceof LeaseStatus.Held && timers.nowMillis() - expiresAt <= 0;
  }

  /**
   * Returns whether the lease is guaranteed to expire before the other members can remove this
   * node, so that they can take over its work immediately. This is false if the split brain
   * strategy is not based on counting members.
   */
  public boolean expiresBeforeRemoval() {
    return countBased;
  }

  /**
   * Registers a listener, which is invoked with the current status and on every change. The
   * listener must not block.
   */
  public Subscription subscribe(Consumer<LeaseStatus> listener) {
    if (started.compareAndSet(false, true)) {
      Duration interval = terms.gracePeriod().dividedBy(CHECKS_PER_GRACE_PERIOD);
      timers.scheduleWithFixedDelay(Duration.ZERO, interval, this::check);
    }
    return status.subscribe(change -> listener.accept(change.status()));
  }

  /**
   * Declares work that runs under the lease.
   *
   * @param fenced returns whether a database rejects the work's writes after a takeover. Other work
   *     gets more time to finish on an isolated node, which delays an early removal
   */
  public void addWork(BooleanSupplier fenced) {
    work.add(fenced);
  }

  private synchronized void check() {
    MembershipView members = view.get();
    long now = timers.nowMillis();
    LeaseState.Status stateStatus = state.update(members, now, unpausedClock.getAsLong());
    expiresAt = state.expiresAt(members, now);
    publish(stateStatus, now);
    boolean fenced = work.stream().allMatch(BooleanSupplier::getAsBoolean);
    Promise promise = terms.promise(renewals.roundTripMillis(), fenced);
    renewals
        .due(members, promise, now)
        .forEach((member, witness) -> requestConfirmation(member, witness, promise, now));
  }

  private void publish(LeaseState.Status stateStatus, long now) {
    Change last = status.get();
    LeaseStatus next =
        switch (stateStatus) {
          case HELD -> new LeaseStatus.Held();
          case LOST -> last.status() instanceof LeaseStatus.Lost ? last.status() : lost(now);
          case ISOLATED, REMOVED -> new LeaseStatus.Lost(Duration.ZERO);
        };
    if (!next.equals(last.status())) {
      status.publish(new Change(last.version() + 1, next));
    }
  }

  /**
   * Creates the {@code Lost} status with the time left to stop running work. That time is zero if
   * this process was paused for so long that the other members may already have removed it.
   */
  private LeaseStatus lost(long now) {
    Duration maxOverrun = terms.gracePeriod().plus(terms.stopTimeout());
    return new LeaseStatus.Lost(
        now - confirmations.majorityExpiresAt(view.get(), now) > maxOverrun.toMillis()
            ? Duration.ZERO
            : terms.stopTimeout());
  }

  private void requestConfirmation(NodeId member, boolean witness, Promise promise, long now) {
    var unused =
        peers
            .requestConfirmation(member, promise.holdMillis(), witness)
            .thenAccept(
                confirms -> {
                  if (confirms) {
                    onConfirmed(member, witness, promise, now);
                  }
                });
  }

  private synchronized void onConfirmed(
      NodeId member, boolean witness, Promise promise, long requestedAt) {
    long now = timers.nowMillis();
    confirmations.add(member, requestedAt, promise);
    renewals.onConfirmed(member, witness, requestedAt, now);
    expiresAt = state.expiresAt(view.get(), now);
  }
}
