package io.actormesh.runtime.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.router.CallAttribute;
import io.actormesh.router.Endpoint;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.NestedCalls;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.limit.LimitedCall;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.throttle.Work;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An in-flight call: its message, its resolved settings, its deadline and the per-call state of the
 * client layers. A call completes exactly once, with whichever event occurs first: a reply, a
 * rejection, a link failure, the deadline or cancellation by the caller.
 *
 * @param <C> the protocol of the target service
 * @hidden
 */
@ApiStatus.Internal
public final class Call<C> implements LimitedCall, Work, Claimant {

  @SuppressWarnings("rawtypes") // A class literal cannot have type arguments.
  private static final AtomicReferenceFieldUpdater<Call, Outcome> OUTCOME =
      AtomicReferenceFieldUpdater.newUpdater(Call.class, Outcome.class, "outcome");

  public final OperationTarget<C> target;
  public final C message;

  public final String caller;
  public final long startedNanos;
  public final long deadlineNanos;
  public final @Nullable String identity;
  private final int flow;

  /**
   * The ingress route that received the call, or null if the call did not come through the ingress.
   */
  public final @Nullable String route;

  /** Whether the ingress has counted the bytes of this call. */
  public final boolean metered;

  /**
   * The byte rate limiter for the caller's traffic with the service, or null if no limit applies.
   */
  public final @Nullable CallerBytes bytes;

  public final Baggage baggage;
  final @Nullable Session session;

  /**
   * The hash of the endpoint to which the session was bound at the time of the latest pick, or 0 if
   * there was no binding.
   */
  private long bound;

  /**
   * The number of attempts of the parent call and its ancestors that preceded their current
   * attempts. It is positive if this call is made on behalf of a retry.
   */
  public final int earlierAttempts;

  /** The parent call on whose behalf this call is made, or null. */
  public final @Nullable CallContext parentContext;

  /** This call's entry among the nested calls of its parent, or null if it has none. */
  public NestedCalls.@Nullable Entry nestedEntry;

  public final ServicePolicy service;
  public final OperationPolicy policy;
  private final CallPath path;
  private final CallCompletionListener<C> completionListener;

  /** The streamed argument, or null if the operation does not take a stream. */
  final @Nullable CallArgument argument;

  /**
   * The priority class for load shedding. The calling node overwrites it if a traffic rule of the
   * service assigns a priority.
   */
  public Priority priority;

  /** The failure for a message that violates its constraints, or null if the message is valid. */
  public @Nullable MeshFailure invalid;

  /**
   * The trace context that is sent with each attempt. The tracing layer replaces it when it creates
   * the call's span.
   */
  public @Nullable TraceContext trace;

  /** The span of this call, or null if the span is not recorded. */
  public @Nullable CallSpan span;

  /** The values that the caller has set. */
  public final CallValues given;

  /** The idempotency key, or null if the call has none. It is set before the call starts. */
  public @Nullable CallIdempotency idempotency;

  /** The delivery to which the call belongs, or null. It is set before the call starts. */
  public @Nullable DeliveryCall delivery;

  /** The action to run when the actor has received an ordered request, or null. */
  @Nullable Runnable onDelivered;

  /** The share of {@code throttle.caller-in-flight}, or null until the call is admitted. */
  public @Nullable Share permit;

  /** The estimated heap size of the message in bytes, or 0 if it is unknown. */
  final int messageBytes;

  /**
   * The number of layers that have forwarded the call. These layers are notified when it completes.
   */
  public int depth;

  /**
   * The cached hash of the load balancing key, or 0 if the hash has not been computed yet or the
   * call has no key.
   */
  private long key;

  private boolean keyComputed;

  /** The time at which the endpoint of the latest attempt was picked. */
  private long pickNanos;

  /**
   * The most recent attempt or the attempt that decided a hedged call, or null if there is none.
   */
  public volatile @Nullable CallAttempt<C> current;

  /** The latest group of concurrent attempts, or null if the call cannot be hedged. */
  volatile @Nullable HedgeRace<C> race;

