package io.actormesh.runtime.events.admin;

import io.actormesh.router.keyed.HeldPartitions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request for the instances of a workflow. The component names are part of the wire
 * format.
 *
 * @param id the instance's ID; for a list, the last ID of the previous page
 * @param limit the page size of a list
 * @param step the step at which the instance must be for a change, or an empty string for any step
 * @param reason the reason for a cancellation or an outcome
 * @param failedAt the time of the failure that a retry requires, or null for any failure
 */
public record WorkflowRequest(
    Action action, String id, int limit, String step, String reason, @Nullable Instant failedAt) {

  private static final int MAX_REASON_LENGTH = 500;

  /** The operations. */
  public enum Action {
    LIST,
    LIST_STUCK,
    SHOW,
    RETRY,
    CANCEL,
    RESOLVE_SUCCEEDED,
    RESOLVE_REJECTED
  }

  /**
   * The reply to any action.
   *
   * @param instances a page of a list, or the requested instance unless it does not exist
   * @param next the ID after which the next page starts, or an empty string
   * @param refusal the reason why a change does not apply to the instance, or an empty string
   */
  public record Reply(List<WorkflowReport> instances, String next, String refusal) {}

  /** Returns the request for a page of the unfinished or of the stuck instances. */
  public static WorkflowRequest list(boolean onlyStuck, String after, int limit) {
    return new WorkflowRequest(
        onlyStuck ? Action.LIST_STUCK : Action.LIST, after, limit, "", "", null);
  }

  boolean isList() {
    return action == Action.LIST || action == Action.LIST_STUCK;
  }

  /** Returns the problem of an invalid request. */
  Optional<String> validate() {
    if (reason.length() > MAX_REASON_LENGTH) {
      return Optional.of(
          "reason: "
              + reason.length()
              + " characters (expected: at most "
              + MAX_REASON_LENGTH
              + ")");
    }
    return isList()
        ? RoutedConsumerAdmin.validatePage(id, limit)
        : HeldPartitions.validateKey("id", id);
  }
}
