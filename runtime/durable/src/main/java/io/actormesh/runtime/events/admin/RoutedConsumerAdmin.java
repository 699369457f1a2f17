package io.actormesh.runtime.events.admin;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerRequest.Action;
import io.actormesh.runtime.events.admin.ConsumerRequest.Reply;
import io.actormesh.runtime.events.admin.ConsumerRequest.Status;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.lane.LaneStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends each operation to a node that has the consumer's database. Services can use different
 * databases, so listing queries the {@linkplain Reporters reporter} of every service.
 */
public final class RoutedConsumerAdmin implements ConsumerAdmin {

  /** The timeout for listing. It is shorter than the request timeout of the dashboard. */
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);

  /** The timeout of other requests. It is long enough for a database statement to time out. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final Duration OVERRUNS_TIMEOUT = Duration.ofSeconds(1);

  private final PeerActors<ConsumerRequest> servers;
  private final Supplier<RegistrySnapshot> registry;

  public RoutedConsumerAdmin(ActorSystem<?> system, Supplier<RegistrySnapshot> registry) {
    this.servers = new PeerActors<>(system, ConsumerServer.NAME);
    this.registry = registry;
  }

  @Override
  public CompletionStage<Listing> list() {
    return list(0);
  }

  @Override
  public CompletionStage<Listing> listWithoutCounts() {
    return list(ConsumerRequest.WITHOUT_COUNTS);
  }

  private CompletionStage<Listing> list(long number) {
    Map<NodeEntry, CompletableFuture<Reply>> replies = new LinkedHashMap<>();
    for (NodeEntry reporter : Reporters.byService(registry.get()).values()) {
      var unused =
          replies.computeIfAbsent(
              reporter,
              node ->
                  ask(node.id().address(), Action.LIST, "", "", number, null)
                      .toCompletableFuture());
    }
    return CompletableFuture.allOf(replies.values().toArray(CompletableFuture[]::new))
        .thenApply(all -> merge(replies));
  }

  private static Listing merge(Map<NodeEntry, CompletableFuture<Reply>> replies) {
    Map<String, Registered> consumers = new HashMap<>();
    Map<String, String> missing = new TreeMap<>();
    replies.forEach(
        (node, completed) -> {
          Reply reply = completed.getNow(Reply.ofCount(0));
          if (reply.status() != Status.OK) {
            missing.put(node.node().name(), reply.problem());
          }
          for (ConsumerStatus status : reply.consumers()) {
            // A host of the source is certain to use the database that receives the events.
            if (node.services().containsKey(status.service())
                || !consumers.containsKey(status.name())) {
              consumers.put(status.name(), new Registered(status, node.id().address()));
            }
          }
        });
    List<Registered> sorted =
        consumers.values().stream()
            .sorted(Comparator.comparing(each -> each.status().name()))
            .toList();
    return new Listing(sorted, missing);
  }

  @Override
  public CompletionStage<Page> parked(Registered consumer, String after, int limit) {
    return send(validatePage(after, limit), consumer, Action.PARKED, after, limit)
        .thenApply(reply -> new Page(reply.keys(), reply.next()));
  }

  @Override
  public CompletionStage<Integer> retry(Registered consumer, String key, long sequenceNumber) {
    return send(validateUnlessEmpty("key", key), consumer, Action.RETRY, key, sequenceNumber)
        .thenApply(Reply::count);
  }

  @Override
  public CompletionStage<Boolean> skip(Registered consumer, String key, long sequenceNumber) {
    return send(HeldPartitions.validateKey("key", key), consumer, Action.SKIP, key, sequenceNumber)
        .thenApply(reply -> reply.count() > 0);
  }

  @Override
  public CompletionStage<Done> retire(Registered consumer) {
    return send(Optional.empty(), consumer, Action.RETIRE, "", 0)
        .thenApply(reply -> Done.getInstance());
  }

  @Override
  public CompletionStage<Integer> change(
      Registered consumer, ConsumerChange change, String key, long sequenceNumber) {
    boolean needsKey = change == ConsumerChange.REDELIVER || change == ConsumerChange.REEVALUATE;
    return send(
            needsKey ? HeldPartitions.validateKey("key", key) : Optional.empty(),
            consumer,
            Action.valueOf(change.name()),
            key,
            sequenceNumber)
        .thenApply(Reply::count);
  }

  @Override
  public CompletionStage<WorkflowRequest.Reply> workflow(
      Registered consumer, WorkflowRequest request) {
    Optional<String> problem = request.validate();
    return problem.isPresent()
        ? CompletableFuture.failedStage(new IllegalArgumentException(problem.get()))
        : ask(consumer.address(), Action.WORKFLOW, consumer.status().name(), "", 0, request)
            .thenApply(reply -> requireNonNull(orThrow(reply).workflow()));
  }

  @Override
  public CompletionStage<LaneRequest.Reply> lanes(Registered consumer, LaneRequest request) {
    return lanes(consumer.status().service(), consumer.status().name(), request, null);
  }

  /**
   * Sends a request to a node that runs the consumer, because only that knows the declared limits.
   */
  CompletionStage<LaneRequest.Reply> lanes(
      String service, String consumer, LaneRequest request, @Nullable CallOrigin origin) {
    Optional<String> problem = request.validate();
    if (problem.isPresent()) {
      return CompletableFuture.failedStage(new IllegalArgumentException(problem.get()));
    }
    List<NodeEntry> nodes = Reporters.running(registry.get(), service, consumer);
    if (nodes.isEmpty()) {
      return CompletableFuture.failedStage(
          new IllegalStateException(
              "No node runs the consumer '" + consumer + "'. Retry when one has started"));
    }
    return ask(
            nodes.get(0).id().address(),
            TIMEOUT,
            replyTo ->
                new ConsumerRequest(Action.LANES, consumer, "", 0, null, request, origin, replyTo))
        .thenApply(
            reply -> {
              if (reply.status() == Status.FORBIDDEN) {
                throw MeshFailure.of(
                    FailureDetail.of(
                        FailureCode.FORBIDDEN, service, request.operation(), reply.problem()));
              }
              return requireNonNull(orThrow(reply).lanes());
            })
        .thenCompose(reply -> withOverruns(reply, consumer, nodes.subList(1, nodes.size())));
  }

  /** Adds the overruns of the other nodes. A node that does not reply in time adds none. */
  private CompletionStage<LaneRequest.Reply> withOverruns(
      LaneRequest.Reply page, String consumer, List<NodeEntry> others) {
    CompletionStage<LaneRequest.Reply> sum = CompletableFuture.completedStage(page);
    if (page.lanes().isEmpty()) {
      return sum;
    }
    LaneRequest request =
        LaneRequest.overruns(page.lanes().stream().map(LaneStatus::name).toList());
    for (NodeEntry node : others) {
      sum =
          sum.thenCombine(
              ask(
                  node.id().address(),
                  OVERRUNS_TIMEOUT,
                  replyTo ->
                      new ConsumerRequest(
                          Action.LANES, consumer, "", 0, null, request, null, replyTo)),
              (total, reply) ->
                  reply.lanes() == null ? total : total.plus(reply.lanes().overruns()));
    }
    return sum;
  }

  static Optional<String> validatePage(String after, int limit) {
    return limit < 1 || limit > MAX_LIMIT
        ? Optional.of("limit: " + limit + " (expected: 1 to " + MAX_LIMIT + ")")
        : validateUnlessEmpty("after", after);
  }

  private static Optional<String> validateUnlessEmpty(String name, String key) {
    return key.isEmpty() ? Optional.empty() : HeldPartitions.validateKey(name, key);
  }

  private CompletionStage<Reply> send(
      Optional<String> problem, Registered consumer, Action action, String key, long number) {
    return problem.isPresent()
        ? CompletableFuture.failedStage(new IllegalArgumentException(problem.get()))
        : ask(consumer.address(), action, consumer.status().name(), key, number, null)
            .thenApply(RoutedConsumerAdmin::orThrow);
  }

  private CompletionStage<Reply> ask(
      String address,
      Action action,
      String consumer,
      String key,
      long number,
      @Nullable WorkflowRequest workflow) {
    return ask(
        address,
        action == Action.LIST ? LIST_TIMEOUT : TIMEOUT,
        replyTo ->
            new ConsumerRequest(action, consumer, key, number, workflow, null, null, replyTo));
  }

  private CompletionStage<Reply> ask(
      String address, Duration timeout, Function<ActorRef<Reply>, ConsumerRequest> request) {
    String noReply =
        "The node at " + address + " did not reply within " + timeout.toSeconds() + " s";
    return servers
        .at(address)
        .ask(request, timeout)
        .exceptionally(failure -> Reply.failure(Status.FAILED, noReply));
  }

  private static Reply orThrow(Reply reply) {
    return switch (reply.status()) {
      case OK -> reply;
      case INVALID, FORBIDDEN -> throw new IllegalArgumentException(reply.problem());
      case FAILED ->
          throw new IllegalStateException(reply.problem() + ". The request can be retried");
    };
  }
}