  /** The filter of the endpoints, or null while all picked endpoints know the whole operation. */
  volatile @Nullable VersionFilter versions;

  private volatile @Nullable Outcome outcome;
  private @Nullable ByteBuf payload;
  private @Nullable Share payloadShare;
  private int chargedBytes;
  private boolean released;

  public final AttemptHistory history = new AttemptHistory();

  public Call(
      CallPath path,
      OperationTarget<C> target,
      C message,
      CallSettings settings,
      CallValues given,
      int messageBytes,
      CallCompletionListener<C> completionListener) {
    this.given = given;
    this.messageBytes = messageBytes;
    this.path = path;
    this.target = target;
    this.caller = settings.caller();
    this.priority = settings.priority();
    this.startedNanos = settings.nowNanos();
    this.deadlineNanos = settings.deadlineNanos();
    this.trace = settings.trace();
    this.identity = settings.identity();
    this.flow = settings.flow();
    this.route = settings.route();
    this.metered = settings.metered();
    this.bytes = metered ? null : target.limits().byteLimiter(flow());
    this.argument =
        target.protocol().argumentOf(target, message, settings.service().maxPayload(), bytes);
    this.message =
        argument == null ? message : target.operation().withArgument(message, argument.local());
    this.baggage = settings.baggage();
    this.session = settings.session();
    this.earlierAttempts = settings.earlierAttempts();
    this.parentContext = settings.parentContext();
    this.service = settings.service();
    this.policy = settings.policy();
    this.completionListener = completionListener;
  }

  /**
   * Returns a new call with the context and the identity of this call, which must not have started.
   *
   * @param original the message that this call was created from
   */
  Call<C> copy(
      C original, CallValues values, long now, long deadline, CallCompletionListener<C> listener) {
    return copy(original, values, now, deadline, policy, listener);
  }

  Call<C> copy(
      C original,
      CallValues values,
      long now,
      long deadline,
      OperationPolicy policy,
      CallCompletionListener<C> listener) {
    var settings =
        new CallSettings(
            caller,
            priority,
            now,
            deadline,
            trace,
            identity,
            flow,
            route,
            metered,
            baggage,
            session,
            earlierAttempts,
            parentContext,
            service,
            policy);
    Call<C> copy = new Call<>(path, target, original, settings, values, messageBytes, listener);
    copy.invalid = invalid;

    copy.delivery = delivery;
    copy.idempotency = idempotency == null ? null : idempotency.copyFor(copy);
    return copy;
  }

  /** Passes this call to the outermost layer. */
  void start() {
    path.start(this);
  }

  @Override
  public Object serviceHolder() {
    return target.key().service();
  }

  @Override
  public Object operationHolder() {
    return target.protocol().operationHolder(this);
  }

  @Override
  public Object keyOrCaller() {
    Object entity = resolveEntityKey();
    return entity == null ? Integer.valueOf(flow()) : entity.toString();
  }

  /** Returns whether a failure only returns this message of a window to its buffer. */
  public boolean returnsToBuffer(Started started) {
    return started == Started.NO && given.followsAnother();
  }

  public boolean isCompleted() {
    return outcome != null;
  }

  /** Returns the hash that identifies the caller in per-caller limits. */
  @Override
  public int flow() {
    if (flow != 0) {
      return flow;
    }
    return identity == null ? caller.hashCode() : identity.hashCode();
  }

  /** Returns the optional values for an attempt that starts now. */
  CallValues values() {
    return given.forAttempt(
        identity == null ? flow : 0,
        baggage,
        idempotency == null ? null : idempotency.key(),
        delivery == null ? null : delivery.scoped().tag());
  }

  @Override
  public Priority priority() {
    return priority;
  }

  @Override
  public @Nullable String route() {
    return route;
  }

  @Override
  public List<String> operationRoutes() {
    return target.ingressRoutes();
  }

  @Override
  public long admittedNanos() {
    return startedNanos;
  }

  public @Nullable Outcome outcome() {
    return outcome;
  }

