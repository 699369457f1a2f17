package io.actormesh.membership.formation.join;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.JoinSeedNodes;

/** Pekko's join through a list of members, which can change until it succeeds. Thread-safe. */
final class SeedJoin {

  private final ActorSystem<?> system;

  @GuardedBy("this") private Set<Address> joining = Set.of();

  SeedJoin(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Joins through the given members. Does nothing if a join through them is already in progress,
   * because Pekko retries that join automatically. If a member has responded for the first time,
   * the new request makes Pekko contact it immediately instead of at the next retry, several
   * seconds later.
   */
  synchronized void through(List<Address> members) {
    if (!joining.containsAll(members)) {
      joining = Set.copyOf(members);
      Cluster.get(system).manager().tell(new JoinSeedNodes(members));
    }
  }
}
