package io.actormesh.runtime.client;

import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import java.time.Instant;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/** The stored form of the replies of an operation. Thread-safe. */
final class OperationReplies implements StepReplies {
  private final Operation<?> operation;
  private final @Nullable StoredCodec codec;

  OperationReplies(Operation<?> operation) {
    this.operation = operation;
    this.codec = operation.reply().map(StoredCodec::new).orElse(null);
  }

  /** Returns whether the calls and replies of an operation consist only of values. */
  static boolean canStore(Operation<?> operation) {
    return !operation.streamsArgument() && !operation.streamsReply() && !operation.usesReferences();
  }

  @Override
  public Outcome outcomeOf(Outcome outcome) {
    MeshFailure failure = outcome.failure();
    return failure != null
            && failure.code() == FailureCode.REPLY_LOST
            && operation.replyKind() != ReplyKind.STATUS
            && operation.reply().orElse(null) instanceof Shape.Nothing nothing
        ? Outcome.replied(nothing.instance())
        : outcome;
  }

  @Override
  public @Nullable ErrorStatus errorOf(Object reply, Instant now) {
    return null;
  }

  @Override
  public boolean isIdempotent(Call<?> call) {
    return call.policy.idempotent();
  }

  @Override
  public boolean isUnsafeRequest() {
    return false;
  }

  @Override
  public byte[] encode(Object reply) {
    return codec == null ? new byte[0] : codec.encode(reply);
  }

  @Override
  public Object decode(byte[] bytes) {
    return codec == null ? Done.getInstance() : codec.decode(bytes);
  }
}
