package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.link.Sampler;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** The {@link ServiceClient} implementation, which sends calls through a {@link CallPath}. */
final class RoutedClient<C> implements ServiceClient<C>, ConfiguredDeadlines {

  private static final UnaryOperator<Object> UNCHANGED = UnaryOperator.identity();

  private final CallFactory<C> callFactory;
  private final CallPath path;
  private final CallbackLanes lanes;
  private final ClientRefs refs;
  private final CallDefaults defaults;
  private final boolean inline;

  /** The reference is cached because its path contains the session token, which can change. */
  private volatile @Nullable ActorRef<C> ref;

  RoutedClient(
      CallFactory<C> callFactory,
      CallPath path,
      CallbackLanes lanes,
      ClientRefs refs,
      CallDefaults defaults,
      boolean inline) {
    this.callFactory = callFactory;
    this.path = path;
    this.lanes = lanes;
    this.refs = refs;
    this.defaults = defaults;
    this.inline = inline;
  }

  @Override
  @SuppressWarnings(
      "unchecked") // The contract has verified that the reply ref matches the reply type.
  public <R> MeshFuture<R> ask(Function<ActorRef<R>, ? extends C> message) {
    C request = callFactory.message(message);
    Operation<C> operation = contract().operationOf(request);
    requireReply(operation, request);
    boolean status = operation.replyKind() == ReplyKind.STATUS;
    return (MeshFuture<R>) start(operation, request, CallOptions.DEFAULT, status);
  }

  @Override
  @SuppressWarnings("unchecked") // The contract has verified the reply type.
  public <R> MeshFuture<R> askWithStatus(Function<ActorRef<StatusReply<R>>, ? extends C> message) {
    C request = callFactory.message(message);
    Operation<C> operation = contract().operationOf(request);
    requireReply(operation, request);
    return (MeshFuture<R>) start(operation, request, CallOptions.DEFAULT, false);
  }

  @Override
  @SuppressWarnings("unchecked") // A one-way call completes with Done.
  public MeshFuture<Done> tell(C message) {
    Operation<C> operation = contract().operationOf(message);
    if (!operation.oneWay()) {
      throw new IllegalArgumentException(
          "operation: "
              + operation.name()
              + " has a reply (expected: a one-way operation; use ask instead). "
              + oneWayHint(operation));
    }
    MeshFuture<?> accepted = start(operation, message, CallOptions.DEFAULT, false);
    return (MeshFuture<Done>) accepted;
  }

  @Override
  public MeshFuture<Object> call(Operation<C> operation, C message, CallOptions options) {
    return start(operation, message, options, false);
  }

  @Override
  public CallExplanation explain(Operation<C> operation, C message, CallOptions options) {
    Call<C> call =
        callFactory.call(path, operation, message, defaults, options, (completed, outcome) -> {});
    call.preparePick(call.startedNanos);
    CallExplanation explanation =
        CallExplanation.of(
            contract().name(),
            operation.name(),
            call.target.route().explain(call),
            call.policy,
            operation.deduplicated(),
            call.target.retries().available(call.service.retryBudget(), call.startedNanos));
    String picked = explanation.route().picked();
    boolean remote =
        call.target.route().remoteEndpoints(call).stream()
            .anyMatch(endpoint -> endpoint.label().equals(picked));
    HedgeExclusion exclusion = HedgeExclusion.of(call, remote);
    long hedgesLeft =
        call.target.retries().availableForHedges(call.service.retryBudget(), call.startedNanos);
    return path.hedging().explain(explanation, call.policy, exclusion, hedgesLeft);
  }

  @Override
  public RoutedClient<C> forKey(String key) {
    return with(defaults.withValues(defaults.values().withEntityKey(requireNonNull(key, "key"))));
  }

  @Override
  public ServiceClient<C> withIdempotencyKey(String key) {
    return with(defaults.withIdempotencyKey(IdempotencyKeys.require(key)));
  }

  @Override
  public ServiceClient<C> step(String name) {
    return with(defaults.withStep(DeliveryStep.named(name, null)));
  }

  @Override
  public ServiceClient<C> step(String name, StepLimit limit) {
    return with(defaults.withStep(DeliveryStep.named(name, requireNonNull(limit, "limit"))));
  }

  @Override
  public ServiceClient<C> withDeadline(Duration deadline) {
    return with(defaults.withDeadline(deadline));
  }

  @Override
  public boolean hasConfiguredDeadline(String operation) {
    return defaults.deadline() != null || callFactory.hasConfiguredDeadline(operation);
  }

  @Override
  public ServiceClient<C> withPriority(Priority priority) {
    return with(defaults.withPriority(priority));
  }

  @Override
  public ServiceClient<C> withHeader(String name, String value) {
    return with(defaults.withHeader(name, value));
  }

  @Override
  public ServiceClient<C> inSession(String token) {
    return with(defaults.withSession(callFactory.session(token)));
  }

  @Override
  public String session() {
    Session session = defaults.session();
    return session == null ? "" : session.token();
  }

