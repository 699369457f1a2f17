package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.actormesh.runtime.link.frame.Reassembly;
import io.actormesh.runtime.link.frame.ReassemblyBudget;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Reassembles chunked replies. */
final class ReplyReassembly {

  private final LinkContext context;
  private final ReassemblyBudget budget;

  ReplyReassembly(LinkContext context) {
    this.context = context;
    this.budget =
        new ReassemblyBudget(context.limits().reassemblyBytes(), context.buffers().openPinned());
  }

  /**
   * Starts reassembling a reply from its first chunk.
   *
   * @return the reason for rejecting the reply, or null if it is accepted
   */
  @Nullable Refusal start(OutboundCall call, ByteBuf body, boolean error, LoadReport load) {
    int total = FrameFields.readInt(body, Integer.MAX_VALUE, "payload size");
    if (call.reply != null) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "duplicate REPLY frame for a call");
    }
    if (total > context.limits().maxPayloadBytes() || !budget.tryReserve(total)) {
      return tooLarge(total);
    }
    Reassembly reply = Reassembly.start(budget, context.allocator(), total);
    call.reply = reply;
    call.replyIsError = error;
    call.replyLoad = load;
    reply.append(body, true);
    return null;
  }

  /**
   * Appends a subsequent chunk.
   *
   * @return the complete reply, which the caller must release, or null if more chunks follow
   */
  @Nullable ByteBuf append(OutboundCall call, ByteBuf body, boolean more) {
    Reassembly reply = call.reply;
    if (reply == null) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "received a CHUNK frame before its REPLY frame");
    }
    reply.append(body, more);
    if (more) {
      return null;
    }
    call.reply = null;
    return reply.finish();
  }

  private LimitReached exceededLimit(int total) {
    int max = context.limits().maxPayloadBytes();
    return total > max
        ? new LimitReached("max-payload", max, false)
        : new LimitReached("link.max-reassembly", budget.limit(), false);
  }

  private Refusal tooLarge(int total) {
    if (total <= context.limits().maxPayloadBytes() && budget.fitsConnection(total)) {
      return context.budgetExhausted(RefusalReason.REPLY_TOO_LARGE, total);
    }
    return Refusal.of(
            RefusalReason.REPLY_TOO_LARGE,
            "Reply size of "
                + total
                + " bytes exceeds a limit of the calling node: "
                + context.limits().maxPayloadBytes()
                + " bytes per reply and "
                + budget.limit()
                + " bytes for all replies being reassembled on a link")
        .withLimit(exceededLimit(total));
  }
}
