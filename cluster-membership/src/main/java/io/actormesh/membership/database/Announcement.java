package io.actormesh.membership.database;

import io.actormesh.membership.NodeId;
import java.util.Set;

/**
 * The row in which a process states which mesh runs its stateful services on a database.
 *
 * @param arbiter whether the process uses the database as its arbiter
 * @param services the singleton and keyed services that the process hosts
 * @param renewal a number that grows with each write of the row
 * @param protection the condition for continuing the mesh
 */
public record Announcement(
    NodeId process,
    String mesh,
    Stage stage,
    boolean arbiter,
    Set<String> services,
    long renewal,
    MeshProtection protection) {

  /** The stages of a process. The names are part of the stored format. */
  public enum Stage {
    /** The process is about to form a mesh. */
    FOUNDING,
    RUNNING,
    /** The process is a member of a mesh that has lost its majority. */
    WITHOUT_MAJORITY,
    /** The process runs no services. */
    STOPPED
  }
}
