package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.publication.Published;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downs crashed members individually, each one {@code stable-after} after it became unreachable.
 *
 * <p>If members crash in succession, Pekko's split brain resolver alone would shut down the whole
 * cluster. The resolver restarts its timer on every reachability change and eventually treats the
 * cluster as unstable. In addition, a member that marked another member as unreachable before
 * crashing itself counts as indirectly connected, which the resolver cannot resolve. The resolver
 * still handles every failure other than a clean crash. It also remains the configured downing
 * provider, because nodes with a different provider cannot join.
 */
public final class CrashRemoval {

  private static final Logger LOG = LoggerFactory.getLogger(CrashRemoval.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
  private static final Duration FIRST_CHECK_DELAY = Duration.ofMillis(100);

  private final Gossip gossip;
  private final Timers timers;
  private final Published<MembershipView> view;
  private final CrashedMembers crashed;
  private final PauseAwareClock clock;
  private final Set<NodeId> downed = new HashSet<>();
  private boolean scheduled;

  private CrashRemoval(
      Gossip gossip, Timers timers, Published<MembershipView> view, CrashedMembers crashed) {
    this.gossip = gossip;
    this.timers = timers;
    this.view = view;
    this.crashed = crashed;
    this.clock = PauseAwareClock.of(timers);
  }

  /** Starts checking the members periodically whenever one of them is unreachable. */
  public static void start(
      Gossip gossip,
      Timers timers,
      Published<MembershipView> view,
      Majority majority,
      Duration stableAfter) {
    CrashRemoval removal =
        new CrashRemoval(gossip, timers, view, new CrashedMembers(majority, stableAfter));
    view.subscribe(changed -> removal.scheduleIfNeeded());
  }

  private synchronized void scheduleIfNeeded() {
    if (!scheduled && (crashed.hasTimers() || !view.get().unreachable().isEmpty())) {
      scheduled = true;
      timers.schedule(crashed.hasTimers() ? CHECK_INTERVAL : FIRST_CHECK_DELAY, this::checkMembers);
    }
  }

  private synchronized void checkMembers() {
    scheduled = false;
    Gossip.State state = gossip.state();
    MembershipView members = view.get();
    var removable = crashed.removable(members, state.seenBy(), clock.millis());
    // As in the split brain resolver, only the leader of the surviving members downs nodes.
    if (state.leader()) {
      removable.stream().filter(downed::add).forEach(node -> remove(node, members));
    }
    downed.retainAll(removable);
    scheduleIfNeeded();
  }

  private void remove(NodeId node, MembershipView members) {
    LOG.warn(
        "Removing node {}: it has been unreachable for longer than stable-after; {} of {} nodes"
            + " remain",
        node,
        members.members().size() - members.unreachable().size(),
        members.members().size());
    gossip.down(node);
  }
}
