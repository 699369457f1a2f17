package io.actormesh.runtime.link;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.link.SilenceDetector.Liveness;
import io.actormesh.runtime.link.frame.CallFrame;
import io.actormesh.runtime.link.frame.CallValueFrames;
import io.actormesh.runtime.link.frame.ChunkedWrites;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameOutbox;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.link.frame.Hello;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.actormesh.runtime.link.frame.SentDefinitions;
import io.actormesh.runtime.link.frame.Welcome;
import io.actormesh.runtime.link.stream.StreamReader;
import io.actormesh.runtime.link.stream.StreamTable;
import io.actormesh.runtime.tls.PeerIdentity;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The client side of a link connection, which sends calls and receives replies. */
final class CallerConnection implements Connection, ConnectionMonitor.Monitored, StreamTable.Owner {

  /**
   * The grace period after the deadline of a sent call. During this period, the caller waits for
   * the server to report whether the call was started.
   */
  static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

  private final LinkLane lane;
  private final LinkContext context;
  private final LoopResources resources;
  private final Channel channel;
  private final FrameOutbox outbox;
  private final FrameWriter writer;
  private final OutboundTable table = new OutboundTable();
  private final SentDefinitions definitions = new SentDefinitions();
  private final ChunkedWrites chunks;
  private final StreamTable streams;
  private final ReplyReassembly replyAssembler;
  private final ConnectionCredits credits = new ConnectionCredits();
  private @Nullable ConnectionShares shares;
  private @Nullable SilenceDetector silenceDetector;
  private int maxPayloadBytes;
  private PeerIdentity identity = PeerIdentity.UNPROVEN;
  private boolean renewalRequested;
  private boolean retiring;
  private boolean draining;
  private boolean closed;
  private Liveness liveness = Liveness.ALIVE;
  private long pings;
  private LinkFailure failure = LinkFailure.BROKEN;
  private @Nullable String closeDetail;
  private @Nullable CloseReason peerCloseReason;

  CallerConnection(LinkLane lane, LinkContext context, LoopResources resources, Channel channel) {
    this.lane = lane;
    this.context = context;
    this.resources = resources;
    this.channel = channel;
    outbox = new FrameOutbox(channel, context.observer());
    writer = new FrameWriter(context.settings().oldestVersion());
    streams = new StreamTable(this, context, resources.loop(), outbox, writer);
    chunks = new ChunkedWrites(context.limits().chunkBytes());
    replyAssembler = new ReplyReassembly(context);
    maxPayloadBytes = context.limits().maxPayloadBytes();
  }

  /** Returns whether the handshake has completed and the connection has not been closed. */
  boolean isOpen() {
    return silenceDetector != null && !closed;
  }

  /** Returns whether a call can be written immediately. */
  boolean isReady() {
    return credits.isAvailable()
        && !retiring
        && !isStalled()
        && !closed
        && outbox.isWritable()
        && !definitions.isExhausted();
  }

  /**
   * Returns the peer identity established by its certificate. Valid once {@link #isOpen} returns
   * true.
   */
  PeerIdentity identity() {
    return identity;
  }

  /**
   * Returns the limit that is blocking calls: the peer's flow control credits or the write buffer's
   * high-water mark.
   */
  LimitReached blockingLimit() {
    LimitReached spent = credits.exhaustedLimit();
    return spent == null
        ? new LimitReached("link.write-buffer.high", context.limits().highWatermark(), false)
        : spent;
  }

  @Override
  public int maxPayloadBytes() {
    return maxPayloadBytes;
  }

  @Override
  public boolean mayHaveExisted(long id, boolean asWriter) {
    OutboundCall call = table.get(id);
    return table.wasIssued(id) && (call == null || (asWriter && call.argument() != null));
  }

  /** Returns the shares of the peer's credits. Valid once {@link #isOpen} returns true. */
  ConnectionShares shares() {
    return requireNonNull(shares);
  }

  @Override
  public void onStreamClosed(long id) {
    if (table.get(id) == null && !streams.contains(id)) {
      shares().releaseStreams(id);
    }
  }

