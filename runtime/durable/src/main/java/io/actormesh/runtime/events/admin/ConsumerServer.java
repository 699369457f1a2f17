package io.actormesh.runtime.events.admin;

import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.admin.ConsumerRequest.Reply;
import io.actormesh.runtime.events.admin.ConsumerRequest.Status;
import io.actormesh.runtime.events.topic.RelayProtocol;
import io.actormesh.runtime.failure.StageFailures;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** The actor that serves {@link ConsumerRequest}s from this node's database. */
public final class ConsumerServer {

  /** The name of the server's actor, which is the same on every node. */
  static final String NAME = "actormesh-consumer-admin";

  /**
   * The maximum total length of the keys and errors of a page. At three bytes per character, a
   * reply stays well below Artery's frame size of 256 KiB.
   */
  static final int MAX_PAGE_CHARS = 50_000;

  private final Consumers consumers;
  private final StoredDataAccess access;
  private final Map<String, WorkflowOperations> workflows;

  /** The latest query for the list of consumers. Only the actor accesses this field. */
  private @Nullable CompletableFuture<Reply> listing;

  private ConsumerServer(
      Consumers consumers, Map<String, WorkflowOperations> workflows, StoredDataAccess access) {
    this.access = access;
    this.workflows = workflows;
    this.consumers = consumers;
  }

  /**
   * Starts the server. An actor system can have only one.
   *
   * @param workflows the workflows of this node, by the names of their consumers
   */
  public static void start(
      ActorSystem<?> system,
      Consumers consumers,
      Map<String, WorkflowOperations> workflows,
      StoredDataAccess access) {
    ConsumerServer server = new ConsumerServer(consumers, workflows, access);
    var unused = PeerActors.serve(system, NAME, server::onRequest);
  }

  private void onRequest(ConsumerRequest request) {
    var unused =
        CompletableFuture.completedStage(request)
            .thenCompose(this::serve)
            .exceptionally(ConsumerServer::failure)
            .thenAccept(request.replyTo()::tell);
  }

  private CompletionStage<Reply> serve(ConsumerRequest request) {
    String name = request.consumer();
    String key = request.key();
    return switch (request.action()) {
      case LIST ->
          request.number() == ConsumerRequest.WITHOUT_COUNTS
              ? consumers.statusWithoutCounts().thenApply(Reply::ofConsumers)
              : list();
      case PARKED -> {
        int limit = (int) request.number();
        // The additional key reveals whether there is a next page.
        yield consumers.parked(name, key, limit + 1).thenApply(keys -> page(keys, limit));
      }
      case RETRY -> retry(name, key, request.number()).thenApply(Reply::ofCount);
      case SKIP ->
          consumers
              .skip(name, key, request.number())
              .thenApply(skipped -> Reply.ofCount(skipped ? 1 : 0));
      case PAUSE, RESUME, REDELIVER, REEVALUATE ->
          consumers
              .change(name, ConsumerChange.valueOf(request.action().name()), key, request.number())
              .thenApply(Reply::ofCount);
      case RETIRE -> consumers.remove(name).thenApply(done -> Reply.ofCount(0));
      case WORKFLOW ->
          workflow(name)
              .serve(Objects.requireNonNull(request.workflow()))
              .thenApply(Reply::ofWorkflow);
      case LANES -> lanes(name, Objects.requireNonNull(request.lanes()), request.origin());
    };
  }

  private CompletionStage<Integer> retry(String consumer, String key, long sequenceNumber) {
    if (sequenceNumber == 0) {
      return consumers.retry(consumer, key.isEmpty() ? null : key);
    }
    return consumers
        .query(consumer, (store, it) -> store.isFailingAt(it, key, sequenceNumber))
        .thenCompose(
            failing ->
                failing ? consumers.retry(consumer, key) : CompletableFuture.completedStage(0));
  }

  private WorkflowOperations workflow(String consumer) {
    WorkflowOperations workflow = workflows.get(consumer);
    if (workflow == null) {
      throw new IllegalStateException(
          "No node hosts the workflow of the consumer '"
              + consumer
              + "'. Deploy a release that hosts it");
    }
    return workflow;
  }

  private CompletionStage<Reply> lanes(
      String consumer, LaneRequest request, @Nullable CallOrigin origin) {
    if (origin == null) {
      return (request.concernsFailed()
              ? workflow(consumer).failed().serve(request)
              : LaneOperations.serve(consumers, consumer, request))
          .thenApply(Reply::ofLanes);
    }
    return consumers
        .query(consumer, (store, it) -> it.source().service())
        .thenCompose(
            source -> {
              boolean ownSubscription =
                  RelayProtocol.isSubscriptionName(consumer, source)
                      && RelayProtocol.subscriberOf(consumer, source).equals(origin.caller());
              String denial =
                  ownSubscription ? null : access.denial(source, request.operation(), origin);
              return denial == null
                  ? lanes(consumer, request, null)
                  : CompletableFuture.completedStage(Reply.failure(Status.FORBIDDEN, denial));
            });
  }

  /**
   * Shares a running query among concurrent requests, so that polling dashboards occupy at most one
   * connection while the database is slow.
   */
  private CompletionStage<Reply> list() {
    if (listing == null || listing.isDone()) {
      listing = consumers.status().thenApply(Reply::ofConsumers).toCompletableFuture();
    }
    return listing;
  }

  static Reply page(List<ParkedKey> keys, int limit) {
    int size = 0;
    int chars = 0;
    while (size < Math.min(limit, keys.size()) && chars < MAX_PAGE_CHARS) {
      chars += keys.get(size).key().length() + keys.get(size).error().length();
      size++;
    }
    String next = size < keys.size() ? keys.get(size - 1).key() : "";
    return Reply.ofKeys(List.copyOf(keys.subList(0, size)), next);
  }

  private static Reply failure(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    Status status = cause instanceof IllegalArgumentException ? Status.INVALID : Status.FAILED;
    return Reply.failure(
        status, cause.getMessage() == null ? cause.toString() : cause.getMessage());
  }
}
