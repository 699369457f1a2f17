package io.actormesh.membership.formation;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.formation.JoinProgress.LookupProblem;
import java.util.List;

/** Explains why a node could not join. */
final class JoinDiagnosis {

  private JoinDiagnosis() {}

  static JoinFailedException timedOut(
      FormationSettings settings,
      HostPort self,
      List<HostPort> tried,
      List<String> silent,
      LookupProblem lookup,
      MembershipView view) {
    String problem =
        "Node "
            + self
            + " was not up within "
            + settings.joinTimeout().toMillis()
            + " ms (actormesh.discovery.join-timeout) by "
            + settings.method().describe()
            + ": ";
    if (view.selfMember().isPresent()) {
      return new JoinFailedException(problem + admittedButNotUp(view), FIX_CONVERGENCE, tried);
    }
    if (tried.isEmpty()) {
      String why = lookup.problem().isEmpty() ? "it named none" : lookup.problem();
      String fix = lookup.fix().isEmpty() ? FIX_LOOKUP : lookup.fix();
      return new JoinFailedException(problem + "no contact points, " + why + ".", fix, tried);
    }
    if (settings.method() instanceof DiscoveredNodes nodes) {
      return tooFewOrSilent(problem, nodes, tried, silent);
    }
    if (!settings.formsNew()) {
      return new JoinFailedException(
          problem + "no mesh through " + tried + ", and discovery.forms-new is off here.",
          "Start a node with it on, which forms the mesh, or set it to on here.",
          tried);
    }
    String fix = tried.get(0).equals(self) ? fixSilent(tried) : fixNoAnswer(tried);
    return new JoinFailedException(problem + "no answer from " + tried + ".", fix, tried);
  }

  /** What keeps nodes that are found from forming a new mesh; empty if nothing does. */
  static String waitsFor(DiscoveredNodes nodes, List<HostPort> found, List<String> silent) {
    if (!silent.isEmpty()) {
      return "No answer from "
          + silent
          + "; a new mesh waits for them unless most members of the last one are here. "
          + FIX_SILENT;
    }
    return found.size() >= nodes.requiredNodes()
        ? ""
        : "Found "
            + found
            + "; a new mesh waits for "
            + nodes.requiredNodes()
            + " nodes (actormesh.discovery.required-nodes).";
  }

  /** The node goes on waiting: what it waits for has a mesh, or will end. */
  static String waitsForMesh(String why) {
    return "This node waits for its mesh, and forms no new one: "
        + why
        + ". It joins as soon as it reaches them. Repair the way to them; or, if they are gone for"
        + " good, name them in actormesh.discovery.lost-nodes and start it again.";
  }

  private static JoinFailedException tooFewOrSilent(
      String problem, DiscoveredNodes nodes, List<HostPort> found, List<String> silent) {
    String fix =
        "It must name the admin port of every node, as that node's own MESH_HOST and"
            + " MESH_ADMIN_PORT say, and these must be open between the nodes.";
    int missing = nodes.requiredNodes() - found.size();
    if (missing > 0) {
      String fewer = " Start the others, or lower actormesh.discovery.required-nodes.";
      return new JoinFailedException(
          problem + "found " + found + ", of " + nodes.requiredNodes() + " nodes required.",
          fix + fewer,
          found);
    }
    String form =
        nodes.formsNew() ? "" : " This node only joins, because discovery.forms-new is off here.";
    if (!silent.isEmpty()) {
      return new JoinFailedException(
          problem + "no answer from " + silent + "." + form, FIX_SILENT, found);
    }
    return new JoinFailedException(
        problem + "no cluster through the admin ports " + found + "." + form, fix, found);
  }

  static JoinFailedException stopped(
      FormationSettings settings, List<HostPort> tried, String problem, String reason) {
    return new JoinFailedException(
        "The node stopped while it joined by "
            + settings.method().describe()
            + "; reason of the shutdown: "
            + reason
            + (problem.isEmpty() ? "." : "; " + problem + "."),
        "See the log lines before this one; an incompatible configuration is reported there with"
            + " its keys.",
        tried);
  }

  private static final String FIX_CONVERGENCE =
      "Wait until the unreachable members are back or removed (the split brain resolver does that"
          + " after actormesh.cluster.split-brain.stable-after), then start the node again.";

  /** One that is only out of reach may belong to a mesh: forming another beside it is not safe. */
  private static final String FIX_SILENT =
      "If they are starting, they will answer at the port where nodes ask each other, which must be"
          + " open between nodes. If they are lost, remove them from the source: on Kubernetes,"
          + " delete the pod.";

  private static final String FIX_LOOKUP =
      "Check that the source of contact points is up and knows this mesh.";

  private static String admittedButNotUp(MembershipView view) {
    return "it was let in, but the members could not agree on it; unreachable are "
        + view.blockingConvergence()
        + ".";
  }

  /** The first one forms no mesh of its own while another may be there. */
  private static String fixSilent(List<HostPort> tried) {
    return "One of "
        + tried.subList(1, tried.size())
        + " may know of a mesh and does not say so: it is out of reach, too busy, or no node of this"
        + " mesh. Repair the way to it, relieve or end it; if it is gone for good, take it off the"
        + " list on all nodes.";
  }

  private static String fixNoAnswer(List<HostPort> tried) {
    return "Start "
        + tried.get(0)
        + ", which forms the cluster as it is listed first, or correct the list. Each address must"
        + " be written exactly as that node's own MESH_HOST and MESH_PORT, the cluster's name must"
        + " be the same on all nodes, actormesh.cluster.tls on for all of them or for none, and the"
        + " port must be open between them.";
  }
}