  /** Returns whether nothing has been received from the peer within the silence timeout. */
  boolean isSilent() {
    return liveness.isSilent();
  }

  /** Returns whether new calls are held back, so that they remain unsent if the peer has failed. */
  boolean isStalled() {
    return liveness == Liveness.STALLED;
  }

  /** Returns the reason in the peer's CLOSE frame, or null if no such frame was received. */
  @Nullable CloseReason peerCloseReason() {
    return peerCloseReason;
  }

  /**
   * Writes a call whose deadline has not passed. The frames are flushed by the next {@link #flush}.
   */
  void write(OutboundCall call, long nowNanos) {
    call.keptInOrder = true;
    Refusal refusal = shares().checkStreams(call, nowNanos);
    if (refusal != null) {
      shares().release(call);
      resources.wheel().remove(call);
      CallCompletion.refused(call, refusal, LoadReport.NONE);
      return;
    }
    ByteBuf payload = call.payload;
    call.payload = null;
    call.connection = this;
    table.add(call);
    if (call.hasStreams()) {
      shares().acquireStreams(call);
    }
    credits.spend(call.payloadBytes);
    int operation = definitions.operation(call.key(), outbox, writer);
    int caller = definitions.caller(call.caller(), outbox, writer);
    if (definitions.isNearlyExhausted() && !renewalRequested) {
      // An ID cannot be reassigned, but a new connection starts without definitions.
      renewalRequested = true;
      lane.renewNow();
    }
    long micros = Math.max(1, (call.deadlineNanos() - nowNanos) / 1000);
    ByteBuf out = outbox.nextFrameBuffer();
    CallValueFrames.write(writer, out, call.values());
    int start = CallFrame.begin(writer, out, call, operation, caller, micros);
    writePayload(call, payload, out, start);
    Flow.Publisher<ByteBuf> argument = call.argument();
    if (argument != null) {
      streams.openWriter(call.linkId, argument, false);
    }
    resources.wheel().add(call, call.maxDeadlineNanos() + GRACE_NANOS);
  }

  private void writePayload(OutboundCall call, @Nullable ByteBuf payload, ByteBuf out, int start) {
    int chunk = context.limits().chunkBytes();
    if (call.payloadBytes > chunk && payload != null) {
      CallFrame.markChunked(out, start, call.payloadBytes);
      outbox.endFrame(out, start, payload, chunk);
      chunks.add(call.linkId, payload);
      return;
    }
    if (payload == null) {
      writer.end(out, start);
    } else {
      outbox.endFrame(out, start, payload, payload.readableBytes());
      payload.release();
    }
    call.written = true;
  }

  /** Writes pending chunks and stream elements, and flushes all buffered frames. */
  @Override
  public void flush() {
    if (closed) {
      return;
    }
    boolean moreChunks = chunks.write(outbox, writer, this::onChunksWritten);
    boolean moreElements = streams.write();
    outbox.flush();
    closeWhenDone();
    if (moreChunks || moreElements) {
      LoopResources.continueAfterIo(resources.loop(), this::flush);
    }
  }

  private void onChunksWritten(long id) {
    OutboundCall call = table.get(id);
    if (call != null) {
      call.written = true;
    }
  }

  /** Sends RECALL to cancel a call. The call remains in flight until the server responds. */
  void recall(OutboundCall call) {
    chunks.cancel(call.linkId);
    writer.recall(outbox.nextFrameBuffer(), call.linkId);
    streams.drop(call.linkId, callerCanceled());
    flush();
  }

  /** Fails a call whose deadline and grace period have both expired. */
  void expire(OutboundCall call) {
    remove(call);
    recall(call);
    if (call.timeoutCause == null) {
      String detail =
          isSilent()
              ? "No response from " + lane.describePeer()
              : call.written
                  ? "The deadline passed before " + lane.describePeer() + " replied"
                  : "The deadline passed before the call was sent to " + lane.describePeer();
      CallCompletion.failed(call, LinkFailure.DEADLINE, call.written, detail);
    } else {
      CallCompletion.refused(call, call.timeoutCause, LoadReport.NONE);
    }
  }

