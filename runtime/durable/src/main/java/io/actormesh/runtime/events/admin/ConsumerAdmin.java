package io.actormesh.runtime.events.admin;

import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The operator's view of all consumers of a mesh. It works on any node, including one without a
 * database. Thread-safe.
 *
 * <p>A returned stage fails with {@link IllegalArgumentException} if the request is invalid, and
 * with {@link IllegalStateException} if a node or the database is unavailable. All methods are safe
 * to retry.
 */
public interface ConsumerAdmin {

  /** The maximum page size. */
  int MAX_LIMIT = 500;

  /**
   * A registered consumer.
   *
   * @param address the cluster address of a node whose database contains the consumer
   */
  record Registered(ConsumerStatus status, String address) {}

  /**
   * The registered consumers of a mesh.
   *
   * @param consumers the consumers, ordered by name
   * @param missing the nodes that failed to list the consumers in their database, each with the
   *     reason
   */
  record Listing(List<Registered> consumers, Map<String, String> missing) {

    /** The listing of a mesh without consumers. */
    public static final Listing EMPTY = new Listing(List.of(), Map.of());

    /**
     * Returns the consumers that run the steps of a workflow, whose name is that of the service.
     */
    public List<Registered> workflows() {
      return consumers.stream().filter(each -> each.status().instances() != null).toList();
    }
  }

  /**
   * A page of parked keys. It can be shorter than the limit if the errors are long.
   *
   * @param next the value of {@code after} for the next page, or an empty string on the last page
   */
  record Page(List<ParkedKey> keys, String next) {}

  /** Lists the consumers. The stage completes normally even if a node or a database fails. */
  CompletionStage<Listing> list();

  /**
   * Lists the consumers in order to find one by its name. Their counts are not read, so a large
   * backlog does not delay the result.
   */
  CompletionStage<Listing> listWithoutCounts();

  /**
   * Returns a page of the keys whose first pending event has failed.
   *
   * @param after the {@link Page#next} of the previous page, or an empty string for the first page
   * @param limit the page size, from 1 to {@link #MAX_LIMIT}
   */
  CompletionStage<Page> parked(Registered consumer, String after, int limit);

  /**
   * Ends the backoff of a parked key, and returns the number of affected keys.
   *
   * @param key a key, or an empty string for all parked keys
   * @param sequenceNumber the event at which the key must be parked, or 0 for any event
   */
  CompletionStage<Integer> retry(Registered consumer, String key, long sequenceNumber);

  /**
   * Acknowledges an event without delivering it. Returns false if the key is not parked at that
   * event.
   */
  CompletionStage<Boolean> skip(Registered consumer, String key, long sequenceNumber);

  /** Deletes the registration and the pending events of a consumer that no node runs. */
  CompletionStage<Done> retire(Registered consumer);

  /** Applies a change, and returns the number of affected events or keys. */
  CompletionStage<Integer> change(
      Registered consumer, ConsumerChange change, String key, long sequenceNumber);

  /** Lists, shows or changes instances of the workflow whose steps the consumer runs. */
  CompletionStage<WorkflowRequest.Reply> workflow(Registered consumer, WorkflowRequest request);

  /** Lists or changes the lanes of a consumer, or the failed instances of its workflow. */
  CompletionStage<LaneRequest.Reply> lanes(Registered consumer, LaneRequest request);
}
