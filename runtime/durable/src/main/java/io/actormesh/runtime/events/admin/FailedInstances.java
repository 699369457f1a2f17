package io.actormesh.runtime.events.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.actormesh.runtime.client.Bookkeeping;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.admin.LaneRequest.Owner;
import io.actormesh.runtime.events.admin.LaneRequest.Reply;
import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.state.FailedIndex;
import io.actormesh.runtime.state.FailedIndex.Extent;
import io.actormesh.runtime.state.FailedIndex.Row;
import io.actormesh.runtime.workflow.LaneProtocol.ChangeTurn;
import io.actormesh.runtime.workflow.LaneProtocol.ContinueRetry;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * Lists and retries the failed instances of a workflow on a node that hosts it. Thread-safe.
 *
 * <p>A bulk retry covers the failures up to an ordinal, which excludes an instance that fails
 * again. A reminder stores its progress, so it outlasts the request and the node.
 */
public record FailedInstances(
    String workflow,
    Consumers consumers,
    Supplier<ServiceClient<Command>> clients,
    Supplier<Reminders<Command>> reminders,
    InstantSource clock) {

  /** The prefix of the reminder's key. The end of an instance removes the reminders of its ID. */
  private static final String KEY_PREFIX = "actormesh:retry-failed:";

  private static final int BATCH_SIZE = 64;
  private static final Duration CALL_DEADLINE = Duration.ofSeconds(4);

  /** The time after which a bulk retry stores its progress, and continues in another call. */
  private static final Duration SLICE = Duration.ofSeconds(1);

  /** Later passes visit the instances that have not replied, after 2 s to 17 minutes. */
  private static final int MAX_PASSES = 11;

  /** The progress of a bulk retry, with the components of {@link ContinueRetry}. */
  private record Progress(String lane, long after, long upTo, int pass) {}

  /** Serves any valid request for the workflow's lanes. */
  public CompletionStage<Reply> serve(LaneRequest request) {
    return switch (request.action()) {
      case LIST_FAILED -> list(request.lane(), request.cursor(), request.limit());
      case RETRY_FAILED ->
          retryAll(request.lane(), request.revision())
              .thenCombine(
                  owner(List.of()),
                  (count, owner) ->
                      new Reply(owner, List.of(), List.of(), "", count, 0, false, Map.of()));
      case LIST, STATUS, LIMIT, PAUSE, RESUME, OVERRUNS ->
          LaneOperations.serve(consumers, WorkflowProtocol.consumerOf(workflow), request);
    };
  }

  private CompletionStage<Reply> list(String lane, String cursor, int limit) {
    long after = cursor.isEmpty() ? 0 : Long.parseLong(cursor);
    return query(index -> index.lastOrdinal(workflow, lane))
        .thenCompose(
            revision ->
                // The additional row reveals whether there is a next page.
                query(index -> index.page(workflow, lane, after, revision, limit + 1))
                    .thenCompose(rows -> page(rows, limit, revision)));
  }

  private CompletionStage<Owner> owner(List<FailedInstance> listed) {
    String name = WorkflowProtocol.consumerOf(workflow);
    return consumers.query(
        name, (store, it) -> new LaneOperations(store, it, consumers.lanes(name)).owner(listed));
  }

  private CompletionStage<Reply> page(List<Row> rows, int limit, long revision) {
    List<FailedInstance> page = new ArrayList<>();
    int chars = 0;
    while (page.size() < Math.min(limit, rows.size()) && chars < ConsumerServer.MAX_PAGE_CHARS) {
      FailedInstance it = rows.get(page.size()).failure().instance();
      // The fields without text take about 100 bytes, and a character up to 3.
      chars +=
          35 + it.id().length() + it.lane().length() + it.step().length() + it.error().length();
      page.add(it);
    }
    String next =
        page.size() < rows.size() ? Long.toString(rows.get(page.size() - 1).ordinal()) : "";
    return owner(page)
        .thenApply(owner -> new Reply(owner, List.of(), page, next, 0, revision, false, Map.of()));
  }

  /**
   * Starts a bulk retry, and returns the number of instances that it covers. Without a revision,
   * the request joins a running retry, so that repeating it retries no instance twice.
   */
  private CompletionStage<Long> retryAll(String lane, String revision) {
    if (!revision.isEmpty()) {
      return start(lane, Long.parseLong(revision));
    }
    return query(index -> remaining(index, lane))
        .thenCompose(
            remaining -> remaining > 0 ? completedStage(remaining) : start(lane, Long.MAX_VALUE));
  }

  /** Counts the instances that a running first pass has still to retry. */
  private long remaining(FailedIndex index, String lane) {
    return index.reminders(workflow, KEY_PREFIX + lane).stream()
        .filter(name -> name.matches("[0-9]{1,18}"))
        .mapToLong(upTo -> index.extent(workflow, lane, Long.parseLong(upTo)).count())
        .sum();
  }

  private CompletionStage<Long> start(String lane, long upTo) {
    return query(index -> index.extent(workflow, lane, upTo)).thenCompose(all -> start(lane, all));
  }

  /** Runs the first slice before it replies, so that a small retry has then taken effect. */
  private CompletionStage<Long> start(String lane, Extent all) {
    Progress first = new Progress(lane, 0, all.last(), 0);
    return all.count() == 0
        ? completedStage(0L)
        : remind(first, SLICE.multipliedBy(2))
            // After a failure, the reminder repeats the slice.
            .thenCompose(stored -> runSlice(first).handle((done, failure) -> all.count()));
  }

  /** Runs the next slice of a bulk retry. */
  public CompletionStage<Done> proceed(ContinueRetry retry) {
    return runSlice(new Progress(retry.lane(), retry.after(), retry.upTo(), retry.pass()));
  }

  private CompletionStage<Done> runSlice(Progress from) {
    return runBatch(from, clock.instant().plus(SLICE));
  }

  private CompletionStage<Done> runBatch(Progress at, Instant sliceEnd) {
    return query(index -> index.page(workflow, at.lane(), at.after(), at.upTo(), BATCH_SIZE))
        .thenCompose(
            rows -> {
              if (rows.isEmpty()) {
                return endPass(at);
              }
              var next =
                  new Progress(
                      at.lane(), rows.get(rows.size() - 1).ordinal(), at.upTo(), at.pass());
              return CompletableFuture.allOf(
                      rows.stream().map(this::retry).toArray(CompletableFuture<?>[]::new))
                  // An instance that has not replied stays in the index for the next pass.
                  .handle((all, failure) -> clock.instant().isBefore(sliceEnd))
                  .thenCompose(
                      hasTime -> hasTime ? runBatch(next, sliceEnd) : remind(next, Duration.ZERO));
            });
  }

  private CompletableFuture<Optional<Phase>> retry(Row row) {
    return Bookkeeping.of(clients.get())
        .withDeadline(CALL_DEADLINE)
        .ask(
            ChangeTurn::new,
            row.failure().instance().id(),
            row.failure().turn(),
            Optional.<String>empty());
  }

  private CompletionStage<Done> endPass(Progress at) {
    Progress next = new Progress(at.lane(), 0, at.upTo(), at.pass() + 1);
    return query(index -> index.page(workflow, at.lane(), 0, at.upTo(), 1))
        .thenCompose(
            missed ->
                missed.isEmpty() || next.pass() == MAX_PASSES
                    ? completedStage(Done.done())
                    : remind(next, Duration.ofSeconds(1L << next.pass())));
  }

  private CompletionStage<Done> remind(Progress at, Duration delay) {
    return reminders
        .get()
        .<Done>at(
            at.upTo() + (at.pass() == 0 ? "" : "-missed"),
            clock.instant().plus(delay),
            replyTo ->
                new ContinueRetry(
                    KEY_PREFIX + at.lane(), at.lane(), at.after(), at.upTo(), at.pass(), replyTo));
  }

  private <T> CompletionStage<T> query(Function<FailedIndex, T> query) {
    return consumers.query(
        WorkflowProtocol.consumerOf(workflow),
        (store, it) -> query.apply(store.workflows().failed()));
  }
}
