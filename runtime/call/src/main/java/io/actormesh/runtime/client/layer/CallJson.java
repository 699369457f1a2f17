package io.actormesh.runtime.client.layer;

import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.codec.json.DiagnosticJson;

/** A JSON serializer for the messages and replies of calls. This class is thread-safe. */
final class CallJson {

  private final DiagnosticJson json = new DiagnosticJson();

  /**
   * Serializes the call's message.
   *
   * @throws RuntimeException if the message cannot be serialized
   */
  byte[] message(Call<?> call) {
    return call.target.protocol().messageJson(call, json);
  }

  /** Serializes a reply for a tap, which does not show the bodies of an external service. */
  byte[] tappedReply(Call<?> call, Object reply) {
    return call.target.protocol().replyJson(call, reply, true, json);
  }

  /**
   * Serializes a reply to the call.
   *
   * @throws RuntimeException if the reply cannot be serialized
   */
  public byte[] reply(Call<?> call, Object reply) {
    return call.target.protocol().replyJson(call, reply, false, json);
  }
}