  @Override
  public ServiceClient<C> onBehalfOf(ActorRef<?> replyTo) {
    return forRequest(MeshRequest.of(replyTo));
  }

  @Override
  public ServiceClient<C> forRequest(MeshRequest request) {
    return with(
        defaults.withBinding(
            defaults
                .binding()
                .to(requireNonNull(request, "request").orAssumed(callFactory::contextOf))));
  }

  @Override
  public ServiceClient<C> detached(Duration deadline) {
    return with(defaults.detachedFor(deadline));
  }

  @Override
  public RoutedClient<C> inline() {
    return new RoutedClient<>(callFactory, path, lanes, refs, defaults, true);
  }

  @Override
  public ActorRef<C> ref() {
    ActorRef<C> current = ref;
    if (current == null) {
      current = ref(UNCHANGED);
      ref = current;
    }
    return current;
  }

  /** Returns a reference that converts each message; see {@link ClientRefs#create}. */
  <T> ActorRef<T> ref(UnaryOperator<Object> unwrap) {
    if (defaults.step().limit() != null) {
      throw new IllegalStateException(
          "A step with a limit has no actor reference. Use the client's ask or tell.");
    }
    return refs.create(this, unwrap);
  }

  @Override
  public ServiceContract<C> contract() {
    return callFactory.contract();
  }

  /**
   * Returns a client that identifies itself with the given service name when a call has no parent
   * call.
   */
  RoutedClient<C> forBookkeeping() {
    return callFactory.bookkeeping.get().with(defaults.forBookkeeping());
  }

  RoutedClient<C> withOwner(String service) {
    return with(defaults.withOwner(service));
  }

  void clearEdgeCache() {
    callFactory.clearEdgeCache();
  }

  CallFactory<C> callFactory() {
    return callFactory;
  }

  CallDefaults defaults() {
    return defaults;
  }

  RoutedClient<C> with(CallDefaults newDefaults) {
    return new RoutedClient<>(callFactory, path, lanes, refs, newDefaults, inline);
  }

  private MeshFuture<Object> start(
      Operation<C> operation, C message, CallOptions options, boolean asStatus) {
    Completions completions = lanes.of(defaults);
    MeshFuture<Object> future = new MeshFuture<>(completions.executor(), defaults.continuation());
    CallReport report = options.report();
    CallCompletionListener<C> listener =
        (call, outcome) -> {
          if (report != null) {
            call.report(report);
          }
          complete(call, future, outcome, completions, inline || options.inline(), asStatus);
        };
    // The ingress checks each element as it decodes it.
    C checked =
        options.route() == null
            ? callFactory.validation.withCheckedElements(operation, message)
            : message;
    Call<C> call = prepare(operation, checked, options, listener);
    future.onCancel(() -> cancel(call));
    joinDelivery(call, future);
    if (isStoredStep(call)) {
      future.limitedStep = defaults.step().limit() != null;
      callFactory.startStep(call, defaults.step(), completions.others);
    } else {
      path.start(call);
    }
    return future;
  }

  private boolean isStoredStep(Call<C> call) {
    DeliveryStep step = defaults.step();
    return step.limit() != null
        || (step.name() != null
            && !call.target.operation().deduplicated()
            && (call.delivery != null || (step.isNamed() && call.hasStreams())));
  }

  /** Prepares a call now, and sends its message when its turn in the buffer comes. */
  MeshFuture<Object> enqueue(Operation<C> operation, C message, TellBuffer buffer) {
    Completions completions = lanes.of(defaults);
    MeshFuture<Object> future = new MeshFuture<>(completions.executor(), defaults.continuation());
    CallCompletionListener<C> listener =
        (call, outcome) -> complete(call, future, outcome, completions, true, false);
    C checked = callFactory.validation.withCheckedElements(operation, message);
    Call<C> call = prepare(operation, checked, CallOptions.DEFAULT, listener);
    if (isStoredStep(call)) {
      callFactory.steps.warn(call, "it uses an actor reference. Use the client's ask or tell");
    }
    future.hidden = true;
    joinDelivery(call, future);
    new RefMessage<>(call, checked, defaults, listener).submit(buffer);
    return future;
  }

  /**
   * Records a call of a workflow's action, and makes a delivery wait for a one-way call that is not
   * detached.
   */
  private void joinDelivery(Call<C> call, MeshFuture<Object> future) {
    CallEffects.begin(call, future, defaults);
    if (call.delivery != null && call.target.operation().oneWay() && !defaults.detached()) {
      future.tells = call.delivery.scope().tells();
      future.tells.onStarted();
    }
  }

  private Call<C> prepare(
      Operation<C> operation, C message, CallOptions options, CallCompletionListener<C> listener) {
    defaults.binding().require(defaults.owner(), contract().name());
    Call<C> call = callFactory.call(path, operation, message, defaults, options, listener);
    if (call.given.bookkeeping()) {
      // The call is idempotent, so it needs no key and takes no part in a delivery.
      return call;
    }
    call.invalid = callFactory.validation.validate(call);
    // An invalid message must also use up the attempts of its step.
    if (call.invalid == null || defaults.step().limit() != null) {
      callFactory.identify(call, defaults, options);
    }
    return call;
  }

