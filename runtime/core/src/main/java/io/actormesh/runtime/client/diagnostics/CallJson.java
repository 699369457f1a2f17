package io.actormesh.runtime.client.diagnostics;

import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.codec.DiagnosticJson;
import io.actormesh.runtime.link.http.UpstreamResponse;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;

/** A JSON serializer for the messages and replies of calls. This class is thread-safe. */
public final class CallJson {

  private static final byte[] JSON_NULL = "null".getBytes(StandardCharsets.UTF_8);

  private final DiagnosticJson json = new DiagnosticJson();

  /**
   * Serializes the call's message.
   *
   * @throws RuntimeException if the message cannot be serialized
   */
  <C> byte[] message(Call<C> call) {
    if (call.external != null) {
      return ExternalJson.request(call.external.request().http());
    }
    return json.writeMessage(call.target.operation(), call.message);
  }

  /** Serializes a reply for a tap, which does not show the bodies of an external service. */
  byte[] tappedReply(Call<?> call, Object reply) {
    return call.external == null
        ? reply(call, reply)
        : ExternalJson.response((UpstreamResponse) reply, false);
  }

  /**
   * Serializes a reply to the call.
   *
   * @throws RuntimeException if the reply cannot be serialized
   */
  public byte[] reply(Call<?> call, Object reply) {
    if (call.external != null) {
      return ExternalJson.response((UpstreamResponse) reply, true);
    }
    return reply instanceof Done || reply instanceof NotUsed
        ? JSON_NULL
        : json.writeReply(call.target.operation(), reply);
  }
}
