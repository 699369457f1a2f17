package io.actormesh.membership.formation.rule;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.formation.known.KnownMeshFile;
import io.actormesh.membership.formation.rule.JoinProgress.LookupProblem;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import java.util.List;

/** Builds the messages that explain why a node could not join. */
public final class JoinDiagnosis {

  private JoinDiagnosis() {}

  public static JoinFailedException timedOut(
      FormationSettings settings,
      HostPort self,
      List<HostPort> tried,
      List<String> unresponsive,
      LookupProblem lookup,
      MembershipView view) {
    String problem = timeoutPrefix(settings, self);
    if (view.selfMember().isPresent()) {
      return new JoinFailedException(problem + admittedButNotUp(view), FIX_CONVERGENCE, tried);
    }
    if (tried.isEmpty()) {
      String reason =
          lookup.problem().isEmpty() ? "the lookup returned no nodes" : lookup.problem();
      String fix = lookup.fix().isEmpty() ? FIX_LOOKUP : lookup.fix();
      return new JoinFailedException(
          problem + "no contact points found; " + reason + ".", fix, tried);
    }
    if (settings.method() instanceof DiscoveredNodes nodes) {
      return discoveryFailure(problem, nodes, tried, unresponsive);
    }
    if (!settings.formsNew()) {
      return new JoinFailedException(
          problem
              + "no mesh found through "
              + tried
              + ", and discovery.forms-new is off on this node.",
          "Start a node with discovery.forms-new = on to form the mesh, or enable it on this node.",
          tried);
    }
    String fix = tried.get(0).equals(self) ? fixForFirstSeed(tried) : fixForOtherSeed(tried);
    return new JoinFailedException(problem + "no response from " + tried + ".", fix, tried);
  }

  public static JoinFailedException arbiterUnavailable(
      FormationSettings settings, HostPort self, List<HostPort> tried, String problem) {
    return new JoinFailedException(
        timeoutPrefix(settings, self) + problem + ".",
        "Check the database server, and the URL and credentials in actormesh.state.",
        tried);
  }

  /** Returns the failure of a node whose last obstacle has a message that includes the fix. */
  public static JoinFailedException obstructed(
      FormationSettings settings, HostPort self, List<HostPort> tried, Obstacle obstacle) {
    return new JoinFailedException(
        timeoutPrefix(settings, self) + obstacle.problem() + ".", obstacle.fix(), tried);
  }

  public static JoinFailedException revoked(HostPort self, List<HostPort> tried) {
    return new JoinFailedException(
        "Node " + self + " was revoked in the arbiter before it had joined.",
        "Restart it, and check that it can reach the cluster ports of all other nodes.",
        tried);
  }

  private static String timeoutPrefix(FormationSettings settings, HostPort self) {
    return "Node "
        + self
        + " failed to join within "
        + settings.joinTimeout().toMillis()
        + " ms (actormesh.discovery.join-timeout) using "
        + settings.method().describe()
        + ": ";
  }

  /** Returns the failure of a node that found a mesh but did not reach all of its members. */
  public static JoinFailedException membersUnreached(
      FormationSettings settings, HostPort self, List<HostPort> tried, List<String> members) {
    return new JoinFailedException(
        timeoutPrefix(settings, self) + "it cannot reach these members: " + members + ".",
        FIX_UNREACHED,
        tried);
  }

  public static String unreachedMembersMessage(List<String> members) {
    return "This node will join the mesh once it can reach these members: "
        + members
        + ". "
        + FIX_UNREACHED;
  }

  /**
   * Returns the reason why the discovered nodes cannot form a new mesh yet, or an empty string if
   * they can.
   */
  public static String formationBlocker(
      DiscoveredNodes nodes, List<HostPort> found, List<String> unresponsive) {
    if (!unresponsive.isEmpty()) {
      return "No response from "
          + unresponsive
          + "; a new mesh is not formed without them unless a majority of the previous mesh is"
          + " present. "
          + FIX_UNRESPONSIVE;
    }
    return found.size() >= nodes.requiredNodes()
        ? ""
        : "Discovered "
            + found
            + "; forming a new mesh requires "
            + nodes.requiredNodes()
            + " nodes (actormesh.discovery.required-nodes).";
  }

  /**
   * Returns the message for a node that keeps waiting after the join timeout, because its previous
   * mesh may still be running.
   */
  public static String waitingForMeshMessage(String reason) {
    return "This node is waiting for its previous mesh and will not form a new mesh: "
        + reason
        + ". It will join as soon as those nodes are reachable. Restore network connectivity to"
        + " them or, if they are permanently lost, declare them with meshctl lost, or list them in"
        + " actormesh.discovery.lost-nodes and restart this node.";
  }

