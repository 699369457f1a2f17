package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.CallChain;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.MessageFingerprint;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A factory for the calls to one service. */
final class CallFactory<C> {

  private static final Logger LOG = LoggerFactory.getLogger(CallFactory.class);

  private final Map<Operation<C>, MessageFingerprint> fingerprints = new ConcurrentHashMap<>();
  private final AtomicBoolean unscopedStepLogged = new AtomicBoolean();
  private final ServiceContract<C> contract;
  private final Map<Operation<C>, OperationTarget<C>> targets;
  private final PublishedPolicy policy;
  private final ClientEnvironment environment;
  private final CallSettingsResolver resolver;
  final CallValidation<C> validation;
  final StoredSteps steps;

  /** Supplies the client for the {@link Bookkeeping} calls to the same service. */
  final Supplier<RoutedClient<C>> bookkeeping;

  private final Map<Operation<C>, StepReplies> stepReplies = new ConcurrentHashMap<>();

  CallFactory(
      ServiceContract<C> contract,
      Map<Operation<C>, OperationTarget<C>> targets,
      PublishedPolicy policy,
      ClientEnvironment environment,
      StoredSteps steps,
      Supplier<RoutedClient<C>> bookkeeping) {
    this.bookkeeping = bookkeeping;
    this.steps = steps;
    this.contract = contract;
    this.targets = targets;
    this.validation = new CallValidation<>(contract, environment.encoding().validator());
    this.policy = policy;
    this.environment = environment;
    this.resolver = new CallSettingsResolver(environment);
  }

  ServiceContract<C> contract() {
    return contract;
  }

  boolean hasConfiguredDeadline(String operation) {
    return environment.routing().policies().hasConfiguredDeadline(contract.name(), operation);
  }

  void clearEdgeCache() {
    targets.values().forEach(target -> target.stats().clearEdgeCache());
  }

  Optional<CallContext> contextOf(ActorRef<?> replyTo) {
    return environment.observation().contextOf().apply(replyTo);
  }

  Session session(String token) {
    return Session.of(token, environment.node().random());
  }

  /** Invokes the application's message factory with a placeholder reply ref. */
  @SuppressWarnings("unchecked") // The placeholder ignores all messages, so any type is safe.
  <R> C message(Function<ActorRef<R>, ? extends C> messageFactory) {
    return messageFactory.apply((ActorRef<R>) environment.encoding().placeholder());
  }

  /** Returns whether the reference is a placeholder for the reply reference of a call. */
  @SuppressWarnings("ReferenceEquality") // equals() would register a temporary reference.
  boolean isPlaceholder(ActorRef<?> replyTo) {
    return replyTo == environment.encoding().placeholder() || replyTo == PlaceholderRef.INSTANCE;
  }

  Call<C> call(
      CallPath path,
      Operation<C> operation,
      C message,
      CallDefaults source,
      CallOptions options,
      CallCompletionListener<C> completionListener) {
    OperationTarget<C> target = targets.get(operation);
    if (target == null) {
      throw new IllegalArgumentException(
          "operation: "
              + operation.name()
              + " (expected: an operation of service "
              + contract.name()
              + ")");
    }
    ServicePolicy service = policy.current();
    CallSettings settings =
        resolver.resolve(service, service.operation(operation.name()), source, options);
    CallValues given =
        options.entityKey() == null
            ? source.values()
            : source.values().withEntityKey(options.entityKey());
    var stream = operation.streamsArgument() ? operation.argument(message) : null;
    if (stream != null) {
      given = given.withUpload(CallSettingsResolver.upload(stream, settings, source, options));
    }
    CallContext parent = settings.parentContext();
    InheritedValues inherited = parent == null ? InheritedValues.NONE : parent.inherited();
    if (parent != null && !Objects.equals(parent.identity(), settings.identity())) {
      // The authorities belong to the parent's user.
      inherited = inherited.withAuthorities(Authorities.NONE);
    }
    if (source.identity() != null && options.identity() == null) {
      inherited = inherited.withAuthorities(given.inherited().authorities());
    }
    if (operation.oneWay() || source.detached()) {
      inherited =
          inherited.withChain(operation.oneWay() ? CallChain.NONE : inherited.chain().detached());
    }
    Call<C> call =
        new Call<>(
            path,
            target,
            message,
            settings,
            given.withInherited(inherited.withRequestId(options.requestId())),
            options.messageBytes(),
            completionListener);
    Priority rulePriority = call.service.traffic().priority(call);
    if (rulePriority != null) {
      call.priority = rulePriority;
    }
    return call;
  }

  /** Gives a call that is about to start its idempotency key and its place in a delivery. */
  void identify(Call<C> call, CallDefaults source, CallOptions options) {
    DeliveryStep step = source.step();
    String explicitKey =
        options.idempotencyKey() == null ? source.idempotencyKey() : options.idempotencyKey();
    Operation<C> operation = call.target.operation();
    DeliveryScope scope = DeliveryScope.forCallFrom(call.parentContext);
    if (explicitKey != null && operation.forwardsIdempotencyKey()) {
      scope =
          DeliveryScope.of(
              DeliveryAttempt.ofRequest(environment.node().random().nextLong()),
              Objects.toString(call.identity, ""),
              explicitKey,
              HexFormat.of()
                  .formatHex(fingerprint(operation).of(call.message, explicitKey).toArray()));
      explicitKey = null;
    } else if (explicitKey != null && scope != null && scope.attempt().isRequest()) {
      // Within a delivery, all users would share this key.
      scope = null;
    }
    if (scope != null && !operation.streamsArgument()) {
      MessageFingerprint type = fingerprint(operation);
      try {
        call.delivery =
            DeliveryCall.join(
                scope, call, type, step, explicitKey, environment.node().clock().millis());
      } catch (IllegalArgumentException | StackOverflowError unknownSubtypeOrCycle) {
        // Such a message can still reach a local service, but no redelivery could recognize it.
        if (operation.deduplicated()) {
          throw unknownSubtypeOrCycle;
        }
      }
    }
    if (explicitKey != null || scope != null) {
      call.idempotency = new CallIdempotency(call, explicitKey);
    } else if (operation.deduplicated()) {
      RandomGenerator random = environment.node().random();
      call.idempotency =
          new CallIdempotency(call, IdempotencyKeys.forCall(random.nextLong(), random.nextLong()));
    }
    if (scope == null && step.isNamed() && unscopedStepLogged.compareAndSet(false, true)) {
      LOG.warn(
          "The step name of a call to {} has no effect, because the call is not part of a"
              + " delivery. In a handler, use its clients parameter. In a service that a handler"
              + " calls, use onBehalfOf(replyTo) where the context is lost.",
          call.target.path());
    }
  }

  private MessageFingerprint fingerprint(Operation<C> operation) {
    return fingerprints.computeIfAbsent(
        operation, any -> new MessageFingerprint(operation.message()));
  }

  /** Starts a step whose outcome this node stores. */
  void startStep(Call<C> call, DeliveryStep step, Executor executor) {
    Operation<C> operation = call.target.operation();
    steps.start(
        call,
        step,
        OperationReplies.canStore(operation)
            ? stepReplies.computeIfAbsent(operation, OperationReplies::new)
            : null,
        executor);
  }
}
