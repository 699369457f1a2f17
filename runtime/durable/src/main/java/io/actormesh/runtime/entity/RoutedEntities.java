package io.actormesh.runtime.entity;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.client.ScopedStages;
import io.actormesh.runtime.entity.EntityRequest.Action;
import io.actormesh.runtime.entity.EntityRequest.Reply;
import io.actormesh.runtime.entity.EntityRequest.Status;
import io.actormesh.runtime.entity.verify.VerificationCursor;
import io.actormesh.runtime.entity.verify.VerificationPage;
import io.actormesh.runtime.entity.verify.VerificationPage.Result;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.Patterns;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Routes each entity operation to the node that owns the key, or to any node that hosts the service
 * if the operation only needs the database.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class RoutedEntities implements Entities {

  /**
   * The request timeout. It is long enough for a busy actor to finish its calls and for a database
   * statement to time out.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /**
   * The maximum number of attempts. A planned partition handoff completes well within this limit.
   */
  private static final int MAX_ATTEMPTS = 20;

  /** The timeout for a page of a verification, which a host sends after 2 seconds. */
  private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(7);

  private static final Duration RETRY_DELAY = Duration.ofMillis(250);

  private final ActorSystem<?> system;
  private final Supplier<RegistrySnapshot> registry;
  private final Supplier<Optional<String>> missingMajority;
  private final String service;
  private final Predicate<String> defersErasure;
  private final @Nullable Supplier<CallOrigin> origin;

  public RoutedEntities(
      ActorSystem<?> system,
      Supplier<RegistrySnapshot> registry,
      Supplier<Optional<String>> missingMajority,
      String service) {
    this(system, registry, missingMajority, service, key -> false, null);
  }

  private RoutedEntities(
      ActorSystem<?> system,
      Supplier<RegistrySnapshot> registry,
      Supplier<Optional<String>> missingMajority,
      String service,
      Predicate<String> defersErasure,
      @Nullable Supplier<CallOrigin> origin) {
    this.origin = origin;
    this.defersErasure = defersErasure;
    this.system = system;
    this.registry = registry;
    this.missingMajority = missingMajority;
    this.service = service;
  }

  @Override
  public CompletionStage<List<String>> keys(String after, int limit) {
    return send(Action.KEYS, after, "", 0, limit).thenApply(Reply::keys);
  }

  @Override
  public CompletionStage<List<EntityEvent>> events(String key, long from, int limit) {
    return send(Action.EVENTS, key, "", from, limit).thenApply(Reply::events);
  }

  @Override
  public CompletionStage<Done> passivate(String key) {
    return send(Action.PASSIVATE, key, "", 0, 1).thenApply(reply -> Done.getInstance());
  }

  @Override
  public CompletionStage<Integer> erase(String key) {
    return defersErasure.test(key) ? CompletableFuture.completedStage(0) : eraseAfter(key, "", 0);
  }

  String service() {
    return service;
  }

  RoutedEntities deferring(Predicate<String> erasure) {
    return new RoutedEntities(system, registry, missingMajority, service, erasure, origin);
  }

  /** Returns a copy whose requests are subject to the service's access rules. */
  public RoutedEntities from(Supplier<CallOrigin> caller) {
    return new RoutedEntities(system, registry, missingMajority, service, defersErasure, caller);
  }

  CompletionStage<Integer> eraseAfter(String key, String consumer, long sequenceNumber) {
    return send(Action.ERASE, key, consumer, sequenceNumber, 1).thenApply(Reply::count);
  }

  CompletionStage<Reply> expire(String key, String reminderName) {
    return send(Action.EXPIRE, key, reminderName, 0, 1);
  }

  @Override
  public CompletionStage<Integer> releaseKeys(String key) {
    return send(Action.RELEASE_KEYS, key, "", 0, 1).thenApply(Reply::count);
  }

  @Override
  public CompletionStage<List<EntityReminder>> reminders(String key, int limit) {
    return send(Action.REMINDERS, key, "", 0, limit).thenApply(Reply::reminders);
  }

  @Override
  public CompletionStage<Boolean> cancelReminder(String key, String name) {
    return send(Action.CANCEL_REMINDER, key, name, 0, 1).thenApply(reply -> reply.count() > 0);
  }

  @Override
  public CompletionStage<Optional<String>> verify(String key) {
    CompletableFuture<Optional<String>> difference = new CompletableFuture<>();
    verify(key, "", origin == null ? null : origin.get(), difference);
    return ScopedStages.of(difference);
  }

  private void verify(
      String key,
      String cursor,
      @Nullable CallOrigin caller,
      CompletableFuture<Optional<String>> difference) {
    var unused =
        verifyPage(Optional.of(key), cursor, caller)
            .thenAccept(
                page -> {
                  if (page.cursor().isEmpty()) {
                    difference.complete(page.results().stream().findFirst().map(Result::orThrow));
                  } else {
                    verify(key, page.cursor(), caller, difference);
                  }
                })
            .whenComplete(
                (done, failure) ->
                    Optional.ofNullable(failure).ifPresent(difference::completeExceptionally));
  }

  @Override
  public CompletionStage<VerificationPage> verifyPage(Optional<String> key, String cursor) {
    return verifyPage(key, cursor, origin == null ? null : origin.get());
  }

  private CompletionStage<VerificationPage> verifyPage(
      Optional<String> key, String cursor, @Nullable CallOrigin caller) {
    Optional<String> problem =
        validate(key.isPresent() ? Action.VERIFY : Action.KEYS, key.orElse(""), "", 1);
    if (problem.isPresent()) {
      return CompletableFuture.failedStage(new IllegalArgumentException(problem.get()));
    }
    // The previous host has the partial replay, and this node is known to support the action.
    List<String> preferred =
        List.of(selfAddress(system), VerificationCursor.parse(cursor).address());
    Iterator<String> hosts =
        hostingInstances().stream()
            .map(instance -> instance.nodeId().address())
            .distinct()
            .sorted(Comparator.comparing(address -> -preferred.lastIndexOf(address)))
            .iterator();
    if (!hosts.hasNext()) {
      return CompletableFuture.failedStage(noMajority());
    }
    return askInTurn(
            hosts,
            replyTo ->
                new EntityRequest(
                    Action.VERIFY, service, key.orElse(""), cursor, 0, 1, caller, replyTo))
        .thenApply(reply -> requireNonNull(orThrow(Action.VERIFY, reply).verification()));
  }

  /** Skips the hosts that fail or do not reply. */
  private CompletionStage<Reply> askInTurn(
      Iterator<String> hosts, Function<ActorRef<Reply>, EntityRequest> request) {
    return ask(hosts.next(), request, VERIFY_TIMEOUT)
        .thenCompose(
            reply ->
                (reply.status() == Status.FAILED || reply.status() == Status.MOVED)
                        && hosts.hasNext()
                    ? askInTurn(hosts, request)
                    : CompletableFuture.completedStage(reply));
  }

  /** Returns the cluster address of a node, as its instances in the registry have it. */
  public static String selfAddress(ActorSystem<?> system) {
    return system.address().hostPort().substring(system.address().system().length() + 1);
  }

  private CompletionStage<Reply> send(
      Action action, String key, String name, long from, int limit) {
    Optional<String> problem = validate(action, key, name, limit);
    if (problem.isPresent()) {
      return CompletableFuture.failedStage(new IllegalArgumentException(problem.get()));
    }
    boolean needsOwner =
        action == Action.PASSIVATE
            || action == Action.ERASE
            || action == Action.RELEASE_KEYS
            || action == Action.EXPIRE;
    if (missingMajority.get().isPresent() && (needsOwner || hostingInstances().isEmpty())) {
      return CompletableFuture.failedStage(noMajority());
    }
    CallOrigin caller = origin == null ? null : origin.get();
    return ScopedStages.of(
            attempt(
                needsOwner ? Optional.of(key) : Optional.empty(),
                replyTo ->
                    new EntityRequest(action, service, key, name, from, limit, caller, replyTo),
                1))
        .thenApply(reply -> orThrow(action, reply));
  }

  private IllegalStateException noMajority() {
    return new IllegalStateException(
        "MESH-NO-MAJORITY: "
            + missingMajority.get().orElse("This node had no majority.")
            + " The request has not started. Retry it when a majority is back");
  }

  private Optional<String> validate(Action action, String key, String name, int limit) {
    if (limit < 1 || limit > MAX_LIMIT) {
      return Optional.of("limit: " + limit + " (expected: 1 to " + MAX_LIMIT + ")");
    }
    if (action == Action.CANCEL_REMINDER && (name.isBlank() || name.length() > 100)) {
      return Optional.of("name: '" + name + "' (expected: 1 to 100 characters)");
    }
    // Without a majority, the hosts of a valid service may be unknown to this node.
    if (hostingInstances().isEmpty() && missingMajority.get().isEmpty()) {
      return Optional.of(
          "service: "
              + service
              + " (expected: a keyed service that is hosted on at least one node)");
    }
    boolean keyOptional = action == Action.KEYS || action == Action.REMINDERS;
    return keyOptional && key.isEmpty() ? Optional.empty() : HeldPartitions.validateKey("key", key);
  }

  private CompletionStage<Reply> attempt(
      Optional<String> key, Function<ActorRef<Reply>, EntityRequest> request, int attemptNumber) {
    CompletionStage<Reply> reply =
        hostingInstances().stream()
            .filter(instance -> key.isEmpty() || ownsKey(instance, key.get()))
            .max(Comparator.comparing(ServiceInstance::selectable))
            .map(instance -> ask(instance.nodeId().address(), request, TIMEOUT))
            .orElseGet(
                () ->
                    CompletableFuture.completedStage(
                        Reply.failure(Status.MOVED, "No node currently owns the key")));
    return reply.thenCompose(
        result ->
            result.status() == Status.MOVED && attemptNumber < MAX_ATTEMPTS
                ? Patterns.after(
                        RETRY_DELAY, system, () -> attempt(key, request, attemptNumber + 1))
                    .thenApply(next -> next.plus(result.count()))
                : CompletableFuture.completedStage(result));
  }

  private CompletionStage<Reply> ask(
      String address, Function<ActorRef<Reply>, EntityRequest> request, Duration timeout) {
    String timeoutMessage =
        String.format(
            Locale.ROOT,
            "The node at %s did not reply within %d s, or its version does not support entity"
                + " operations",
            address,
            timeout.toSeconds());
    return new PeerActors<EntityRequest>(system, EntityServer.NAME)
        .at(address)
        .ask(request, timeout)
        .exceptionally(expired -> Reply.failure(Status.FAILED, timeoutMessage));
  }

  private Reply orThrow(Action action, Reply reply) {
    return switch (reply.status()) {
      case OK -> reply;
      case INVALID -> throw new IllegalArgumentException(reply.problem());
      case FORBIDDEN ->
          throw MeshFailure.of(
              FailureDetail.of(
                  FailureCode.FORBIDDEN, service, action.operation(), reply.problem()));
      case FAILED, MOVED ->
          throw new IllegalStateException(reply.problem() + ". The request can be retried");
    };
  }

  private List<ServiceInstance> hostingInstances() {
    return registry.get().instances(service).stream()
        .filter(each -> partitions(each).isPresent())
        .toList();
  }

  private static boolean ownsKey(ServiceInstance instance, String key) {
    return partitions(instance)
        .filter(held -> held.held().get(HeldPartitions.partitionOf(key, held.partitions())))
        .isPresent();
  }

  private static Optional<HeldPartitions> partitions(ServiceInstance instance) {
    return HeldPartitions.parse(
        instance.instance().labels().getOrDefault(HeldPartitions.LABEL, ""));
  }
}
