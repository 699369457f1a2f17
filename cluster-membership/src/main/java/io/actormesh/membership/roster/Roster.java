package io.actormesh.membership.roster;

import io.actormesh.membership.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A record outside the mesh of every process that may be a member. A process adds itself before it
 * joins or forms a mesh, and all changes are compare-and-set operations. The stages fail with a
 * {@link io.actormesh.membership.MembershipException} if the platform is unavailable.
 */
public interface Roster {

  /** The status of a process according to the platform. */
  enum Status {
    /** A process runs in its place, which may be a later one. */
    RUNNING,
    STOPPED,
    /** This process has taken its place. */
    REPLACED,
    /** The platform has forgotten it, which proves nothing. */
    UNKNOWN
  }

  /** A recorded process, and the name of its node. */
  record Entry(NodeId process, String name, Status status) {}

  /**
   * The next content of the roster.
   *
   * @param kept the other processes that remain
   */
  record Change(Set<NodeId> kept, Role role) {}

  /** This process's part in the next content. */
  enum Role {
    NONE,
    MEMBER,
    FOUNDER
  }

  /** The operation that replaces one version of the roster. */
  @FunctionalInterface
  interface Writer {
    /** Applies a change, and returns false instead if the roster has changed since it was read. */
    CompletionStage<Boolean> write(Change change);
  }

  /**
   * One version of the roster.
   *
   * @param id a value that changes if the roster is deleted
   * @param founder the process that was last allowed to form a mesh
   */
  record Snapshot(String id, List<Entry> entries, @Nullable NodeId founder, Writer writer) {}

  /**
   * Reads the roster. The result is empty if this node is not meant to use one.
   *
   * @param withStatus whether to look the processes up. Otherwise, their status may be unknown
   */
  CompletionStage<Optional<Snapshot>> read(boolean withStatus);

  /** Looks in the background for processes that the platform forgets right after they stop. */
  void watch();
}
