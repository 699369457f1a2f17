package io.actormesh.runtime.link;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;

/**
 * The completion of a call by the link to another cluster. Only the first completion has an effect.
 * Must be used by one thread at a time.
 */
public record RemoteCompletion(OutboundCall call) {

  /** Completes the call with an encoded reply, or with the text of an application error. */
  public void reply(ByteBuf payload, boolean error) {
    CallCompletion.replied(call, payload, error, LoadReport.NONE);
  }

  /** Completes the call with a stream of encoded elements. */
  public void replyWithStream(Flow.Publisher<ByteBuf> elements) {
    CallCompletion.repliedWithStream(call, elements, LoadReport.NONE);
  }

  /** Completes a one-way call. */
  public void accept() {
    CallCompletion.accepted(call, LoadReport.NONE);
  }

  /** Completes the call with a failure that the other cluster reported. */
  public void fail(RemoteFailure failure) {
    CallCompletion.failedRemotely(call, failure);
  }

  /** Completes the call with a failure of the connection. */
  public void fail(LinkFailure failure, boolean mayHaveRun, String detail) {
    CallCompletion.failed(call, failure, mayHaveRun, detail);
  }
}
