package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.Reassembly;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes outbound calls exactly once and releases the buffers that the link holds for them. */
final class CallCompletion {

  private static final Logger LOG = LoggerFactory.getLogger(CallCompletion.class);

  private CallCompletion() {}

  static void failed(OutboundCall call, LinkFailure failure, boolean mayHaveRun, String detail) {
    if (tryComplete(call)) {
      try {
        call.onFailed(failure, mayHaveRun, detail);
      } catch (RuntimeException thrown) {
        logCallbackFailure(call, thrown);
      }
    }
  }

  static void refused(OutboundCall call, Refusal refusal, LoadReport load) {
    if (tryComplete(call)) {
      try {
        call.onRefused(refusal, load);
      } catch (RuntimeException thrown) {
        logCallbackFailure(call, thrown);
      }
    }
  }

  static void accepted(OutboundCall call, LoadReport load) {
    if (tryComplete(call)) {
      try {
        call.onAccepted(load);
      } catch (RuntimeException thrown) {
        logCallbackFailure(call, thrown);
      }
    }
  }

  /**
   * Completes the call with an encoded reply. The caller of this method must still release the
   * payload.
   */
  static void replied(OutboundCall call, ByteBuf payload, boolean error, LoadReport load) {
    if (tryComplete(call)) {
      try {
        call.onReply(payload, error, load);
      } catch (RuntimeException thrown) {
        logCallbackFailure(call, thrown);
      }
    }
  }

  static void repliedWithStream(
      OutboundCall call, Flow.Publisher<ByteBuf> elements, LoadReport load) {
    if (tryComplete(call)) {
      try {
        call.onReplyStream(elements, load);
      } catch (RuntimeException thrown) {
        logCallbackFailure(call, thrown);
      }
    }
  }

  static void repliedLocally(OutboundCall call, Object reply, boolean error, LoadReport load) {
    if (tryComplete(call)) {
      try {
        call.onLocalReply(reply, error, load);
      } catch (RuntimeException thrown) {
        logCallbackFailure(call, thrown);
      }
    }
  }

  private static boolean tryComplete(OutboundCall call) {
    if (call.completed) {
      return false;
    }
    call.completed = true;
    release(call);
    return true;
  }

  private static void release(OutboundCall call) {
    ByteBuf payload = call.payload;
    call.payload = null;
    if (payload != null) {
      payload.release();
    }
    Reassembly reply = call.reply;
    call.reply = null;
    if (reply != null) {
      reply.discard();
    }
  }

  private static void logCallbackFailure(OutboundCall call, RuntimeException thrown) {
    LOG.error(
        "Unexpected exception from the completion callback of a call to {}/{}",
        call.key().service(),
        call.key().operation(),
        thrown);
  }

  static void failedRemotely(OutboundCall call, RemoteFailure failure) {
    if (tryComplete(call)) {
      try {
        call.onRemoteFailure(failure);
      } catch (RuntimeException thrown) {
        logCallbackFailure(call, thrown);
      }
    }
  }
}