  /** Sends a CLOSE frame with the reason, closes the channel and fails all in-flight calls. */
  void close(LinkFailure kind, CloseReason reason, String detail) {
    if (closed) {
      return;
    }
    failure = kind;
    closeDetail = closeDetail == null ? detail : closeDetail;
    writer.close(outbox.nextFrameBuffer(), reason, detail);
    outbox.flush();
    var unused = channel.close();
    // Fail the calls immediately, because closing a stalled socket can take a long time.
    onClosed(detail);
  }

  @Override
  public void onActive(Channel active) {
    LinkPeer self = context.settings().self().get();
    LinkPeer peer = lane.peer();
    writer.hello(
        outbox.nextFrameBuffer(),
        new Hello(
            context.settings().oldestVersion(),
            context.settings().newestVersion(),
            context.settings().cluster(),
            self.name(),
            self.nodeAddress(),
            self.incarnation(),
            peer.nodeAddress(),
            peer.incarnation()));
    outbox.flush();
  }

  @Override
  public void onFrame(int version, int type, int flags, ByteBuf body) {
    if (closed) {
      return;
    }
    if (!isOpen() && type != FrameType.HELLO && type != FrameType.CLOSE) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR,
          "unexpected frame of type " + type + " before the handshake completed");
    }
    if (isOpen()) {
      writer.checkVersion(version);
    }
    switch (type) {
      case FrameType.HELLO -> onWelcome(Welcome.read(body));
      case FrameType.REPLY -> onReply(flags, body);
      case FrameType.CHUNK -> onChunk(flags, body);
      case FrameType.REFUSE -> onRefuse(flags, body);
      case FrameType.TIMEOUT_CAUSE -> onTimeoutCause(flags, body);
      case FrameType.ACCEPTED -> onAccepted(body);
      case FrameType.DELIVERED -> onDelivered(body);
      case FrameType.CREDIT ->
          credits.grant(FrameFields.readVarint(body), FrameFields.readVarint(body));
      case FrameType.PING ->
          writer.heartbeat(outbox.nextFrameBuffer(), FrameType.PONG, body.readLong());
      case FrameType.PONG -> {}
      case FrameType.GOAWAY -> onGoAway(body);
      case FrameType.RENEW -> lane.renewNow();
      case FrameType.CLOSE -> onClose(body);
      default -> onOtherFrame(type, flags, body);
    }
  }

  private void onOtherFrame(int type, int flags, ByteBuf body) {
    if (StreamTable.isStreamFrame(type)) {
      streams.onFrame(type, flags, body);
      return;
    }
    if ((flags & FrameType.OPTIONAL) == 0) {
      throw new LinkProtocolException(CloseReason.UNKNOWN_FRAME, "unknown frame type: " + type);
    }
    context.observer().onDropped(LinkObserver.Drop.UNKNOWN_FRAME);
  }

  private void onWelcome(Welcome welcome) {
    LinkSettings settings = context.settings();
    if (isOpen()) {
      throw new LinkProtocolException(CloseReason.PROTOCOL_ERROR, "duplicate HELLO frame");
    }
    if (welcome.version() < settings.oldestVersion()
        || welcome.version() > settings.newestVersion()) {
      throw new LinkProtocolException(
          CloseReason.VERSION_MISMATCH,
          "the peer selected unsupported protocol version " + welcome.version());
    }
    identity = context.identity(channel);
    writer.setVersion(welcome.version());
    shares = new ConnectionShares(welcome, context);
    credits.init(welcome.calls(), welcome.bytes());
    maxPayloadBytes = Math.min(maxPayloadBytes, welcome.maxPayloadBytes());
    silenceDetector =
        new SilenceDetector(
            settings.times(), context.ticker().nowNanos(), resources.monitor().pausedNanos());
    resources.monitor().add(this);
    lane.onOpen(this);
  }

  private void onReply(int flags, ByteBuf body) {
    long id = body.readLong();
    OutboundCall call = table.get(id);
    LoadReport load = FrameWriter.readLoad(body);
    int queued = FrameWriter.readMicros(body);
    int served = FrameWriter.readMicros(body);
    boolean error = (flags & FrameType.ERROR) != 0;
    if (call == null) {
      context.observer().onDropped(LinkObserver.Drop.LATE_REPLY);
      if ((flags & FrameType.STREAM) != 0) {
        streams.writeCancel(id, callerCanceled());
      }
      return;
    }
    call.recordServerTimes(queued, served);
    call.replayed = (flags & FrameType.REPLAYED) != 0;
    call.unchanged = (flags & FrameType.UNCHANGED) != 0;
    if ((flags & FrameType.STREAM) != 0) {
      StreamReader elements = streams.openReader(call.linkId);
      remove(call);
      CallCompletion.repliedWithStream(call, elements, load);
      streams.expectSubscriber(elements);
    } else if ((flags & FrameType.MORE) != 0) {
      startReply(call, body, error, load);
    } else {
      remove(call);
      CallCompletion.replied(call, body, error, load);
    }
  }

  private void startReply(OutboundCall call, ByteBuf body, boolean error, LoadReport load) {
    Refusal refusal = replyAssembler.start(call, body, error, load);
    if (refusal != null) {
      remove(call);
      streams.drop(call.linkId, callerCanceled());
      CallCompletion.refused(call, refusal, load);
    }
  }

  private void onChunk(int flags, ByteBuf body) {
    OutboundCall call = table.get(body.readLong());
    if (call == null) {
      context.observer().onDropped(LinkObserver.Drop.LATE_CHUNK);
      return;
    }
    ByteBuf payload = replyAssembler.append(call, body, (flags & FrameType.MORE) != 0);
    if (payload != null) {
      remove(call);
      LoadReport load = call.replyLoad;
      try {
        CallCompletion.replied(
            call, payload, call.replyIsError, load == null ? LoadReport.NONE : load);
      } finally {
        payload.release();
      }
    }
  }

  private void onRefuse(int flags, ByteBuf body) {
    OutboundCall call = table.get(body.readLong());
    LoadReport load = FrameWriter.readLoad(body);
    int queued = FrameWriter.readMicros(body);
    int served = FrameWriter.readMicros(body);
    RefusalReason reason =
        RefusalReason.ofNumber(FrameFields.readInt(body, Integer.MAX_VALUE, "REFUSE reason"));
    long retryAfterMillis = FrameFields.readVarint(body);
    String detail = FrameFields.readText(body);
    LimitReached limit = FrameWriter.readLimit(body);
    if (call == null) {
      context.observer().onDropped(LinkObserver.Drop.LATE_REPLY);
      return;
    }
    remove(call);
    chunks.cancel(call.linkId);
    streams.drop(call.linkId, null);
    call.recordServerTimes(queued, served);
    boolean nested = (flags & FrameType.NESTED) != 0;
    CallCompletion.refused(
        call, new Refusal(reason, detail, retryAfterMillis, nested, limit), load);
  }

  private void onTimeoutCause(int flags, ByteBuf body) {
    OutboundCall call = table.get(body.readLong());
    String detail = FrameFields.readText(body);
    if (call != null) {
      boolean nested = (flags & FrameType.NESTED) != 0;
      call.timeoutCause = new Refusal(RefusalReason.UNANSWERED, detail, 0, nested);
    }
  }

  private void onAccepted(ByteBuf body) {
    LoadReport load = FrameWriter.readLoad(body);
    while (body.isReadable()) {
      OutboundCall call = table.get(body.readLong());
      if (call == null) {
        context.observer().onDropped(LinkObserver.Drop.LATE_REPLY);
      } else {
        remove(call);
        CallCompletion.accepted(call, load);
      }
    }
  }

  private void onDelivered(ByteBuf body) {
    OutboundCall call = table.get(body.readLong());
    if (call != null) {
      call.onDelivered();
    }
  }

  private void onGoAway(ByteBuf body) {
    long lastAccepted = body.readLong();
    CloseReason reason =
        CloseReason.ofNumber(FrameFields.readInt(body, Integer.MAX_VALUE, "GOAWAY reason"));
    retiring = true;
    draining = reason == CloseReason.DRAINING;
    lane.onGoAway(this, reason);
    table.forEach(
        call -> {
          if (call.linkId > lastAccepted) {
            remove(call);
            chunks.cancel(call.linkId);
            streams.drop(call.linkId, null);
            CallCompletion.failed(
                call,
                LinkFailure.CLOSED,
                false,
                lane.describePeer() + " is not accepting new calls");
          }
        });
    closeWhenDone();
  }

  private void onClose(ByteBuf body) {
    CloseReason reason =
        CloseReason.ofNumber(FrameFields.readInt(body, Integer.MAX_VALUE, "CLOSE reason"));
    peerCloseReason = reason;
    draining |= reason == CloseReason.SHUTDOWN || reason == CloseReason.DRAINING;
    closeDetail =
        lane.describePeer()
            + " closed the connection: "
            + reason
            + ", "
            + FrameFields.readText(body);
    var unused = channel.close();
  }

  /**
   * Stops accepting calls because a newer connection exists, and closes this connection when its
   * calls and streams have completed.
   */
  void retire() {
    retiring = true;
    closeWhenDone();
  }

  private void closeWhenDone() {
    if (retiring && table.size() == 0 && streams.isEmpty()) {
      close(LinkFailure.CLOSED, CloseReason.REPLACED, "all calls on the connection have completed");
    }
  }

  @Override
  public void onReadComplete() {
    SilenceDetector detector = silenceDetector;
    if (detector != null) {
      detector.onDataReceived(context.ticker().nowNanos());
    }
    lane.flush();
    flush();
  }

  @Override
  public void onWritable() {
    lane.flush();
    flush();
  }

  @Override
  public void onViolation(CloseReason reason, String detail) {
    close(
        LinkFailure.BROKEN,
        reason,
        "Closed the connection to " + lane.describePeer() + ": " + reason + ", " + detail);
  }

  @Override
  public void onClosed(String cause) {
    if (closed) {
      return;
    }
    closed = true;
    resources.monitor().remove(this);
    chunks.close();
    String reason = closeDetail == null ? cause : closeDetail;
    streams.close(new StreamFailure(streamFault(), reason));
    outbox.close();
    lane.onClosed(this, reason);
    table.forEach(
        call -> {
          remove(call);
          CallCompletion.failed(call, failure, call.written, reason);
        });
  }

  private static StreamFailure callerCanceled() {
    return new StreamFailure(StreamFault.CANCELLED, "The caller canceled the call");
  }

  private StreamFault streamFault() {
    if (failure == LinkFailure.SILENT) {
      return StreamFault.SILENT;
    }
    return draining ? StreamFault.DRAINING : StreamFault.LOST;
  }

  @Override
  public void check(long nowNanos, long pausedNanos) {
    SilenceDetector detector = silenceDetector;
    if (detector == null || closed) {
      return;
    }
    streams.expireUnread(nowNanos);
    Liveness previous = liveness;
    liveness = detector.evaluate(nowNanos, pausedNanos, outbox.getAndResetFlushed());
    if (isSilent() != previous.isSilent()) {
      lane.onSilenceChanged(this);
    }
    if (liveness == Liveness.PING) {
      writer.heartbeat(outbox.nextFrameBuffer(), FrameType.PING, ++pings);
      flush();
    } else if (liveness == Liveness.DEAD || (isStalled() && lane.isPeerUnreachable())) {
      close(LinkFailure.SILENT, CloseReason.SILENT, lane.describePeer() + " stopped responding");
    } else if (isStalled() && previous != Liveness.STALLED) {
      table.forEach(this::failOver);
    }
  }

  @Override
  public boolean needsFrequentChecks() {
    return silenceDetector != null && silenceDetector.needsFrequentChecks();
  }

  /** Abandons a call that another endpoint can serve. Other calls keep waiting for the peer. */
  private void failOver(OutboundCall call) {
    if (call.canFailOver(true)) {
      remove(call);
      recall(call);
      CallCompletion.failed(
          call, LinkFailure.SILENT, call.written, lane.describePeer() + " stopped responding");
    }
  }

  private void remove(OutboundCall call) {
    table.remove(call);
    shares().release(call);
    if (call.hasStreams()) {
      onStreamClosed(call.linkId);
    }
    resources.wheel().remove(call);
  }
}