  /**
   * Encodes the message for the first remote attempt. Later attempts reuse the encoded bytes, which
   * are converted once if an endpoint cannot read their format.
   */
  public synchronized void encode(Endpoint endpoint, ByteBufAllocator buffers) {
    ByteBuf encoded = payload;
    if (encoded == null) {
      payload = released ? null : target.protocol().encode(this, endpoint, buffers);
    } else if (target.formats().needsConversion(encoded, endpoint)) {
      payload = target.formats().convert(encoded, buffers, service.maxPayload());
      encoded.release();
    }
  }

  /**
   * Returns a retained duplicate of the encoded message, or null if the call has completed. The
   * calling thread owns the returned buffer.
   */
  synchronized @Nullable ByteBuf retainedPayload() {
    return payload == null ? null : payload.retainedDuplicate();
  }

  /** Charges the encoded message to a limit until it is released. Returns false if it is denied. */
  public synchronized boolean tryChargePayload(SharedLimit limit) {
    if (payload != null && payloadShare == null) {
      chargedBytes = payload.readableBytes();
      payloadShare = limit.tryAcquire(this, chargedBytes, startedNanos);
    }
    return payload == null || payloadShare != null;
  }

  /** Releases this call's reference to the encoded message. */
  public synchronized void releasePayload() {
    released = true;
    if (payload != null) {
      if (payloadShare != null) {
        payloadShare.release(chargedBytes);
      }
      payload.release();
      payload = null;
    }
  }

  /** Captures the time and the session binding to use for the next endpoint pick. */
  public void preparePick(long nowNanos) {
    pickNanos = nowNanos;
    bound = session == null ? 0 : session.bound();
  }

  @Override
  public long nowNanos() {
    return pickNanos;
  }

  @Override
  public long key() {
    if (!keyComputed) {
      CallAttribute attribute = service.balance().key().orElse(null);
      key = attribute == null ? 0 : attribute.hash(this);
      keyComputed = true;
    }
    return key;
  }

  @Override
  public String operation() {
    return target.key().operation();
  }

  @Override
  public String caller() {
    return caller;
  }

  @Override
  public @Nullable String identity() {
    return identity;
  }

  @Override
  public long session() {
    return session == null ? 0 : session.key();
  }

  @Override
  public long bound() {
    return bound;
  }

  @Override
  public @Nullable String header(String name) {
    String value = baggage.forRule(name);
    return value == null ? target.protocol().header(this, name) : value;
  }

  @Override
  public Collection<String> headerNames() {
    List<String> names = baggage.namesForRules();
    target.protocol().addHeaderNames(this, names);
    return names;
  }

  @Override
  public @Nullable Object argument(String path) {
    MessageFields fields = target.fields();
    return fields == null ? null : fields.value(message, path);
  }

  @Override
  public @Nullable String entityKey() {
    return given.entityKey();
  }

  @Override
  public @Nullable Object resolveEntityKey() {
    return target.route().resolveEntityKey(this);
  }

  @Override
  public boolean from(String group) {
    return target.groups().test(group);
  }

  @Override
  public Predicate<String> fixedGroups() {
    return target.groups();
  }

  @Override
  public boolean repeatable() {
    return policy.idempotent()
        && earlierAttempts == 0
        && history.attempts() + 1 < policy.maxAttempts()
        && !isArgumentConsumed();
  }

  @Override
  public boolean hasStreams() {
    return argument != null || target.operation().streamsReply();
  }

  @Override
  public boolean mayLeaveCluster() {
    return !given.followsAnother() && target.protocol().mayLeaveCluster(this);
  }

  @Override
  public boolean tried(Endpoint endpoint) {
    return history.tried(endpoint) || isExcludedByVersion(endpoint);
  }

  /** Returns whether the endpoint can never serve this call. */
  boolean isUnsuitable(Endpoint endpoint) {
    return history.failedPermanentlyOn(endpoint) || isExcludedByVersion(endpoint);
  }

  private boolean isExcludedByVersion(Endpoint endpoint) {
    VersionFilter filter = versions;
    return filter != null && filter.excludes(endpoint);
  }

