package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.publication.Published;
import java.time.InstantSource;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/** Publishes a new {@link MembershipView} for each cluster event. */
final class ViewTracker {

  private ViewTracker() {}

  static Behavior<ClusterDomainEvent> create(
      Published<MembershipView> published, InstantSource clock) {
    return Behaviors.setup(
        context -> {
          // A single subscription keeps member and reachability events in order.
          Cluster.get(context.getSystem())
              .subscriptions()
              .tell(new Subscribe<>(context.getSelf(), ClusterDomainEvent.class));
          return Behaviors.receiveMessage(
              event -> {
                MembershipView previous = published.get();
                MembershipView next = ClusterEvents.apply(previous, event, clock.instant());
                if (next.version() > previous.version()) {
                  published.publish(next);
                  MemberLog.log(previous, next);
                }
                return Behaviors.same();
              });
        });
  }
}
