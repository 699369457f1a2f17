package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import io.netty.buffer.ByteBuf;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link to services on the same node, which passes messages without encoding them. It has no
 * timer, so the handler must complete each call by its deadline. Thread-safe.
 */
public final class LocalLink implements Link {

  private static final Logger LOG = LoggerFactory.getLogger(LocalLink.class);

  private final InboundHandler handler;
  private final Ticker ticker;
  private volatile boolean closed;

  public LocalLink(InboundHandler handler, Ticker ticker) {
    this.handler = handler;
    this.ticker = ticker;
  }

  @Override
  public void send(OutboundCall call) {
    // A call to a remote endpoint has an encoded payload. Such a call arrives here when a closed
    // LocalLink replaces the link to a node that has left.
    ByteBuf payload = call.takePayload();
    if (payload != null) {
      payload.release();
    }

    if (closed) {
      CallCompletion.failed(call, LinkFailure.CLOSED, false, "The node is leaving the cluster");
      return;
    }
    LocalCall local = new LocalCall(call, ticker.nowNanos());
    call.local = local;
    if (call.recalled) {
      local.notifyRecalled();
    }
    try {
      handler.onCall(local);
    } catch (RuntimeException thrown) {
      LOG.error("Unexpected exception from the call handler for {}", call.key(), thrown);
      var unused =
          local.refuse(
              Refusal.of(
                  RefusalReason.INTERNAL, "Unexpected exception from the call handler: " + thrown),
              LoadReport.NONE);
    }
  }

  @Override
  public void recall(OutboundCall call) {
    call.recalled = true;
    LocalCall local = call.local;
    if (local != null) {
      local.notifyRecalled();
    }
  }

  @Override
  public LinkState state() {
    return closed ? LinkState.CLOSED : LinkState.UP;
  }

  /** Rejects new calls. In-flight calls complete normally. */
  public void close() {
    closed = true;
  }
}
