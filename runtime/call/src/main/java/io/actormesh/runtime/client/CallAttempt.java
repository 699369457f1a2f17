package io.actormesh.runtime.client;

import static io.actormesh.runtime.tracing.SpanAttributes.HEDGE;
import static io.actormesh.runtime.tracing.SpanAttributes.HEDGE_CANCELED;
import static io.actormesh.runtime.tracing.SpanAttributes.QUEUED;
import static io.actormesh.runtime.tracing.SpanAttributes.SERVED;
import static io.actormesh.runtime.tracing.SpanAttributes.STARTED;
import static java.util.Objects.requireNonNull;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.diagnostics.EdgeStream;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RemoteFailure;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.stream.LocalProducer;
import io.actormesh.runtime.stream.MeshSources;
import io.actormesh.runtime.stream.StreamFailures;
import io.actormesh.runtime.stream.StreamLifecycle;
import io.actormesh.runtime.telemetry.EdgeStats;
import io.actormesh.runtime.tracing.MeshSpan;
import io.netty.buffer.ByteBuf;
import io.opentelemetry.api.common.Attributes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A single attempt to send a call to one endpoint.
 *
 * @hidden
 */
@ApiStatus.Internal
public sealed class CallAttempt<C> extends OutboundCall permits FaultyAttempt {

  private final Call<C> call;
  private final Endpoint endpoint;
  private final Link link;
  private final Ticker ticker;
  private final EdgeStats edge;
  private final long startedNanos;

  /** The format of the request, the reply and the streams, or null for an external service. */
  private final WireFormats.@Nullable Format<C> format;

  private @Nullable ByteBuf payload;
  private @Nullable MeshSpan span;
  private volatile @Nullable AttemptUpload upload;
  private CallValues values = CallValues.NONE;
  private int number;
  private int requestBytes;
  private boolean unanswered;

  /** Cancels this attempt, if its link keeps no table of attempts. Otherwise, it is null. */
  public volatile @Nullable Runnable canceler;

  /** The concurrent attempts that this attempt competes with, or null if it cannot be hedged. */
  @Nullable HedgeRace<C> race;

  public CallAttempt(Call<C> call, Endpoint endpoint, Link link, Ticker ticker) {
    this.call = call;
    this.endpoint = endpoint;
    this.link = link;
    this.ticker = ticker;
    this.edge = call.target.stats().edge(call.caller, endpoint.label());
    this.startedNanos = call.nowNanos();
    WireFormats<C> formats = call.target.wireFormats();
    this.format = formats == null ? null : formats.of(endpoint);
  }

  /**
   * Increments the call's attempt count and makes this attempt the current one.
   *
   * @return false if the call has already completed and the attempt must not be sent
   */
  public boolean start() {
    requestBytes = call.target.protocol().prepare(this);
    if (requestBytes < 0) {
      return false;
    }
    values = call.values();
    number = call.earlierAttempts + call.history.countAttempt();
    if (call.span != null) {
      span = call.span.attempt(call.target, endpoint, number);
    }
    endpoint.load().begin();
    edge.recordStart();
    if (call.argument != null) {
      call.argument.onAttempt(
          edge, call.target.formats().argumentElements(endpoint), startUpload());
    }
    call.current = this;
    return true;
  }

  /** Returns the receiver of the progress of this started attempt's request stream. */
  public AttemptUpload startUpload() {
    AttemptUpload started = new AttemptUpload(ticker, endpoint.load());
    upload = started;
    return started;
  }

  /** Retains the encoded message. Returns its size, or -1 if the call has completed. */
  int retainPayload() {
    payload = call.retainedPayload();
    return payload == null ? -1 : payload.readableBytes();
  }

  /** Starts this attempt as a hedge; see {@link #start}. */
  boolean startAsHedge(HedgeRace<C> attempts) {
    race = attempts;
    boolean started = start();
    if (span != null) {
      span.set(HEDGE, true);
    }
    return started;
  }

  /** Sends this attempt, which must have been started. */
  public void send() {
    link.send(this);
    if (call.onDelivered != null && endpoint.isRemoteCluster() && !key().oneWay()) {
      // Another cluster reports only the result, for which only a one-way message can wait.
      onDelivered();
    }
    if (call.isCompleted()) {
      // The call was canceled while it was being sent, and the canceling thread may have missed
      // this attempt.
      recall();
    }
  }

  /** Requests that the serving node cancel this attempt if it has not started yet. */
  void recall() {
    link.recall(this);
  }

  public Call<C> call() {
    return call;
  }

  public Endpoint endpoint() {
    return endpoint;
  }

  public long startedNanos() {
    return startedNanos;
  }

  @Override
  public OperationKey key() {
    return format == null ? call.target.key() : format.key();
  }

  private OperationCodec<C> codec() {
    return requireNonNull(format).codec();
  }

  @Override
  public Object keyOrCaller() {
    return call.keyOrCaller();
  }

  @Override
  public int instance() {
    return endpoint.id().instance();
  }

