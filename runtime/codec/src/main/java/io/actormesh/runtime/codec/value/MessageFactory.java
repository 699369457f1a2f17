package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.contract.Operation;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Creates messages from decoded fields. */
final class MessageFactory {
  private MessageFactory() {}

  static <C> C message(
      Operation<C> operation,
      @Nullable Object[] fields,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<?, NotUsed> argument) {
    try {
      return operation.restore(fields, replyTo, argument);
    } catch (RuntimeException rejected) {
      throw SecretFields.rejectedBy(operation.message(), rejected, fields).toCodecException();
    }
  }
}