  /** Returns the reason why the former members that are present cannot form a new mesh. */
  static String noQuorum(List<String> missing, List<String> outdated) {
    String reason =
        "the previous mesh may still be running" + (missing.isEmpty() ? "" : " on " + missing);
    return outdated.isEmpty()
        ? reason
        : reason
            + "; the nodes "
            + outdated
            + " do not count, because they may have failed to save their member lists (if no mesh"
            + " is running, make their policy directories writable, delete the file "
            + KnownMeshFile.OUTDATED
            + " there and restart them)";
  }

  private static JoinFailedException discoveryFailure(
      String problem, DiscoveredNodes nodes, List<HostPort> found, List<String> unresponsive) {
    String fix =
        "Discovery must return the MESH_HOST of every node with its"
            + " actormesh.discovery.contact-port, which defaults to the admin port"
            + " (MESH_ADMIN_PORT), and these ports must be open between the nodes.";
    int missing = nodes.requiredNodes() - found.size();
    if (missing > 0) {
      String tooFewHint = " Start the other nodes, or lower actormesh.discovery.required-nodes.";
      return new JoinFailedException(
          problem
              + "discovered only "
              + found
              + ", but "
              + nodes.requiredNodes()
              + " nodes are required.",
          fix + tooFewHint,
          found);
    }
    String joinOnlyHint =
        nodes.formsNew()
            ? ""
            : " This node cannot form a mesh, because discovery.forms-new is off.";
    if (!unresponsive.isEmpty()) {
      return new JoinFailedException(
          problem + "no response from " + unresponsive + "." + joinOnlyHint,
          FIX_UNRESPONSIVE,
          found);
    }
    return new JoinFailedException(
        problem + "no cluster found through the contact points " + found + "." + joinOnlyHint,
        fix,
        found);
  }

  public static JoinFailedException stopped(
      FormationSettings settings, List<HostPort> tried, String problem, String reason) {
    return new JoinFailedException(
        "The node stopped while joining using "
            + settings.method().describe()
            + "; shutdown reason: "
            + reason
            + (problem.isEmpty() ? "." : "; " + problem + "."),
        "See the preceding log messages; if the configuration is incompatible, they list the"
            + " mismatched keys.",
        tried);
  }

  private static final String FIX_CONVERGENCE =
      "Wait until the unreachable members recover or are removed (a majority of the nodes removes"
          + " them after actormesh.cluster.split-brain.stable-after), then restart this node.";

  /**
   * The fix for unresponsive contact points. An unreachable node may belong to a mesh, so forming
   * another mesh without it is unsafe.
   */
  private static final String FIX_UNRESPONSIVE =
      "If those nodes are running, check that they have the same MESH_SECRET or CA as this node, and that their contact port is open between the nodes."
          + " If they are permanently lost, remove them from the discovery source (on Kubernetes,"
          + " delete the pod).";

  private static final String FIX_UNREACHED =
      "Check that the cluster port is open in both directions between this node and those members,"
          + " and that they are not overloaded. If small packets pass, check the MTU of the network"
          + " path, because the probe is larger than 10 KB.";

  private static final String FIX_LOOKUP =
      "Check that the discovery source is available and lists the nodes of this mesh.";

  private static String admittedButNotUp(MembershipView view) {
    return "the node was admitted, but the cluster did not converge because these members are"
        + " unreachable: "
        + view.blockingConvergence()
        + ".";
  }

  /**
   * Returns the suggested fix for a first seed node that did not form a mesh because another seed
   * node may already belong to a mesh.
   */
  private static String fixForFirstSeed(List<HostPort> tried) {
    return "One of "
        + tried.subList(1, tried.size())
        + " may belong to a mesh but does not respond: it is unreachable, overloaded, or not a node"
        + " of this mesh. Restore network connectivity, reduce its load, or stop it. If it is"
        + " permanently lost, remove it from the seed list on all nodes.";
  }

  private static String fixForOtherSeed(List<HostPort> tried) {
    return "Start "
        + tried.get(0)
        + ", which forms the cluster because it is the first seed, or correct the seed list. Each"
        + " address must exactly match that node's MESH_HOST and MESH_PORT, the cluster name must"
        + " be the same on all nodes, MESH_SECRET must be the same, TLS must be used on all nodes or on"
        + " none, and the cluster port must be open between the nodes.";
  }
}
