package io.actormesh.membership.formation.arbiter;

import io.actormesh.membership.arbiter.ClaimWait;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.settings.OutsiderMode;
import java.util.List;

/** Builds the messages that give the reason and the end of the wait of a node with an arbiter. */
public final class ArbiterDiagnosis {

  private ArbiterDiagnosis() {}

  /** Returns the reason why a process that has seen unreachable voters alive forms no mesh. */
  static String outsider(List<String> voters) {
    return "it has seen the members "
        + voters
        + " use the arbiter while it could not reach them, so it never takes over from them, and"
        + " waits until it reaches them. Open these cluster ports and that of this node in both"
        + " directions, or stop this node. If those members are permanently lost, declare their"
        + " addresses with meshctl lost. If this node is meant to replace them, start it with"
        + " actormesh.discovery.outsider = successor";
  }

  /** Returns the reason why a node forms no mesh while members renew their rows. */
  static String running(List<String> members, OutsiderMode outsider) {
    return "the members "
        + members
        + " still use the arbiter. This node waits until it can join them"
        + (outsider == OutsiderMode.SUCCESSOR
            ? ", or takes over as their successor when they have left or their leases have expired"
            : "");
  }

  /** Returns the reason why a node forms no mesh while the rows of former members are idle. */
  static String leases(ClaimWait wait) {
    if (wait.until() == null) {
      return "the nodes "
          + wait.addresses()
          + " respond neither to this node nor in the arbiter, but may still run the mesh together,"
          + " because one or more of them have no actormesh.cluster.max-time-without-arbiter. This node waits until"
          + " they respond. If they have stopped, declare their addresses on this node with meshctl"
          + " lost. If that setting is not unlimited on any node, no such declaration is needed";
    }
    return (wait.silent() ? "the silent nodes " : "the former processes at ")
        + wait.addresses()
        + " may hold leases until "
        + wait.until()
        + ". After that time, this node forms the mesh automatically";
  }

  /** Returns the problem and the fix of a node that is not ready because of members. */
  public static String exclusion(
      List<String> members, boolean running, String self, OutsiderMode outsider) {
    String subject = "The members " + members;
    if (outsider == OutsiderMode.SUCCESSOR) {
      return running
          ? subject
              + " run the mesh without this node. It is their successor, and is not ready until they have left."
          : subject + " have left, and this node is taking over from them.";
    }
    return subject
        + (running ? " run" : " have run")
        + " the mesh without this node, so its singleton and keyed services are unavailable."
        + (" Open these cluster ports and " + self + " in both directions, or stop this node.");
  }

  /** Returns the obstacle of a node that must renew its row before it joins. */
  public static Obstacle unavailable(String problem) {
    return new Obstacle(
        "it must reach the arbiter first: " + problem,
        "Check the database server, and the URL and credentials in actormesh.state.");
  }
}
