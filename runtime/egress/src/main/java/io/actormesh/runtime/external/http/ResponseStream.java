package io.actormesh.runtime.external.http;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The streamed body of a response. Its receiver must either subscribe or call {@link #cancel}. The
 * subscriber is signaled on the exchange's event loop, and an error is always an {@link
 * UpstreamFailure}. Thread-safe.
 */
public interface ResponseStream extends StreamedBody {

  /** Aborts the exchange, unless it has already ended. */
  void cancel();

  /**
   * Registers a listener that is called once, on the event loop, when the exchange has ended. Its
   * argument is null if the whole response was received, in which case the trailers are available.
   */
  void whenEnded(Consumer<@Nullable UpstreamFailure> listener);
}
