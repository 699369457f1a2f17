package io.actormesh.membership.lease;

import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.Subscription;
import io.actormesh.membership.formation.CompatibilityExchange;
import io.actormesh.membership.formation.HostPort;
import io.actormesh.membership.publication.Published;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * A lease granted by a majority of members, for work that only one node may do, such as running a
 * singleton service. The cluster says which node that is; the lease says whether this one can still
 * rely on it: a majority of the members prolongs it every second.
 *
 * <p>The one place for that rule, which {@link LeaseState} applies and {@link LeaseTerms} times.
 * Thread-safe.
 */
public final class MajorityLease {

  /** What the holder has to do. */
  public sealed interface Right {

    /** Go on. */
    record Held() implements Right {}

    /**
     * Begin nothing, and end what runs.
     *
     * @param within how long that may take before another node may begin
     */
    record Lost(Duration within) implements Right {}
  }

  private record Change(long version, Right right) {}

  private static final int ASKS_PER_TERM = 5;
  private static final int LOOKS_PER_DOUBT = 5;

  private final ActorSystem<?> system;
  private final Supplier<MembershipView> view;
  private final boolean counted;
  private final LeaseTerms terms;
  private final LeaseState state;
  private final CompatibilityExchange exchange;
  private final LongSupplier clock;
  private final LongSupplier awake;
  private final AtomicBoolean begun = new AtomicBoolean();
  private final Published<Change> right =
      new Published<>(new Change(0, new Right.Held()), Change::version);
  private volatile long until;
  private long askedAt;

  /**
   * A lease that is held, and prolonged from the first subscription on.
   *
   * @param clock the machine's monotonic clock in milliseconds
   * @param awake the same without the time in which the process stood still
   */
  public MajorityLease(
      ActorSystem<?> system,
      Supplier<MembershipView> view,
      Majority majority,
      LeaseTerms terms,
      LongSupplier clock,
      LongSupplier awake) {
    this.system = system;
    this.view = view;
    this.counted = majority.countable();
    this.terms = terms;
    this.clock = clock;
    this.awake = awake;
    this.state = new LeaseState(majority, terms, awake.getAsLong());
    this.exchange = new CompatibilityExchange(system);
    this.until = clock.getAsLong();
    this.askedAt = clock.getAsLong() - terms.term().toMillis();
  }

  /**
   * Whether something may begin now: two volatile reads and the time. False from the very moment at
   * which a process wakes that has stood still for long, until it knows that it is still a member.
   */
  public boolean held() {
    return right.get().right() instanceof Right.Held && clock.getAsLong() - until <= 0;
  }

  /**
   * Whether the lease has ended before the others can remove this node, so that what runs here can
   * begin elsewhere at once. Not so where the strategy for splits cannot tell by counting.
   */
  public boolean endsInTime() {
    return counted;
  }

  /** Tells now and with each change what the holder has to do. The listener must not block. */
  public Subscription subscribe(Consumer<Right> listener) {
    if (begun.compareAndSet(false, true)) {
      Duration pause = terms.doubt().dividedBy(LOOKS_PER_DOUBT);
      system
          .scheduler()
          .scheduleWithFixedDelay(
              Duration.ZERO,
              pause,
              this::look,
              system
                  .dispatchers()
                  .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
    }
    return right.subscribe(change -> listener.accept(change.right()));
  }

  private synchronized void look() {
    MembershipView members = view.get();
    long now = clock.getAsLong();
    LeaseState.Standing standing = state.look(members, now, awake.getAsLong());
    until = state.until(members, now);
    publish(standing, now);
    boolean due = now - askedAt >= terms.term().toMillis() / ASKS_PER_TERM;
    if (due) {
      askedAt = now;
    }
    members.members().stream()
        .filter(member -> !member.id().equals(members.self()))
        .filter(member -> due || state.isNew(member))
        .forEach(member -> ask(member, members, now));
  }

  private void publish(LeaseState.Standing standing, long now) {
    Change last = right.get();
    Right next =
        switch (standing) {
          case HELD -> new Right.Held();
          case LOST -> last.right() instanceof Right.Lost ? last.right() : lost(now);
          case REMOVED -> new Right.Lost(Duration.ZERO);
        };
    if (!next.equals(last.right())) {
      right.publish(new Change(last.version() + 1, next));
    }
  }

  /** Nothing is left of the time if the others may have removed this node while it stood still. */
  private Right lost(long now) {
    Duration most = terms.doubt().plus(terms.finish());
    return new Right.Lost(now - until > most.toMillis() ? Duration.ZERO : terms.finish());
  }

  private void ask(Member member, MembershipView members, long now) {
    var unused =
        exchange
            .vouches(address(member), members.self())
            .whenComplete(
                (confirms, silent) -> {
                  if (Boolean.TRUE.equals(confirms)) {
                    confirmed(member, now);
                  }
                });
  }

  private synchronized void confirmed(Member member, long askedAtMillis) {
    state.confirmed(member.id(), askedAtMillis);
    until = state.until(view.get(), clock.getAsLong());
  }

  private Address address(Member member) {
    return HostPort.parse("a member's address", member.id().address())
        .addressLike(Cluster.get(system).selfMember().address());
  }
}
