package io.actormesh.membership.formation;

import io.actormesh.membership.formation.ProbeResult.Standing;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a node may form a new mesh. It may if there can be no mesh that it does not hear
 * of.
 *
 * <ol>
 *   <li>If a node that is reached belongs to a mesh, that one is joined.
 *   <li>Nodes that were members until they ended form a new mesh only if they are a majority of the
 *       last one, as the others cannot go on with it then.
 *   <li>Nodes that have left their mesh, or were in none, form one only if all nodes that are
 *       listed or remembered are accounted for: they answer, or their machines refuse connections.
 *   <li>Of those that may, the first on the list does, and only with the promise of all others that
 *       are reached; a node promises itself to one at a time.
 * </ol>
 *
 * <p>A part of a mesh that cannot go on needs some time to notice, for which the rule waits.
 */
final class FormationRule {

  /** What to do now. */
  sealed interface Verdict {

    /** These nodes belong to a mesh. */
    record Join(List<String> members) implements Verdict {}

    /** Nothing speaks against a new mesh but that others may have promised themselves elsewhere. */
    record Ask() implements Verdict {}

    /** Form it. */
    record Found() implements Verdict {}

    /**
     * Look again later.
     *
     * @param why a sentence for people
     * @param mesh whether there is a mesh to wait for, however long that takes
     */
    record Wait(String why, boolean mesh) implements Verdict {}
  }

  private final Majority majority;
  private final boolean formsNew;
  private final Set<String> lost;
  private final Duration removal;

  /**
   * A rule by the node's settings.
   *
   * @param formsNew whether this node may form a mesh at all
   * @param lost names or addresses of nodes that will not come back
   * @param removal how long a part of a mesh that cannot go on may take to end
   */
  FormationRule(Majority majority, boolean formsNew, Set<String> lost, Duration removal) {
    this.majority = majority;
    this.formsNew = formsNew;
    this.lost = Set.copyOf(lost);
    this.removal = removal;
  }

  /**
   * Applies the rule.
   *
   * @param self this node's cluster address
   * @param nodes what is known of all nodes that are listed or remembered, this one among them
   * @param steady for how long all that has been so
   */
  Verdict judge(
      String self,
      FormationCandidates candidates,
      Map<String, ProbeResult> nodes,
      Duration steady) {
    List<String> members =
        nodes.keySet().stream().filter(node -> is(Standing.MEMBER, node, nodes)).sorted().toList();
    if (!members.isEmpty()) {
      return new Verdict.Join(members);
    }
    if (!formsNew) {
      return later("it reaches none, and forms none as actormesh.discovery.forms-new is off");
    }
    KnownMeshes known = new KnownMeshes(nodes, lost);
    List<String> unheard = unheard(candidates, known, nodes);
    if (known.crashed()) {
      if (!known.quorum(majority)) {
        return new Verdict.Wait("the last one may go on with " + known.missing(), true);
      }
      if (!unheard.isEmpty() && steady.compareTo(removal) < 0) {
        return new Verdict.Wait("the rest of the last one may still be ending: " + unheard, true);
      }
    } else if (!unheard.isEmpty()) {
      return new Verdict.Wait(
          "these nodes do not answer, and may know of one: " + unheard, !known.missing().isEmpty());
    } else if (!candidates.complete()) {
      return later(candidates.shortage());
    }
    return inTurn(self, candidates, order(candidates, known), nodes, steady);
  }

  private static Verdict inTurn(
      String self,
      FormationCandidates candidates,
      List<String> order,
      Map<String, ProbeResult> nodes,
      Duration steady) {
    int place = order.indexOf(self);
    if (place < 0) {
      return later("it is not listed, and only joins one");
    }
    List<String> before = order.subList(0, place);
    for (String first : before) {
      if (is(Standing.FREE, first, nodes)) {
        return later(first + " is to form one");
      }
    }
    if (!before.isEmpty() && steady.compareTo(candidates.firstsTurn()) < 0) {
      return later(before + " may still come to form one");
    }
    boolean promised =
        nodes.values().stream()
            .filter(answer -> answer.standing() == Standing.FREE)
            .allMatch(ProbeResult::promised);
    return promised ? new Verdict.Found() : new Verdict.Ask();
  }

  private static Verdict later(String why) {
    return new Verdict.Wait(why, false);
  }

  /** Those on the list, then those that are remembered. */
  private static List<String> order(FormationCandidates candidates, KnownMeshes known) {
    Set<String> order = new LinkedHashSet<>(candidates.nodes());
    known.addresses().forEach(order::add);
    known.returned().forEach(order::add);
    return new ArrayList<>(order);
  }

  /** Nodes that may belong to a mesh without this node's hearing of it. */
  private List<String> unheard(
      FormationCandidates candidates, KnownMeshes known, Map<String, ProbeResult> nodes) {
    return Stream.concat(
            Stream.concat(candidates.nodes().stream(), known.absentees())
                .filter(
                    node -> !is(Standing.FREE, node, nodes) && !is(Standing.ABSENT, node, nodes)),
            candidates.unanswered().stream())
        .filter(node -> !lost.contains(node))
        .distinct()
        .toList();
  }

  /** One that has not been asked yet may be anything. */
  private static boolean is(Standing standing, String node, Map<String, ProbeResult> nodes) {
    ProbeResult answer = nodes.get(node);
    return answer != null && answer.standing() == standing;
  }
}
