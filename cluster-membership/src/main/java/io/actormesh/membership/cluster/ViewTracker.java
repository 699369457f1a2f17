package io.actormesh.membership.cluster;

import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.publication.Published;
import java.time.InstantSource;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityChanged;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/** Publishes a new {@link MembershipView} for each cluster event. */
final class ViewTracker extends AbstractBehavior<ClusterDomainEvent> {

  private final Published<MembershipView> published;
  private final InstantSource clock;

  private ViewTracker(
      ActorContext<ClusterDomainEvent> context,
      Published<MembershipView> published,
      InstantSource clock) {
    super(context);
    this.published = published;
    this.clock = clock;
  }

  static Behavior<ClusterDomainEvent> create(
      Published<MembershipView> published, InstantSource clock) {
    return Behaviors.setup(
        context -> {
          // A single subscription keeps member and reachability events in order.
          Cluster.get(context.getSystem())
              .subscriptions()
              .tell(new Subscribe<>(context.getSelf(), ClusterDomainEvent.class));
          return new ViewTracker(context, published, clock);
        });
  }

  @Override
  public Receive<ClusterDomainEvent> createReceive() {
    return newReceiveBuilder()
        .onMessage(MemberRemoved.class, this::onRemoved)
        .onMessage(MemberEvent.class, this::onMember)
        .onMessage(ReachabilityEvent.class, this::onReachability)
        .onMessage(ReachabilityChanged.class, this::onObservers)
        .onAnyMessage(other -> this)
        .build();
  }

  private Behavior<ClusterDomainEvent> onRemoved(MemberRemoved event) {
    return publish(view().without(MemberConverter.id(event.member())));
  }

  private Behavior<ClusterDomainEvent> onMember(MemberEvent event) {
    Member existing = findOrCreateMember(event.member());
    return publish(
        view().with(existing.withStatus(MemberConverter.status(event.member()), clock.instant())));
  }

  private Behavior<ClusterDomainEvent> onReachability(ReachabilityEvent event) {
    boolean reachable = !(event instanceof UnreachableMember);
    return publish(
        view().with(findOrCreateMember(event.member()).withReachable(reachable, clock.instant())));
  }

  private Behavior<ClusterDomainEvent> onObservers(ReachabilityChanged event) {
    return publish(view().withUnreachable(MemberConverter.unreachableFor(event)));
  }

  private Member findOrCreateMember(org.apache.pekko.cluster.Member member) {
    NodeId id = MemberConverter.id(member);
    return view().member(id).orElseGet(() -> MemberConverter.member(member, clock.instant()));
  }

  private Behavior<ClusterDomainEvent> publish(MembershipView next) {
    MembershipView previous = view();
    published.publish(next);
    MemberLog.log(previous, next);
    return this;
  }

  private MembershipView view() {
    return published.get();
  }
}