  @Override
  public @Nullable ByteBuf takePayload() {
    ByteBuf owned = payload;
    payload = null;
    return owned;
  }

  @Override
  public Object localMessage() {
    return call.message;
  }

  @Override
  public Flow.@Nullable Publisher<ByteBuf> argument() {
    return call.argument == null ? null : call.argument.published();
  }

  @Override
  public boolean hasStreams() {
    return call.hasStreams();
  }

  @Override
  public long deadlineNanos() {
    return call.deadlineNanos;
  }

  @Override
  public int attempt() {
    return number;
  }

  @Override
  public Priority priority() {
    return call.priority;
  }

  @Override
  public String caller() {
    return call.caller;
  }

  @Override
  public @Nullable TraceContext trace() {
    return span == null ? call.trace : span.trace();
  }

  @Override
  public @Nullable String identity() {
    return call.identity;
  }

  @Override
  public int messageBytes() {
    return call.messageBytes;
  }

  @Override
  public CallValues values() {
    return values;
  }

  @Override
  protected boolean canFailOver(boolean mayHaveRun) {
    ServiceRoute route = call.target.route();
    return (!mayHaveRun || (call.policy.idempotent() && !route.isStateful()))
        && call.history.hasAttemptsLeft(call.policy)
        && !call.isArgumentConsumed()
        && Stream.concat(
                route.endpoints().endpoints().stream().filter(other -> route.canReach(other, call)),
                route.remoteEndpoints(call).stream())
            .anyMatch(other -> other.selectable() && (mayHaveRun || !call.tried(other)));
  }

  @Override
  protected void onReply(ByteBuf payload, boolean error, LoadReport load) {
    recordLoad(load);
    int bytes = payload.readableBytes();
    if (error) {
      reject(payload.toString(StandardCharsets.UTF_8), bytes);
      return;
    }
    Object reply;
    try {
      reply = codec().decodeReply(payload);
    } catch (CodecException e) {
      fail(AttemptFailure.of(FailureCode.REPLY_NOT_READABLE, describe(e)));
      return;
    }
    recordResult(null, bytes);
    call.succeed(reply);
  }

  @Override
  protected void onLocalReply(Object reply, boolean error, LoadReport load) {
    recordLoad(load);
    if (error) {
      reject((String) reply, 0);
    } else if (call.target.operation().streamsReply()) {
      completeWithStream(
          MeshSources.localConsumer(
              ((LocalProducer) reply)::open,
              newStreamLifecycle(),
              call.target.streams().runner(),
              this::streamFailure));
    } else {
      recordResult(null, 0);
      call.succeed(reply);
    }
  }

  @Override
  protected void onReplyStream(Flow.Publisher<ByteBuf> elements, LoadReport load) {
    recordLoad(load);
    if (call.target.operation().streamsReply()) {
      completeWithStream(decodeStream(elements, codec().replyElements(), call.bytes));
    } else {
      super.onReplyStream(elements, load);
    }
  }

  private Source<Object, NotUsed> decodeStream(
      Flow.Publisher<ByteBuf> elements, ElementCodec codec, @Nullable CallerBytes bytes) {
    return bytes == null
        ? MeshSources.remote(elements, codec, newStreamLifecycle(), this::streamFailure)
        : MeshSources.remote(
                elements, bytes.counting(codec), newStreamLifecycle(), this::streamFailure)
            .via(bytes.pace());
  }

  private void completeWithStream(Source<Object, NotUsed> stream) {
    recordResult(null, 0);
    if (!call.succeed(stream)) {
      // The call has already completed and the stream will never be read, so cancel its producer.
      call.target.streams().runner().discard(stream);
    }
  }

  private StreamLifecycle newStreamLifecycle() {
    String name = "the reply stream of " + key().service() + "/" + key().operation();
    return new StreamLifecycle(name, new EdgeStream(edge));
  }

  private MeshFailure streamFailure(StreamFailure failure) {
    FailureCode code = StreamFailures.ofReply(failure.fault());
    Duration elapsed = Duration.ofNanos(ticker.nowNanos() - startedNanos);
    Attempt attempt = new Attempt(endpoint.label(), elapsed, code, Started.YES);
    return StreamFailures.of(code, key().service(), key().operation(), failure, List.of(attempt));
  }

  @Override
  protected void onAccepted(LoadReport load) {
    recordLoad(load);
    recordResult(null, 0);
    call.succeed(Done.getInstance());
  }

  @Override
  protected void onDelivered() {
    if (call.onDelivered != null) {
      call.onDelivered.run();
    }
  }

  @Override
  protected void onRefused(Refusal refusal, LoadReport load) {
    recordLoad(load);
    fail(AttemptFailure.of(refusal));
  }

  @Override
  protected void onRemoteFailure(RemoteFailure failure) {
    fail(AttemptFailure.of(failure));
  }

