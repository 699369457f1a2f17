package io.actormesh.membership.database;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement.Stage;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Decides whether a process may form a mesh, given the announcements in its database. A founder
 * writes its own announcement before it reads the others, so of two concurrent founders at least
 * one sees the other. The one with the lower ID proceeds. This class is not thread-safe.
 */
public final class FoundingRule {

  /** The next action of a founder. */
  public sealed interface Decision {
    record Proceed() implements Decision {}

    /** The reason is a clause. */
    record Wait(String reason) implements Decision {}

    /** The problem and the fix are sentences. */
    record Refuse(String problem, String fix) implements Decision {}
  }

  static final Decision PROCEED = new Decision.Proceed();
  static final Decision CHECKING =
      new Decision.Wait("this node is checking whether another mesh uses its database");

  private final NodeId self;
  private final DatabaseUse use;
  private final Map<NodeId, Long> firstRenewals = new HashMap<>();
  private boolean candidate;
  private boolean cleared;

  FoundingRule(NodeId self, DatabaseUse use) {
    this.self = self;
    this.use = use;
  }

  /** Returns whether this process must announce that it is about to form a mesh. */
  boolean isCandidate() {
    return candidate;
  }

  /** Withdraws the candidacy. */
  void reset() {
    candidate = false;
    cleared = false;
  }

  /**
   * Evaluates one read.
   *
   * @param announced whether this process had announced its candidacy before the read
   */
  Decision evaluate(List<Entry> entries, boolean announced) {
    Decision running = evaluateRunning(entries);
    if (!running.equals(PROCEED)) {
      reset();
      return running;
    }
    List<Announcement> founders = rivals(entries);
    if (!cleared) {
      candidate = founders.stream().allMatch(rival -> self.compareTo(rival.process()) < 0);
      cleared = announced && founders.isEmpty();
    }
    if (cleared) {
      return PROCEED;
    }
    return founders.isEmpty()
        ? CHECKING
        : new Decision.Wait(
            addresses(founders) + " may be about to form a mesh with the same services");
  }

  /**
   * Evaluates only the meshes that have formed. A mesh counts as running once a member has renewed
   * its announcement between two reads.
   */
  Decision evaluateRunning(List<Entry> entries) {
    List<Announcement> members =
        rivals(entries).stream().filter(rival -> rival.stage() != Stage.FOUNDING).toList();
    for (Announcement member : members) {
      if (firstRenewals.computeIfAbsent(member.process(), any -> member.renewal())
          != member.renewal()) {
        return refuse(members.stream().filter(each -> each.mesh().equals(member.mesh())).toList());
      }
    }
    return members.isEmpty()
        ? PROCEED
        : new Decision.Wait(
            addresses(members) + " may still run the same services on the database");
  }

  private List<Announcement> rivals(List<Entry> entries) {
    return entries.stream()
        .filter(entry -> !entry.expired())
        .map(Entry::announcement)
        .filter(other -> !other.process().equals(self) && other.stage() != Stage.STOPPED)
        .filter(this::isRival)
        .toList();
  }

  private boolean isRival(Announcement other) {
    if (other.mesh().equals(use.mesh())) {
      // The arbiter, or the rules for a recovery, decide which nodes continue such a mesh.
      if ((use.arbiter() && other.arbiter()) || other.stage() == Stage.WITHOUT_MAJORITY) {
        return false;
      }
      // This node's row in the arbiter would prevent the other mesh from switching to the arbiter.
      if (use.arbiter()) {
        return true;
      }
    }
    return !Collections.disjoint(use.hosted(), other.services());
  }

  private Decision refuse(List<Announcement> members) {
    Announcement first = members.get(0);
    TreeSet<String> shared = new TreeSet<>();
    members.forEach(member -> shared.addAll(member.services()));
    shared.retainAll(use.hosted());
    String name =
        first.mesh().equals(use.mesh())
            ? ""
            : "actormesh.cluster.name to '" + first.mesh() + "' and ";
    String discovery = first.arbiter() ? "MESH_ARBITER to postgresql" : "MESH_SEEDS to its nodes";
    return new Decision.Refuse(
        "This node cannot form a mesh, because the mesh '"
            + first.mesh()
            + "' with the nodes "
            + addresses(members)
            + (shared.isEmpty() ? " already runs" : " already runs " + String.join(", ", shared))
            + (" on the database " + use.location() + "."),
        "Give this node its own database or schema in actormesh.state.url (MESH_STATE_URL), or stop"
            + " that mesh first. To join that mesh instead, set "
            + name
            + discovery
            + ".");
  }

  private static List<String> addresses(List<Announcement> processes) {
    return processes.stream().map(each -> each.process().address()).distinct().sorted().toList();
  }
}
