package io.actormesh.membership.cluster;

import io.actormesh.runtime.SuppressForbidden;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/**
 * Keeps death watch working with a node that has restarted at the address of a downed member.
 *
 * <p>Artery numbers its system messages, and starts again at 1 when a downed member is removed,
 * even if the next process at that address has already received some of them. That process then
 * discards as many later messages as duplicates. A shard coordinator whose watch is lost in this
 * way keeps a dead region, and its partitions stay unavailable. This actor uses up the repeated
 * numbers with requests to stop an actor that does not exist.
 *
 * <p>The remote watcher's actor path is internal to Pekko. {@code RestartedMemberTest} fails if the
 * path changes.
 */
final class SystemMessagePadding {

  /**
   * The messages in addition to one per role. A number repeats for each actor that the downed
   * member watched and that stopped just before its removal. The mesh has one such actor per keyed
   * or singleton service, each of which is a role. Hundreds of messages would slow a starting node.
   */
  private static final int SPARE_MESSAGES = 32;

  /** The number of remembered addresses, most of which are never reused on Kubernetes. */
  private static final int MAX_ADDRESSES = 1_000;

  private static final Duration RESOLVE_TIMEOUT = Duration.ofMinutes(1);

  private final ActorSystem<?> system;
  private final Executor dispatcher;
  private final Set<Address> downed = new LinkedHashSet<>();

  private SystemMessagePadding(ActorContext<?> context) {
    this.system = context.getSystem();
    this.dispatcher = context.getExecutionContext();
  }

  static Behavior<MemberEvent> create() {
    return Behaviors.setup(
        context -> {
          Cluster.get(context.getSystem())
              .subscriptions()
              .tell(new Subscribe<>(context.getSelf(), MemberEvent.class));
          return Behaviors.receiveMessage(new SystemMessagePadding(context)::onEvent);
        });
  }

  private Behavior<MemberEvent> onEvent(MemberEvent event) {
    Address address = event.member().address();
    if (event instanceof MemberRemoved removed) {
      if (removed.previousStatus().equals(MemberStatus.down())) {
        downed.add(address);
      }
      if (downed.size() > MAX_ADDRESSES) {
        downed.remove(downed.iterator().next());
      }
    } else if (downed.remove(address)) {
      // The remote watcher resets the numbers, so it must have processed the removal first.
      var unused =
          system
              .classicSystem()
              .actorSelection("/system/remote-watcher")
              .resolveOne(RESOLVE_TIMEOUT)
              .thenRunAsync(() -> pad(address), dispatcher);
    }
    return Behaviors.same();
  }

  @SuppressForbidden("the messages are meant to be dropped")
  private void pad(Address address) {
    ActorRef nobody =
        Adapter.toClassic(
            ActorRefResolver.get(system).resolveActorRef(address + "/system/actormesh-nobody"));
    int messages = SPARE_MESSAGES + Cluster.get(system).selfMember().getRoles().size();
    for (int sent = 0; sent < messages; sent++) {
      system.classicSystem().stop(nobody);
    }
  }
}