  /**
   * Returns whether an attempt has started to consume the streamed argument, which cannot be
   * replayed.
   */
  public boolean isArgumentConsumed() {
    return target.protocol().isArgumentConsumed(this);
  }

  /**
   * Notifies the layers of a failed attempt, innermost first, so that they can retry or fail the
   * call.
   */
  void attemptFailed(CallAttempt<?> attempt, AttemptFailure failure) {
    path.attemptFailed(this, attempt, failure);
  }

  /**
   * Notifies the layers that no untried endpoint remains. Returns whether a layer will retry the
   * call.
   */
  public boolean endpointsExhausted() {
    return path.endpointsExhausted(this);
  }

  /** Completes the call with a reply. Returns false if the call has already completed. */
  @CanIgnoreReturnValue
  public boolean succeed(Object reply) {
    return complete(Outcome.replied(reply));
  }

  /**
   * Fails the call with the exception type that corresponds to {@code code}. Does nothing if the
   * call has already completed.
   */
  public void fail(
      FailureCode code, Started started, String message, @Nullable Duration retryAfter) {
    if (!isCompleted()) {
      fail(failure(detail(code, started, message, retryAfter)));
    }
  }

  /**
   * Fails the call because it reached {@code limit}. Does nothing if the call has already
   * completed.
   */
  public void fail(
      FailureCode code,
      Started started,
      String message,
      @Nullable Duration retryAfter,
      LimitReached limit) {
    if (!isCompleted()) {
      fail(failure(detail(code, started, message, retryAfter).by(limit)));
    }
  }

  /** Fails the call with the given exception. Does nothing if the call has already completed. */
  public void fail(MeshFailure failure) {
    complete(Outcome.failed(failure));
  }

  /**
   * Writes the call's attempts, endpoint and timings to the report. Must be called only after the
   * call has completed.
   */
  public void report(CallReport report) {
    CallAttempt<C> last = current;
    report.fill(
        priority,
        history.attempts(),
        history.failed(),
        last == null ? null : last.endpoint().label(),
        last == null ? 0 : last.queuedMicros(),
        last == null ? 0 : last.servedMicros());
    report.replayed = last != null && last.isReplayed();
  }

  /** Creates a failure whose advice suits the kind of the called service. */
  public MeshFailure failure(FailureDetail detail) {
    MeshFailure failure = MeshFailure.of(detail);
    String advice = target.protocol().advice(detail.code());
    return advice == null ? failure : failure.withAdvice(advice, null);
  }

  public FailureDetail detail(
      FailureCode code, Started started, String message, @Nullable Duration retryAfter) {
    return new FailureDetail(
        code,
        target.key().service(),
        target.key().operation(),
        message,
        history.failed(),
        history.started(started),
        retryAfter,
        dependsOnRouting(code) ? target.decisions().of(this) : null,
        code == FailureCode.DEADLINE ? deadlineLimit() : null);
  }

  /**
   * Returns the limit to report when the deadline is exceeded. Its value is the call's total
   * timeout in milliseconds.
   */
  private LimitReached deadlineLimit() {
    long millis = Duration.ofNanos(deadlineNanos - startedNanos).toMillis();
    return new LimitReached("deadline", Math.max(0, millis), false);
  }

  /**
   * Returns whether a failure with this code might have been avoided by picking another endpoint.
   */
  private static boolean dependsOnRouting(FailureCode code) {
    return switch (code) {
      case NO_ROUTE,
          QUEUE_FULL,
          OVERLOADED,
          ENDPOINT_LOST,
          SERVICE_FAILED,
          SERVICE_STOPPED,
          DEADLINE ->
          true;
      default -> false;
    };
  }

  @CanIgnoreReturnValue
  private boolean complete(Outcome result) {
    if (!OUTCOME.compareAndSet(this, null, result)) {
      return false;
    }
    if (argument != null) {
      argument.onCallCompleted(result.failure() == null);
    }
    HedgeRace<C> attempts = race;
    if (attempts != null) {
      attempts.cancelLosers();
    }
    path.leave(this);
    completionListener.onCompleted(this, result);
    return true;
  }
}