  @Override
  protected void onFailed(LinkFailure failure, boolean mayHaveRun, String detail) {
    if (span != null) {
      span.addEvent("link " + CallSpan.lowerCase(failure), Attributes.empty());
    }
    fail(AttemptFailure.of(failure, mayHaveRun, detail, limit()));
  }

  /**
   * Records the endpoint's load report. Must run before the endpoint's local in-flight count is
   * decremented, because the router compares the local count with the count in the report.
   */
  private void recordLoad(LoadReport load) {
    long now = ticker.nowNanos();
    endpoint.load().reported(load.inFlight() + load.queued(), now);
    endpoint.load().busy(load.queueAgeMicros(), load.utilizationPermille(), now);
    call.target.overload().onReply(load.overloadLevel(), now);
  }

  private void reject(String text, int bytes) {
    AttemptFailure rejected = AttemptFailure.of(FailureCode.REJECTED, text);
    recordResult(rejected, bytes);
    call.fail(rejected.toFailure(call));
  }

  public void fail(AttemptFailure failure) {
    recordResult(failure, 0);
    if (race == null || !race.absorbFailure(this, failure)) {
      call.attemptFailed(this, failure);
    }
  }

  public void recordResult(@Nullable AttemptFailure failure, int replyBytes) {
    long now = ticker.nowNanos();
    recordResult(failure, replyBytes, now - startedNanos, now);
  }

  public void recordResult(
      @Nullable AttemptFailure failure, int replyBytes, long latencyNanos, long now) {
    FailureCode code = failure == null ? null : failure.code();
    AttemptResult result = failure == null ? AttemptResult.ANSWERED : resultOf(failure);
    if (unanswered && code == FailureCode.CANCELLED) {
      result = AttemptResult.FAILED;
    }
    long serviceNanos = latencyNanos;
    AttemptUpload stream = upload;
    if (stream == null) {
      endpoint.load().end();
    } else {
      stream.endInFlight();
      serviceNanos = Math.max(1, stream.serviceNanos(startedNanos, startedNanos + latencyNanos));
      long availableNanos = Math.min(latencyNanos, call.deadlineNanos - startedNanos);
      // After a cancellation, the service may fail merely because its stream has failed.
      if (result == AttemptResult.FAILED
          && ((call.argument != null && call.isCompleted())
              || stream.explains(requireNonNull(code), serviceNanos, availableNanos))) {
        result = AttemptResult.UNKNOWN;
      }
    }
    long retryAfterNanos =
        failure == null || failure.retryAfter() == null ? 0 : failure.retryAfter().toNanos();
    // A sheddable call waits behind all other calls, so its queue time and its rejection do not
    // predict the latency of higher priorities. The load reports still reflect its queue.
    boolean sheddable =
        call.priority == Priority.SHEDDABLE && call.target.protocol().queuesByPriority();
    call.target
        .route()
        .onAttemptCompleted(
            endpoint,
            sheddable && result == AttemptResult.OVERLOADED ? AttemptResult.UNKNOWN : result,
            sheddable ? Math.max(1, serviceNanos - 1000L * queuedMicros()) : serviceNanos,
            retryAfterNanos,
            now);
    if (result == AttemptResult.ANSWERED) {
      if (call.session != null) {
        call.session.bind(call.bound(), endpoint.id().hash());
      }
      call.target.retries().recordReply(now);
    }
    if (call.bytes != null) {
      call.bytes.charge(requestBytes + replyBytes);
    }
    if (race != null && race.recordResult(this, failure, now)) {
      recordCanceledLoser();
      return;
    }
    if (failure != null && call.returnsToBuffer(failure.started())) {
      edge.recordWithdrawn();
    } else {
      edge.recordEnd(code, latencyNanos, requestBytes, replyBytes);
    }
    if (span != null) {
      endSpan(span, failure);
    }
  }

  /** Returns the result that load balancing and outlier detection record for a failure. */
  AttemptResult resultOf(AttemptFailure failure) {
    return failure.result();
  }

  /** Returns whether the test kit has made this attempt fail. */
  public boolean hasInjectedFault() {
    return false;
  }

  private void recordCanceledLoser() {
    edge.recordWithdrawn();
    if (span != null) {
      endSpan(span.set(HEDGE_CANCELED, true), null);
    }
  }

  private void endSpan(MeshSpan attemptSpan, @Nullable AttemptFailure failure) {
    attemptSpan.set(QUEUED, queuedMicros()).set(SERVED, servedMicros());
    if (failure != null) {
      attemptSpan.set(STARTED, CallSpan.lowerCase(failure.started()));
      attemptSpan.fail(failure.code(), failure.message());
    }
    attemptSpan.end();
  }

  private static String describe(CodecException e) {
    return String.valueOf(e.getMessage());
  }

  /** Returns the span of this attempt, or null if it is not recorded. */
  public @Nullable MeshSpan span() {
    return span;
  }

  /** Makes the cancellation that is about to be reported count as a failure of the endpoint. */
  public void markUnanswered() {
    unanswered = true;
  }
}
