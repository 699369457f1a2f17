package io.actormesh.runtime.external.call;

import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.replay.EffectLog;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;

/**
 * Finds out whether a workflow's action has put its idempotency key into a request, in which case
 * it has not read the key for its own I/O. Thread-safe.
 */
final class KeySearch implements Consumer<ByteString> {

  /** Exceeds the length of a key, which can span two chunks. */
  private static final int OVERLAP = 64;

  private final EffectLog log;
  private String tail = "";

  /** Searches the target, the headers and a complete body. */
  KeySearch(EffectLog log, UpstreamRequest http) {
    this.log = log;
    log.onContent(
        key ->
            http.target().contains(key)
                || http.headers().entries().stream().anyMatch(each -> each.getValue().contains(key))
                || http.body().decodeString(StandardCharsets.ISO_8859_1).contains(key));
  }

  /** Searches the next chunk of a streamed body. */
  @Override
  public void accept(ByteString chunk) {
    // The log's lock guards the tail.
    log.onContent(
        key -> {
          String text = tail + chunk.decodeString(StandardCharsets.ISO_8859_1);
          tail = text.substring(Math.max(0, text.length() - OVERLAP));
          return text.contains(key);
        });
  }
}
