package io.actormesh.runtime.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One end of a streaming call between clusters, which has at most one stream in each direction.
 * Confined to the event loop, except for {@link #post}.
 *
 * <p>The streams have their own credit, and the HTTP body is always read. With HTTP/2 flow control
 * alone, unread elements would delay a reply or a cancellation, and would occupy the window that
 * all calls on the connection share.
 */
public abstract class ClusterChannel {

  /** The maximum size of a frame that has no message, reply or element. */
  static final int MAX_CONTROL_BYTES = 64 * 1024;

  private static final int PING_SECONDS = 5;
  private static final int MAX_SILENT_SECONDS = 20;

  final FrameOutput output;
  @Nullable InboundElements inbound;
  @Nullable OutboundElements outbound;

  private final FrameDecoder decoder = new FrameDecoder(new Frames());
  private @Nullable Future<?> heartbeat;
  private int silentSeconds;
  private boolean callCompleted;
  private boolean closed;

  ClusterChannel(ScheduledExecutorService loop) {
    this.output = new FrameOutput(loop, this::advance);
  }

  /** Returns the maximum size of a message, a reply or an element. */
  protected abstract int maxPayload(ClusterFrame type);

  /** Handles a frame that starts or completes the call. An exception is a protocol error. */
  protected abstract void onCallFrame(ClusterFrame type, byte[] body);

  /** Handles a message or a reply that exceeds {@link #maxPayload}. */
  protected abstract void onTooLarge(long bytes);

  /** Handles the loss of the other end, or its protocol error. Must {@link #close} the channel. */
  protected abstract void onBroken(StreamFault fault, String problem);

  /** Called once, when the call and both streams have ended. */
  protected abstract void onClosed();

  /** Reports the total size of the channel's buffers. */
  protected void onBuffered(long bytes) {}

  /** Runs a task on the event loop. May be called from any thread. */
  protected final void post(Runnable task) {
    output.post(task);
  }

  protected final boolean isCallCompleted() {
    return callCompleted;
  }

  /** Records that the call has its result, so the channel closes when its streams have ended. */
  final void completeCall() {
    callCompleted = true;
  }

  final Flow.Publisher<ByteBuf> openInbound() {
    inbound = new InboundElements(output);
    return inbound;
  }

  final void startHeartbeat(ScheduledExecutorService loop) {
    heartbeat =
        loop.scheduleWithFixedDelay(this::onTick, PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
  }

  private void onTick() {
    // Counting ticks instead of reading the clock ignores a pause of this JVM.
    silentSeconds += PING_SECONDS;
    if (silentSeconds > MAX_SILENT_SECONDS) {
      broken(StreamFault.SILENT, "nothing was received for " + MAX_SILENT_SECONDS + " s");
    } else if (output.pendingBytes() == 0) {
      output.send(ClusterFrame.PING);
    }
  }

  final void read(ByteString chunk) {
    silentSeconds = 0;
    try {
      decoder.read(ByteBuffer.wrap(chunk.toArrayUnsafe()));
    } catch (RuntimeException malformed) {
      broken(StreamFault.INTERNAL, "invalid frame: " + malformed);
    }
    advance();
  }

  final void broken(StreamFault fault, String problem) {
    if (!closed) {
      onBroken(fault, problem);
    }
  }

  private void advance() {
    if (closed) {
      return;
    }
    long buffered = decoder.bufferedBytes() + (inbound == null ? 0 : inbound.bufferedBytes());
    if (outbound != null) {
      outbound.pump();
      buffered += outbound.bufferedBytes();
    }
    onBuffered(buffered + output.pendingBytes());
    if (callCompleted
        && (inbound == null || inbound.isEnded())
        && (outbound == null || outbound.isEnded())) {
      close(new StreamFailure(StreamFault.CANCELLED, "The call has ended"));
    }
  }

  /** Ends the call and the outgoing body, and fails both ends of each stream that is still open. */
  protected final void close(StreamFailure cause) {
    if (closed) {
      return;
    }
    closed = true;
    callCompleted = true;
    if (heartbeat != null) {
      heartbeat.cancel(false);
    }
    if (outbound != null) {
      outbound.abort(cause);
    }
    if (inbound != null) {
      inbound.abort(cause);
    }
    output.end();
    onClosed();
  }

  private final class Frames implements FrameDecoder.Listener {

    @Override
    public int maxBytes(ClusterFrame type) {
      return switch (type) {
        case CALL, REPLY, ELEMENT -> closed ? 0 : maxPayload(type);
        default -> closed ? 0 : MAX_CONTROL_BYTES;
      };
    }

    @Override
    public void onFrame(ClusterFrame type, byte[] body) {
      if (closed) {
        return;
      }
      switch (type) {
        case CALL, REPLY, REPLY_STREAM, FAILURE -> onCallFrame(type, body);
        case ELEMENT -> inbound().onElement(body);
        case END -> inbound().end(null);
        case ERROR -> {
          StreamFault fault = StreamFault.ofNumber(body[0]);
          inbound().end(new StreamFailure(fault, new String(body, 1, body.length - 1, UTF_8)));
        }
        case CREDIT -> outbound().onCredit(ByteBuffer.wrap(body).getInt());
        case CANCEL -> outbound().cancel();
        case PING -> {}
      }
    }

    @Override
    public void onOversized(ClusterFrame type, long bytes) {
      if (closed) {
        return;
      }
      switch (type) {
        case CALL, REPLY -> onTooLarge(bytes);
        case ELEMENT -> {
          String problem =
              "A stream element of "
                  + bytes
                  + " bytes exceeds the reader's max-payload of "
                  + maxPayload(type)
                  + " bytes";
          inbound().abort(new StreamFailure(StreamFault.TOO_LARGE, problem));
        }
        default -> throw new IllegalArgumentException(type + " has " + bytes + " bytes");
      }
    }

    private InboundElements inbound() {
      if (inbound == null) {
        throw new IllegalStateException("the call has no incoming stream");
      }
      return inbound;
    }

    private OutboundElements outbound() {
      if (outbound == null) {
        throw new IllegalStateException("the call has no outgoing stream");
      }
      return outbound;
    }
  }
}
