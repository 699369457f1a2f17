package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.memory.BufferAccount;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * The client of one request. If the client disconnects or cancels the request, this class abandons
 * any response streams that the client has not started to read. Thread-safe.
 */
public final class RequestClient {

  /** The key of the request attribute that holds the client. */
  public static final AttributeKey<RequestClient> KEY =
      AttributeKey.create("request-client", RequestClient.class);

  private final List<UnreadResponse> unread = new ArrayList<>(0);
  private final BufferAccount buffers;
  private boolean disconnected;

  /** Written on the event loop before the request is passed to the handler. */
  private @Nullable String contentType;

  private volatile boolean timeoutDisabled;

  public RequestClient(BufferAccount buffers) {
    this.buffers = buffers;
  }

  /** Returns the account that tracks the buffer memory of the client's connection. */
  public BufferAccount buffers() {
    return buffers;
  }

  /**
   * Returns the {@code Content-Type} header as the client sent it, or null if there is none. The
   * content type of the request entity lacks the parameters, such as a multipart boundary.
   */
  public @Nullable String contentType() {
    return contentType;
  }

  public void setContentType(@Nullable String header) {
    contentType = header;
  }

  /** Disables the server's request timeout, because the handler enforces a timeout itself. */
  public void disableTimeout() {
    timeoutDisabled = true;
  }

  public boolean isTimeoutDisabled() {
    return timeoutDisabled;
  }

  /**
   * Registers a stream that the client has not started to read. Abandons the stream immediately if
   * the client has already disconnected.
   */
  public void awaitReader(UnreadResponse stream) {
    synchronized (unread) {
      if (!disconnected) {
        unread.add(stream);
        return;
      }
    }
    stream.abandon();
  }

  /** Unregisters a stream because it is being sent to the client or has been abandoned. */
  public void onClaimed(UnreadResponse stream) {
    synchronized (unread) {
      unread.remove(stream);
    }
  }

  /**
   * Records that the client has disconnected or canceled the request, and abandons its unread
   * streams.
   */
  public void onDisconnect() {
    List<UnreadResponse> abandoned;
    synchronized (unread) {
      disconnected = true;
      abandoned = List.copyOf(unread);
      unread.clear();
    }
    abandoned.forEach(UnreadResponse::abandon);
  }
}
