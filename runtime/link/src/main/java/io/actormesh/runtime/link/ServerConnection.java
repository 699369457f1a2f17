package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CallHeader;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameOutbox;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.link.frame.Hello;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.actormesh.runtime.link.frame.Reassembly;
import io.actormesh.runtime.link.frame.ReassemblyBudget;
import io.actormesh.runtime.link.frame.Welcome;
import io.actormesh.runtime.link.stream.StreamReader;
import io.actormesh.runtime.link.stream.StreamTable;
import io.actormesh.runtime.memory.BufferAccount;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server side of a link connection, which receives calls and sends replies. */
final class ServerConnection implements Connection, ConnectionMonitor.Monitored, StreamTable.Owner {

  private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);

  private final Acceptor acceptor;
  private final LinkContext context;
  private final LoopResources resources;
  private final Channel channel;
  private final FrameOutbox outbox;
  private final FrameWriter writer;
  private final ReplyWriter replies;
  private final ReassemblyBudget budget;
  private final BufferAccount account;
  private final BufferClaim unsent;
  private final CallIntake intake;
  private final GrantedCredits grants;
  private final OpenCalls inFlight;
  private final StreamTable streams;
  private String caller = "";
  private @Nullable CallingNode node;
  private boolean handshakeComplete;
  private boolean goAwaySent;
  private boolean renewalPending;
  private boolean closed;
  private boolean dataReceived;
  private boolean callerSilent;
  private long lastReadNanos;
  private long pausedNanosAtLastRead;
  private long stalledSinceNanos;
  private long lastAccepted;
  private long lastSeen;
  private @Nullable String closeDetail;
  private @Nullable CompletableFuture<Void> idleFuture;

  ServerConnection(Acceptor acceptor, LinkContext context, Channel channel) {
    LinkLimits limits = context.limits();
    this.acceptor = acceptor;
    this.context = context;
    this.resources = context.resourcesFor(channel.eventLoop());
    this.channel = channel;
    outbox = new FrameOutbox(channel, context.observer());
    writer = new FrameWriter(context.settings().oldestVersion());
    budget = new ReassemblyBudget(limits.reassemblyBytes(), context.buffers().openPinned());
    account = context.buffers().open(this::evictLater);
    unsent = account.newClaim();
    intake = new CallIntake(context, budget);
    grants = new GrantedCredits(limits.creditCalls(), limits.creditBytes());
    inFlight = new OpenCalls(limits.creditCalls());
    streams = new StreamTable(this, context, resources.loop(), outbox, writer);
    replies = new ReplyWriter(this, context, resources.loop(), outbox, writer, streams);
  }

  ByteBufAllocator allocator() {
    return context.allocator();
  }

  /** Returns the calling node. It is set during the handshake, before the first call arrives. */
  @Nullable CallingNode node() {
    return node;
  }

  /** Enqueues the result of a completed call for writing. May be called from any thread. */
  void onCallCompleted(ServerCall call) {
    replies.add(call);
  }

  void announceTimeout(ServerCall call, String detail, boolean nested) {
    replies.announceTimeout(call, detail, nested);
  }

  void onCallDelivered(ServerCall call) {
    replies.addDelivered(call);
  }

  @Nullable Refusal tryChargeReply(ServerCall call, int bytes) {
    return replies.tryCharge(call, bytes);
  }

  void onDuplicateCompletion() {
    context.observer().onDropped(LinkObserver.Drop.SECOND_END);
  }

  /**
   * Releases the slot and credits of a call before its result is written. Returns false if the
   * connection is closed. Runs on the event loop.
   */
  boolean releaseCall(ServerCall call) {
    inFlight.remove(call);
    releaseArgument(call);
    grants.release(call.payloadBytes());
    if (closed) {
      context.observer().onDropped(LinkObserver.Drop.CALLER_GONE);
      return false;
    }
    if (grants.isUpdateDue()) {
      grants.write(outbox.nextFrameBuffer(), writer);
    }
    return true;
  }

  /**
   * Fails the streamed argument of a rejected call. The argument of any other call remains
   * readable.
   */
  private void releaseArgument(ServerCall call) {
    StreamReader argument = call.argument;
    if (argument != null && call.outcome() == ServerCall.Outcome.REFUSED) {
      argument.fail(new StreamFailure(StreamFault.CANCELLED, "The call was rejected"));
    } else if (argument != null) {
      streams.expectSubscriber(argument);
    }
  }

  @Override
  public void flush() {
    replies.write();
  }

  @Override
  public int maxPayloadBytes() {
    return context.limits().maxPayloadBytes();
  }

  @Override
  public boolean mayHaveExisted(long id, boolean asWriter) {
    ServerCall call = inFlight.get(id);
    return id > 0 && id <= lastSeen && (call == null || (call.streamed && !asWriter));
  }

  /** Reports the size of the unsent replies to the node's memory budget. Runs on the event loop. */
  void reportUnsentBytes() {
    unsent.resize(unsentBytes());
  }

  private void evictLater() {
    channel.eventLoop().execute(() -> close(CloseReason.SLOW_READER, budgetExhaustedMessage()));
  }

  private String budgetExhaustedMessage() {
    return unsentBytes()
        + " bytes of replies are unread, and the node's memory budget "
        + context.buffers().name()
        + " is exhausted";
  }

  /**
   * Closes the connection if too many replies are unread. Called on the event loop after a batch of
   * results has been flushed.
   */
  void afterWrites() {
    if (!closed && unsentBytes() > 2 * context.unsentReplyBytes()) {
      close(CloseReason.SLOW_READER, unsentBytes() + " bytes of replies are unread");
    }
    checkIdle();
  }

  /**
   * Returns a stage that completes when every accepted call has completed or the caller has
   * disconnected.
   */
  CompletionStage<Void> whenIdle() {
    CompletableFuture<Void> future = new CompletableFuture<>();
    idleFuture = future;
    checkIdle();
    return future;
  }

  private void checkIdle() {
    CompletableFuture<Void> future = idleFuture;
    if (future != null && openCalls() == 0 && replies.waitingBytes() == 0 && streams.isEmpty()) {
      future.complete(null);
    }
  }

  EventLoop loop() {
    return resources.loop();
  }

  private int openCalls() {
    return closed ? 0 : grants.inFlightCalls();
  }

  /** Sends GOAWAY to announce that calls not yet received will not be served. */
  CompletionStage<Void> goAway(CloseReason reason) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    if (closed || !handshakeComplete || goAwaySent) {
      future.complete(null);
      return future;
    }
    goAwaySent = true;
    writer.goAway(outbox.nextFrameBuffer(), lastAccepted, reason);
    var unused = outbox.flushAndNotify().addListener(done -> future.complete(null));
    return future;
  }

  /**
   * Sends RENEW to request a replacement connection from the caller. This connection continues to
   * serve calls until it is replaced.
   */
  CompletionStage<Void> renew() {
    CompletableFuture<Void> future = new CompletableFuture<>();
    if (closed || goAwaySent) {
      future.complete(null);
    } else if (!handshakeComplete) {
      // The TLS handshake may have used the old certificates, so RENEW is sent as soon as the link
      // handshake completes.
      renewalPending = true;
      future.complete(null);
    } else if (!isTrusted()) {
      return goAway(CloseReason.REPLACED);
    } else {
      writer.renew(outbox.nextFrameBuffer());
      var unused = outbox.flushAndNotify().addListener(done -> future.complete(null));
    }
    return future;
  }

  /** Sends a CLOSE frame with the reason and closes the channel. */
  void close(CloseReason reason, String detail) {
    if (closed) {
      return;
    }
    closeDetail = closeDetail == null ? reason + ": " + detail : closeDetail;
    writer.close(outbox.nextFrameBuffer(), reason, detail);
    outbox.flush();
    var unused = channel.close();
    onClosed(reason + ": " + detail);
  }

  @Override
  public void onActive(Channel active) {
    lastReadNanos = context.ticker().nowNanos();
    pausedNanosAtLastRead = resources.monitor().pausedNanos();
    resources.monitor().add(this);
    acceptor.add(this);
  }

  @Override
  public void onFrame(int version, int type, int flags, ByteBuf body) {
    if (closed) {
      return;
    }
    if (handshakeComplete != (type != FrameType.HELLO) && type != FrameType.CLOSE) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "unexpected frame of type " + type);
    }
    if (handshakeComplete) {
      writer.checkVersion(version);
    }
    switch (type) {
      case FrameType.HELLO -> onHello(Hello.read(body));
      case FrameType.DEFINE -> intake.onDefine(body);
      case FrameType.CALL -> onCall(flags, body);
      case FrameType.CHUNK -> onChunk(flags, body);
      case FrameType.RECALL -> onRecall(body.readLong());
      case FrameType.PING ->
          writer.heartbeat(outbox.nextFrameBuffer(), FrameType.PONG, body.readLong());
      case FrameType.PONG -> {}
      case FrameType.CLOSE -> onClose(body);
      default -> onOtherFrame(type, flags, body);
    }
  }

  private void onOtherFrame(int type, int flags, ByteBuf body) {
    if (StreamTable.isStreamFrame(type)) {
      streams.onFrame(type, flags, body);
      return;
    }
    if (!intake.tryReadValue(type, body) && (flags & FrameType.OPTIONAL) == 0) {
      throw new LinkProtocolException(CloseReason.UNKNOWN_FRAME, "unknown frame type: " + type);
    }
    context.observer().onDropped(LinkObserver.Drop.UNKNOWN_FRAME);
  }

  private void onHello(Hello hello) {
    caller = hello.address();
    HandshakeResponder decision = acceptor.evaluateHello(hello);
    CloseReason rejection = decision.rejection();
    if (rejection != null) {
      close(rejection, decision.detail());
      return;
    }
    LinkLimits limits = context.limits();
    node =
        new CallingNode(
            hello.name(), hello.address(), hello.incarnation(), context.identity(channel));
    handshakeComplete = true;
    acceptor.onHandshakeFinished(channel);
    writer.setVersion(decision.version());
    writer.welcome(
        outbox.nextFrameBuffer(),
        new Welcome(
            decision.version(),
            limits.creditCalls(),
            limits.creditBytes(),
            limits.maxPayloadBytes()));
    if (renewalPending) {
      var unused = renew();
    }
    context.observer().onCallerConnected(caller);
  }

  /**
   * Returns false if the caller's authority has been removed, so that it may start no more calls.
   */
  private boolean isTrusted() {
    LinkTls tls = context.settings().tls();
    return tls == null || tls.trusts(channel);
  }

  private void onCall(int flags, ByteBuf body) {
    long id = body.readLong();
    lastSeen = Math.max(lastSeen, id);
    if (goAwaySent) {
      context.observer().onDropped(LinkObserver.Drop.AFTER_GOAWAY);
      return;
    }
    boolean more = (flags & FrameType.MORE) != 0;
    int operation = FrameFields.readInt(body, Integer.MAX_VALUE, "operation ID");
    OperationKey key = intake.operation(operation);
    CallHeader header = intake.readHeader(id, key, flags, body);
    int total =
        more ? FrameFields.readInt(body, Integer.MAX_VALUE, "payload size") : body.readableBytes();
    grants.acquire(total);
    lastAccepted = Math.max(lastAccepted, id);
    boolean streamed = (flags & FrameType.STREAM) != 0;
    ServerCall call = new ServerCall(this, header, total, streamed);
    ServerCall abandoned = inFlight.add(call);
    if (abandoned != null) {
      abandoned.notifyRecalled();
    }
    Refusal refusal =
        streamed && streams.isFull()
            ? intake.tooManyStreams()
            : key == null
                ? CallIntake.unknownOperation(operation)
                : intake.admit(total, more, outbox.unsentBytes() + replies.waitingBytes(key));
    if (refusal == null && streamed) {
      call.argument = streams.openReader(id);
    }
    if (refusal != null) {
      var unused = call.refuse(refusal, LoadReport.NONE);
    } else if (more) {
      assemble(call, total, body);
    } else {
      dispatch(call, body.readRetainedSlice(total));
    }
  }

  private void assemble(ServerCall call, int total, ByteBuf first) {
    Reassembly reassembly = Reassembly.start(budget, context.allocator(), total);
    call.reassembly = reassembly;
    reassembly.append(first, true);
  }

  private void onChunk(int flags, ByteBuf body) {
    ServerCall call = inFlight.get(body.readLong());
    Reassembly reassembly = call == null ? null : call.reassembly;
    if (call == null || reassembly == null) {
      context.observer().onDropped(LinkObserver.Drop.LATE_CHUNK);
      return;
    }
    boolean more = (flags & FrameType.MORE) != 0;
    reassembly.append(body, more);
    if (!more) {
      call.reassembly = null;
      dispatch(call, reassembly.finish());
    }
  }

  private void dispatch(ServerCall call, ByteBuf payload) {
    call.setPayload(payload);
    try {
      acceptor.handler().onCall(call);
    } catch (RuntimeException thrown) {
      LOG.error("Unexpected exception from the call handler for {}", call.key(), thrown);
      var unused =
          call.refuse(
              Refusal.of(
                  RefusalReason.INTERNAL, "Unexpected exception from the call handler: " + thrown),
              LoadReport.NONE);
    }
  }

  private void onRecall(long id) {
    ServerCall call = inFlight.get(id);
    if (call == null) {
      return;
    }
    if (call.reassembly == null) {
      call.notifyRecalled();
    } else {
      discard(call);
      var unused =
          call.refuse(
              Refusal.of(
                  RefusalReason.RECALLED,
                  "The call was canceled before its payload was fully received"),
              LoadReport.NONE);
    }
  }

  private void onClose(ByteBuf body) {
    CloseReason reason =
        CloseReason.ofNumber(FrameFields.readInt(body, Integer.MAX_VALUE, "CLOSE reason"));
    closeDetail = "closed by the caller: " + reason + ", " + FrameFields.readText(body);
    var unused = channel.close();
  }

  @Override
  public boolean isHandshaking() {
    return !handshakeComplete;
  }

  @Override
  public void onReadComplete() {
    dataReceived = true;
    intake.onReadComplete();
    replies.write();
  }

  @Override
  public void onWritable() {
    replies.write();
  }

  @Override
  public void onViolation(CloseReason reason, String detail) {
    close(reason, detail);
  }

  @Override
  public void onClosed(String cause) {
    if (closed) {
      return;
    }
    closed = true;
    resources.monitor().remove(this);
    for (ServerCall call : inFlight.removeAll()) {
      if (call != null) {
        discard(call);
        call.notifyRecalled();
      }
    }
    streams.close(connectionLostFailure(cause));
    replies.close();
    outbox.close();
    account.close();
    acceptor.remove(this);
    checkIdle();
    context.observer().onCallerDisconnected(caller, closeDetail == null ? cause : closeDetail);
  }

  private StreamFailure connectionLostFailure(String cause) {
    String detail = closeDetail == null ? cause : closeDetail;
    return new StreamFailure(callerSilent ? StreamFault.SILENT : StreamFault.LOST, detail);
  }

  private static void discard(ServerCall call) {
    Reassembly reassembly = call.reassembly;
    call.reassembly = null;
    if (reassembly != null) {
      reassembly.discard();
    }
  }

  @Override
  public void check(long nowNanos, long pausedNanos) {
    LinkTimes times = context.times();
    checkIdle();
    reportUnsentBytes();
    // Received data resets the timer only after the handshake, so that a peer cannot extend the
    // handshake timeout by sending bytes slowly.
    if (dataReceived && handshakeComplete) {
      dataReceived = false;
      lastReadNanos = nowNanos;
      pausedNanosAtLastRead = pausedNanos;
    }
    long silentNanos = nowNanos - lastReadNanos - (pausedNanos - pausedNanosAtLastRead);
    if (!handshakeComplete && silentNanos > times.connectTimeout().toNanos()) {
      close(CloseReason.PROTOCOL_ERROR, "no HELLO frame received within " + times.connectTimeout());
    } else if (silentNanos > times.callerDeadAfter().toNanos()) {
      callerSilent = true;
      close(CloseReason.SILENT, "no data received for " + times.callerDeadAfter());
    } else {
      checkSlowReader(nowNanos);
      checkStreams(nowNanos, silentNanos);
    }
  }

  @Override
  public boolean needsFrequentChecks() {
    return !handshakeComplete || idleFuture != null || unsentBytes() > 0;
  }

  /**
   * Fails the streams of an unresponsive caller. Streams have a shorter timeout than running calls,
   * because their readers would otherwise keep waiting for elements that never arrive.
   */
  private void checkStreams(long nowNanos, long silentNanos) {
    if (streams.isEmpty()) {
      return;
    }
    if (silentNanos > context.times().deadAfter().toNanos()) {
      streams.failAll(
          new StreamFailure(
              StreamFault.SILENT,
              "No data received from the caller for " + context.times().deadAfter()));
      replies.write();
    }
    streams.expireUnread(nowNanos);
  }

  /**
   * Closes the connection if the caller keeps sending heartbeats but has stopped reading replies.
   */
  private void checkSlowReader(long nowNanos) {
    if (unsentBytes() <= context.unsentReplyBytes()) {
      stalledSinceNanos = 0;
    } else if (stalledSinceNanos == 0) {
      stalledSinceNanos = nowNanos | 1;
    } else if (nowNanos - stalledSinceNanos > context.times().callerDeadAfter().toNanos()) {
      close(
          CloseReason.SLOW_READER,
          unsentBytes() + " bytes of replies have been unread for too long");
    }
  }

  private long unsentBytes() {
    return outbox.unsentBytes() + replies.waitingBytes();
  }
}
