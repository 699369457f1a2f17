package io.actormesh.runtime.remote;

import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.RemoteCompletion;
import io.actormesh.runtime.link.RemoteFailure;
import io.actormesh.runtime.policy.Policies;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Flow;

/** Completes an attempt in another cluster. Only the first completion has an effect. */
final class RemoteOutcome {

  private final OutboundCall call;
  private final RemoteCompletion completion;
  private final RemoteIngress ingress;
  private final Policies policies;

  RemoteOutcome(OutboundCall call, RemoteIngress ingress, Policies policies) {
    this.call = call;
    this.completion = new RemoteCompletion(call);
    this.ingress = ingress;
    this.policies = policies;
  }

  int maxPayload() {
    return policies.of(call.key().service()).current().maxPayload();
  }

  void reply(byte[] encoded) {
    if (call.key().oneWay()) {
      completion.accept();
    } else if (encoded.length > maxPayload()) {
      failTooLarge();
    } else {
      completion.reply(Unpooled.wrappedBuffer(encoded), false);
    }
  }

  void replyWithStream(Flow.Publisher<ByteBuf> elements) {
    completion.replyWithStream(elements);
  }

  void fail(RemoteFailure failure) {
    if (failure.code() == FailureCode.REJECTED) {
      completion.reply(
          Unpooled.wrappedBuffer(failure.message().getBytes(StandardCharsets.UTF_8)), true);
    } else {
      completion.fail(failure);
    }
  }

  void fail(LinkFailure failure, boolean mayHaveRun, String detail) {
    completion.fail(failure, mayHaveRun, detail);
  }

  void fail(UpstreamFailure failure) {
    String detail = "Failed to call " + ingress.label() + ": " + failure.getMessage();
    switch (failure.kind()) {
      case TOO_LARGE -> failTooLarge();
      case POOL_EXHAUSTED -> fail(LinkFailure.NO_CREDIT, false, detail);
      case CONNECT -> {
        ingress.onConnectFailure(failure);
        fail(LinkFailure.NOT_CONNECTED, false, detail);
      }
      default -> fail(LinkFailure.BROKEN, failure.mayHaveStarted(), detail);
    }
  }

  void failAtDeadline(boolean sent) {
    fail(
        LinkFailure.DEADLINE,
        sent,
        sent
            ? "No reply from " + ingress.label() + " before the deadline"
            : "The deadline expired before the call was sent to " + ingress.label());
  }

  void failCanceled() {
    fail(RemoteFailure.of(FailureCode.CANCELLED, Started.MAYBE, "The caller canceled the call."));
  }

  void failInvalid(IllegalArgumentException cause) {
    fail(
        RemoteFailure.of(
            FailureCode.BAD_REQUEST,
            Started.NO,
            "The call cannot be sent to another cluster: " + cause.getMessage()));
  }

  void failTooLarge() {
    fail(
        new RemoteFailure(
            FailureCode.REPLY_TOO_LARGE,
            Started.YES,
            "The reply from "
                + ingress.label()
                + " exceeds the limit of "
                + maxPayload()
                + " bytes (max-payload).",
            Phase.SENT,
            null,
            new LimitReached("max-payload", maxPayload(), false)));
  }
}