  private void complete(
      Call<C> call,
      MeshFuture<Object> future,
      Outcome outcome,
      Completions completions,
      boolean completeInline,
      boolean asStatus) {
    Runnable completion = () -> completeWithoutContext(call, future, outcome, asStatus);
    // A callback may log or block, and the sampler is the thread that would have to notice that.
    if (completeInline && !Sampler.isCurrentThread()) {
      completion.run();
      return;
    }
    Executor pool = isRemoteReply(call, outcome) ? completions.replies : completions.others;
    if (call.delivery != null) {
      // The outcome of a delivery's call is always recorded on the callback pool.
      pool.execute(completion);
    } else if (!future.tryHandOff(completion)) {
      call.target.callbacks().execute(completion, pool);
    }
  }

  /**
   * Completes the future outside the current thread's scope, whose log entries and span belong to
   * another request. A local instance replies, and a handler waits, within its scope.
   */
  private void completeWithoutContext(
      Call<C> call, MeshFuture<Object> future, Outcome outcome, boolean asStatus) {
    WorkScope.NONE.run(() -> completeNow(call, future, outcome, asStatus));
  }

  private static boolean isRemoteReply(Call<?> call, Outcome outcome) {
    CallAttempt<?> attempt = call.current;
    return outcome.reply() != null && attempt != null && !attempt.endpoint().info().local();
  }

  private void completeNow(
      Call<C> call, MeshFuture<Object> future, Outcome outcome, boolean asStatus) {
    Object reply =
        outcome.reply() == null
            ? onlyPossibleReply(call, future, outcome.failure())
            : outcome.reply();
    MeshFailure failure = reply == null ? decode(call, outcome.failure()) : null;
    StatusReply<?> error =
        asStatus && failure instanceof Rejected ? DeclaredErrors.toReply(failure) : null;
    DeliveryCall delivery = call.delivery;
    if (delivery != null) {
      delivery
          .scope()
          .onCompleted(delivery.scoped(), failure, error == null ? failure : error.getError());
    }
    CallEffects.end(call, future, outcome);

    if (reply != null) {
      boolean delivered = future.complete(asStatus ? StatusReply.success(reply) : reply);
      if (!delivered && reply instanceof Source<?, ?> stream) {
        discard(call, stream);
      }
    } else if (error != null) {
      future.complete(error);
    } else {
      future.beforeFailure(requireNonNull(failure));
      future.completeExceptionally(failure);
    }
    if (future.tells != null) {
      future.tells.onEnded();
    }
  }

  /** Decodes a declared error, unless this node only passes it on to another cluster. */
  private static @Nullable MeshFailure decode(Call<?> call, @Nullable MeshFailure failure) {
    return failure instanceof Rejected rejected && !MeshCaller.isRemote(call.caller)
        ? DeclaredErrors.decode(call.target.operation().errors(), rejected)
        : failure;
  }

  /** Returns the lost reply of a delivery's call if its type has a single value, or else null. */
  private static @Nullable Object onlyPossibleReply(
      Call<?> call, MeshFuture<?> future, @Nullable MeshFailure failure) {
    Operation<?> operation = call.target.operation();
    if (call.delivery == null
        || failure == null
        || failure.code() != FailureCode.REPLY_LOST
        || operation.replyKind() == ReplyKind.STATUS) {
      return null;
    }
    call.delivery.scope().onApplied(future);
    return operation.reply().orElse(null) instanceof Shape.Nothing nothing
        ? nothing.instance()
        : null;
  }

  /**
   * Discards a reply stream whose future was canceled after the reply arrived but before it was
   * delivered.
   */
  @SuppressWarnings("unchecked") // Mesh streams always materialize NotUsed.
  private static <C> void discard(Call<C> call, Source<?, ?> stream) {
    call.target.streams().runner().discard((Source<?, NotUsed>) stream);
  }

  static <C> void cancel(Call<C> call) {
    call.fail(FailureCode.CANCELLED, Started.MAYBE, "The caller canceled the call.", null);
    @Nullable CallAttempt<C> attempt = call.current;
    if (attempt != null) {
      attempt.recall();
    }
  }

  private void requireReply(Operation<C> operation, C request) {
    if (operation.oneWay()) {
      throw new IllegalArgumentException(
          "operation: "
              + operation.name()
              + " is one-way (expected: an operation with a reply; use tell instead)");
    }
    ActorRef<?> replyTo = operation.replyTo(request);
    if (replyTo != null && !callFactory.isPlaceholder(replyTo)) {
      throw new IllegalArgumentException(
          "operation: "
              + operation.name()
              + " has the reply reference "
              + replyTo
              + " (expected: the reference that ask passed to the message factory). "
              + oneWayHint(operation));
    }
  }

  private static String oneWayHint(Operation<?> operation) {
    return "If the ActorRef in the message is a subscriber and not a reply reference, declare"
        + " operation("
        + operation.messageType().getSimpleName()
        + ".class, OperationBuilder::oneWay) on the contract builder and send the message with"
        + " tell";
  }
}
