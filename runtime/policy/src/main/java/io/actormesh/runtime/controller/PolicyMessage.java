package io.actormesh.runtime.controller;

import io.actormesh.membership.registry.ControlMessage;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The messages between the policy keepers and the policy writer. The class names are part of the
 * wire format.
 */
sealed interface PolicyMessage extends ControlMessage {

  /**
   * A keeper's request to the writer to change a policy. The responses repeat its {@code number}.
   */
  record Wanted(long number, PolicyChange change, ActorRef<PolicyKeeper.Command> replyTo)
      implements PolicyMessage, PolicyWriter.Command {}

  /** The writer's acknowledgment of a change request, after which the keeper stops resending it. */
  record Taken(long number) implements PolicyMessage, PolicyKeeper.Command {}

  /** The writer's response with the outcome of a change request. */
  record Done(long number, PolicyOutcome outcome) implements PolicyMessage, PolicyKeeper.Command {}

  /** The writer's request to every node to validate a policy before it is stored. */
  record Prepare(long round, StoredPolicy policy, ActorRef<PolicyWriter.Command> replyTo)
      implements PolicyMessage, PolicyKeeper.Command {}

  /**
   * A request to every node to preview a policy change. The response repeats its {@code number}.
   */
  record Foresee(long number, String name, String text, ActorRef<PolicyKeeper.Command> replyTo)
      implements PolicyMessage, PolicyKeeper.Command {}

  /**
   * A node's response to {@link Foresee}, with its preview of the change.
   *
   * @param address the cluster address of the responding node
   */
  record Foreseen(long number, String address, PolicyPreview preview)
      implements PolicyMessage, PolicyKeeper.Command {}

  /** The writer's request to every node to apply a policy. */
  record Apply(long round, StoredPolicy policy, ActorRef<PolicyWriter.Command> replyTo)
      implements PolicyMessage, PolicyKeeper.Command {}

  /**
   * A node's response to {@link Prepare} or {@link Apply}. The request succeeded if there are no
   * problems.
   *
   * @param address the cluster address of the responding node
   * @param warnings the warnings about the policy; set only in response to {@link Prepare}
   * @param kept whether the node has saved the policy to disk
   */
  record Answer(
      long round, String address, List<String> problems, List<String> warnings, boolean kept)
      implements PolicyMessage, PolicyWriter.Command {

    public Answer {
      problems = List.copyOf(problems);
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * The revisions that a node has. The recipient sends a {@link Revision} for each policy of which
   * it has a later one.
   *
   * @param address the cluster address of the sender
   * @param orders the {@link StoredPolicy#order()} of each policy, by name
   * @param request whether the recipient then responds with its own digest
   */
  record Digest(String address, long incarnation, Map<String, Long> orders, boolean request)
      implements PolicyMessage, PolicyKeeper.Command {
    public Digest {
      orders = Map.copyOf(orders);
    }
  }

  /** A policy that a {@link Digest} lacked. Policies are sent separately to fit the frame size. */
  record Revision(StoredPolicy policy) implements PolicyMessage, PolicyKeeper.Command {}
}
