package io.actormesh.runtime.controller;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outcome of a policy change.
 *
 * @param status whether the change was accepted
 * @param revision the effective revision, which is the new one if the change was accepted
 * @param nodes the number of nodes in the mesh
 * @param applied the names of the nodes that have applied the change
 * @param missing the nodes that have not applied the change, each with the reason; they apply it as
 *     soon as they can
 * @param kept the number of nodes that have saved a copy to disk, where it survives a restart of
 *     the whole mesh
 * @param problems the reasons why the change was rejected
 * @param warnings the warnings about the change, which are the same as in a preview
 */
public record PolicyOutcome(
    Status status,
    long revision,
    int nodes,
    List<String> applied,
    Map<String, String> missing,
    int kept,
    List<String> problems,
    List<String> warnings) {

  /** The result of a policy change request. */
  public enum Status {
    /** The change is stored and is effective on the nodes listed in {@link #applied}. */
    ACCEPTED,
    /** The policy's current revision is not the expected revision. */
    CONFLICT,
    /** The settings are invalid on at least one node. */
    INVALID,
    /** A majority of the nodes is not reachable, or the policy writer is unavailable. */
    UNAVAILABLE
  }

  public PolicyOutcome {
    applied = List.copyOf(applied);
    missing = Map.copyOf(missing);
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  /** Returns a copy that reports the problem, or else counts the database as every node's copy. */
  PolicyOutcome afterArchiving(Optional<String> problem) {
    return new PolicyOutcome(
        status,
        revision,
        nodes,
        applied,
        missing,
        problem.isEmpty() ? nodes : kept,
        problems,
        Stream.concat(warnings.stream(), problem.stream()).toList());
  }

  static PolicyOutcome rejected(Status status, long revision, List<String> problems) {
    return new PolicyOutcome(status, revision, 0, List.of(), Map.of(), 0, problems, List.of());
  }
}
