package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.TraceContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** An outbound call that records its outcome. */
public final class TestCall extends OutboundCall {

  static final OperationKey ECHO = new OperationKey("echo", "say", "text", "say(text)", false);
  static final OperationKey ONE_WAY = new OperationKey("echo", "note", "text", "note(text)", true);

  private final OperationKey key;
  private final byte[] message;
  private final long deadlineNanos;
  private final List<String> outcomes = new CopyOnWriteArrayList<>();
  private @Nullable ByteBuf encoded;
  private @Nullable TraceContext trace;
  private @Nullable String identity;
  private Baggage baggage = Baggage.EMPTY;
  private int client;
  private boolean canFailOver;
  private @Nullable MessageOrder order;
  private volatile boolean delivered;
  private @Nullable String entityKey;
  private Flow.@Nullable Publisher<ByteBuf> argument;
  private String caller = "tester";
  private volatile Flow.@Nullable Publisher<ByteBuf> stream;
  private volatile @Nullable Refusal refusal;
  private volatile long completedNanos;
  private volatile LoadReport load = LoadReport.NONE;
  private volatile byte[] replyBytes = new byte[0];

  TestCall(OperationKey key, byte[] message, Duration deadline) {
    this.key = key;
    this.message = message;
    this.deadlineNanos = Ticker.system().nowNanos() + deadline.toNanos();
    this.encoded = PooledByteBufAllocator.DEFAULT.buffer(message.length).writeBytes(message);
  }

  public static TestCall echo(String text) {
    return echo(text, Duration.ofSeconds(30));
  }

  public static TestCall echo(String text, Duration deadline) {
    return new TestCall(ECHO, text.getBytes(StandardCharsets.UTF_8), deadline);
  }

  static TestCall oneWay(String text) {
    return new TestCall(ONE_WAY, text.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(30));
  }

  static TestCall large(int bytes) {
    byte[] message = new byte[bytes];
    for (int i = 0; i < bytes; i++) {
      message[i] = (byte) (i * 31 + (i >>> 8));
    }
    return new TestCall(ECHO, message, Duration.ofSeconds(30));
  }

  TestCall traced(TraceContext context) {
    trace = context;
    return this;
  }

  TestCall onBehalfOf(String principal) {
    identity = principal;
    return this;
  }

  TestCall forClient(int hash) {
    client = hash;
    return this;
  }

  TestCall withAnotherEndpoint() {
    canFailOver = true;
    return this;
  }

  @Override
  protected boolean canFailOver(boolean mayHaveRun) {
    return canFailOver;
  }

  TestCall ordered(MessageOrder place) {
    order = place;
    return this;
  }

  @Override
  protected void onDelivered() {
    delivered = true;
  }

  boolean isDelivered() {
    return delivered;
  }

  TestCall forKey(String key) {
    entityKey = key;
    return this;
  }

  TestCall with(String name, String value) {
    baggage = baggage.with(name, value);
    return this;
  }

  TestCall with(Baggage values) {
    baggage = values;
    return this;
  }

  TestCall from(String name) {
    caller = name;
    return this;
  }

  /** Sets the streamed argument. */
  TestCall with(Flow.Publisher<ByteBuf> elements) {
    argument = elements;
    return this;
  }

  /** Returns the reply stream, or null if none has been received. */
  Flow.@Nullable Publisher<ByteBuf> stream() {
    return stream;
  }

  /** Returns the recorded outcomes. A completed call must have exactly one. */
  List<String> outcomes() {
    return outcomes;
  }

  byte[] reply() {
    return replyBytes;
  }

  byte[] message() {
    return message;
  }

  LoadReport load() {
    return load;
  }

  /**
   * Returns the time from the deadline to completion, which is negative if the call completed
   * early.
   */
  Duration timePastDeadline() {
    return Duration.ofNanos(completedNanos - deadlineNanos);
  }

  @Override
  public OperationKey key() {
    return key;
  }

  @Override
  public int instance() {
    return 3;
  }

  @Override
  public @Nullable ByteBuf takePayload() {
    ByteBuf taken = encoded;
    encoded = null;
    return taken;
  }

  @Override
  public Object localMessage() {
    return new String(message, StandardCharsets.UTF_8);
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  public int attempt() {
    return 2;
  }

  @Override
  public Priority priority() {
    return Priority.HIGH;
  }

  @Override
  public String caller() {
    return caller;
  }

  @Override
  public @Nullable TraceContext trace() {
    return trace;
  }

  @Override
  public CallValues values() {
    return CallValues.of(client, baggage, entityKey, null, null, InheritedValues.NONE, order);
  }

  @Override
  public @Nullable String identity() {
    return identity;
  }

  @Override
  public Flow.@Nullable Publisher<ByteBuf> argument() {
    return argument;
  }

  @Override
  protected void onReplyStream(Flow.Publisher<ByteBuf> elements, LoadReport report) {
    stream = elements;
    recordOutcome("stream", report);
  }

  @Override
  protected void onReply(ByteBuf payload, boolean error, LoadReport report) {
    replyBytes = new byte[payload.readableBytes()];
    payload.readBytes(replyBytes);
    String text =
        replyBytes.length > 100
            ? replyBytes.length + " bytes"
            : new String(replyBytes, StandardCharsets.UTF_8);
    recordOutcome((error ? "error " : "reply ") + text, report);
  }

  @Override
  protected void onLocalReply(Object value, boolean error, LoadReport report) {
    recordOutcome((error ? "error " : "reply ") + value, report);
  }

  @Override
  protected void onAccepted(LoadReport report) {
    recordOutcome("accepted", report);
  }

  @Override
  protected void onRefused(Refusal rejection, LoadReport report) {
    refusal = rejection;
    recordOutcome("refused " + rejection.reason(), report);
  }

  @Override
  protected void onFailed(LinkFailure failure, boolean mayHaveRun, String detail) {
    recordOutcome(failure + (mayHaveRun ? " may have run" : " not started"), LoadReport.NONE);
  }

  /** Returns the refusal, or null if the call was not rejected. */
  @Nullable Refusal refusal() {
    return refusal;
  }

  private void recordOutcome(String outcome, LoadReport report) {
    completedNanos = Ticker.system().nowNanos();
    load = report;
    outcomes.add(outcome);
  }
}
