package io.actormesh.runtime.remote;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Publisher;

/** The receiving cluster's end of a streaming call. Confined to the event loop. */
public abstract class ServingChannel extends ClusterChannel {

  private final ScheduledExecutorService loop;

  protected ServingChannel(ScheduledExecutorService loop) {
    super(loop);
    this.loop = loop;
  }

  /** Starts to read the request body, and returns the response body. */
  protected final Publisher<ByteString> start(Publisher<ByteString> requestBody) {
    startHeartbeat(loop);
    requestBody.subscribe(
        new BodyChunks(this::read, failure -> broken(StreamFault.LOST, "its request has ended")));
    return output;
  }

  /** Returns the encoded elements of the request stream. */
  protected final Flow.Publisher<ByteBuf> openArgument() {
    return openInbound();
  }

  /** Completes the call with a single reply. The request stream may continue. */
  protected final void reply(byte[] encoded) {
    completeCall();
    output.send(ClusterFrame.REPLY, encoded);
  }

  /** Completes the call with a stream, which is canceled if the call has already ended. */
  protected final void replyWithStream(Flow.Publisher<ByteBuf> elements) {
    OutboundElements stream = new OutboundElements(output, elements);
    if (isCallCompleted()) {
      stream.cancel();
    } else {
      completeCall();
      output.send(ClusterFrame.REPLY_STREAM);
      outbound = stream;
    }
    stream.subscribe();
  }

  /**
   * Fails the call and closes the channel.
   *
   * @param problem the problem details document
   * @param retryAfterMillis the retry delay, or 0
   * @param rate whether the limit that was reached is a rate
   */
  protected final void fail(byte[] problem, int retryAfterMillis, boolean rate) {
    output.send(
        ClusterFrame.FAILURE,
        ByteBuffer.allocate(Integer.BYTES + 1 + problem.length)
            .putInt(retryAfterMillis)
            .put((byte) (rate ? 1 : 0))
            .put(problem)
            .array());
    close(new StreamFailure(StreamFault.CANCELLED, "The call that sends this stream has failed"));
  }
}
