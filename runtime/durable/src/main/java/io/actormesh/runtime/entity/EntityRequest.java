package io.actormesh.runtime.entity;

import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.entity.verify.VerificationPage;
import io.actormesh.runtime.policy.OperationNames;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A request to perform an {@link Entities} operation on a node that hosts the service. The class
 * and component names are part of the wire format.
 *
 * @param key the entity's key; for {@link Action#KEYS}, the last key of the previous page
 * @param name the name of a reminder, the consumer that erases a key after its event {@code from},
 *     the cursor of a verification, or an empty string
 * @param origin the caller, or null for the admin port, which has its own roles
 * @hidden
 */
@ApiStatus.Internal
public record EntityRequest(
    Action action,
    String service,
    String key,
    String name,
    long from,
    int limit,
    @Nullable CallOrigin origin,
    ActorRef<Reply> replyTo)
    implements ControlMessage {

  /**
   * The methods of {@link Entities}, and the expiry of an entity.
   *
   * @hidden
   */
  public enum Action {
    KEYS,
    EVENTS,
    PASSIVATE,
    ERASE,
    VERIFY,
    REMINDERS,
    CANCEL_REMINDER,
    RELEASE_KEYS,
    EXPIRE;

    /** Returns the name of the operation in access rules. */
    String operation() {
      return this == KEYS || this == EVENTS || this == REMINDERS
          ? OperationNames.READ_ENTITIES
          : OperationNames.MANAGE_ENTITIES;
    }
  }

  /**
   * The outcome of a request.
   *
   * @hidden
   */
  public enum Status {
    OK,
    /** The request is invalid. */
    INVALID,
    /** An access rule denies the request's origin. */
    FORBIDDEN,
    /** The database or the entity's behavior failed. */
    FAILED,
    /** The key has moved, so the request must be sent to its new node. */
    MOVED
  }

  /**
   * The reply to any action. Components that the action does not use are empty or zero.
   *
   * @param problem the error message if the status is not {@link Status#OK}
   * @param count the number of deleted rows
   * @hidden
   */
  public record Reply(
      Status status,
      String problem,
      List<String> keys,
      List<EntityEvent> events,
      List<EntityReminder> reminders,
      int count,
      @Nullable VerificationPage verification)
      implements ControlMessage {

    /** Returns whether the erasure needs another run. */
    boolean continuesErasure() {
      return problem.equals(LocalEntities.ERASURE_CONTINUES);
    }

    static Reply failure(Status status, String problem) {
      return new Reply(status, problem, List.of(), List.of(), List.of(), 0, null);
    }

    static Reply ofKeys(List<String> keys) {
      return new Reply(Status.OK, "", keys, List.of(), List.of(), 0, null);
    }

    static Reply ofEvents(List<EntityEvent> events) {
      return new Reply(Status.OK, "", List.of(), events, List.of(), 0, null);
    }

    static Reply ofReminders(List<EntityReminder> reminders) {
      return new Reply(Status.OK, "", List.of(), List.of(), reminders, 0, null);
    }

    static Reply ofCount(int count) {
      return new Reply(Status.OK, "", List.of(), List.of(), List.of(), count, null);
    }

    static Reply ofVerification(VerificationPage page) {
      return new Reply(Status.OK, "", List.of(), List.of(), List.of(), 0, page);
    }

    /** Returns a copy of this reply whose count includes the rows deleted by an earlier attempt. */
    Reply plus(int deleted) {
      return new Reply(status, problem, keys, events, reminders, count + deleted, verification);
    }
  }
}
