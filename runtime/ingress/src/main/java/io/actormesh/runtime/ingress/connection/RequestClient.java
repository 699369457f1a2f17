package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.memory.BufferAccount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.SSLSession;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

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
  private @Nullable SSLSession tlsSession;

  /** Written on the event loop before the request is passed to the handler. */
  private @Nullable String contentType;

  private @Nullable String compressedTags;

  private volatile boolean timeoutDisabled;
  private volatile boolean timeoutRestarted;
  private volatile boolean abortsOnHalfClose;
  private volatile boolean malformed;

  private final ScheduledExecutorService loop;
  private boolean grpc;
  private String target = "";
  private @Nullable String path;
  private List<Map.Entry<String, String>> trailers = List.of();
  private @Nullable Publisher<ByteString> body;

  public RequestClient(BufferAccount buffers, ScheduledExecutorService loop) {
    this.buffers = buffers;
    this.loop = loop;
  }

  /** Returns the event loop of the client's connection. */
  public ScheduledExecutorService loop() {
    return loop;
  }

  /** Returns whether the request uses HTTP/2 and has a gRPC content type. */
  public boolean isGrpc() {
    return grpc;
  }

  public void setGrpc(boolean isGrpc) {
    grpc = isGrpc;
  }

  /**
   * Returns the publisher behind a streamed request entity, or null if the entity is strict.
   * Subscribing to it instead of running the entity avoids materializing a stream. It accepts one
   * subscriber, and signals on the event loop.
   */
  public @Nullable Publisher<ByteString> body() {
    return body;
  }

  /** Returns the path and query exactly as the client sent them. */
  public String target() {
    return target;
  }

  public void setTarget(String rawTarget) {
    target = rawTarget;
  }

  /** Returns the path as Pekko renders it from the request's URI, or null if it is unknown. */
  public @Nullable String path() {
    return path;
  }

  public void setPath(String renderedPath) {
    path = renderedPath;
  }

  /** Returns the request's trailers, which are known once its body has ended. */
  public List<Map.Entry<String, String>> trailers() {
    return trailers;
  }

  public void setTrailers(List<Map.Entry<String, String>> fields) {
    trailers = fields;
  }

  public void setBody(@Nullable Publisher<ByteString> publisher) {
    body = publisher;
  }

  /**
   * Registers an action that runs when the client disconnects or resets the stream, or immediately
   * if it already has. With HTTP/2, the action also runs after a complete response.
   */
  public void whenClosed(Runnable action) {
    awaitReader(action::run);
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

  /**
   * Returns the original text of a precondition that has the tag of a compressed response, or null.
   */
  public @Nullable String compressedTags() {
    return compressedTags;
  }

  public void setCompressedTags(String header) {
    compressedTags = header;
  }

  public void setContentType(@Nullable String header) {
    contentType = header;
  }

  /** Disables the server's request timeout, because the handler enforces a timeout itself. */
  public void disableTimeout() {
    timeoutDisabled = true;
  }

  /** Gives the server's request timeout another period, because a part of the body has arrived. */
  public void restartTimeout() {
    timeoutRestarted = true;
  }

  /** Returns whether the timeout was restarted since the last invocation of this method. */
  public boolean takeTimeoutRestart() {
    boolean restarted = timeoutRestarted;
    if (restarted) {
      timeoutRestarted = false;
    }
    return restarted;
  }

  /** Treats the end of an HTTP/1.1 client's input as a disconnect, which it nearly always is. */
  public void abortOnHalfClose() {
    abortsOnHalfClose = true;
  }

  public boolean abortsOnHalfClose() {
    return abortsOnHalfClose;
  }

  /** Records that the request was rejected as malformed, which closes an HTTP/1.1 connection. */
  public void markMalformed() {
    malformed = true;
  }

  public boolean isMalformed() {
    return malformed;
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

  /**
   * Returns the TLS session of the connection, or null. Its client certificate is not validated.
   */
  public @Nullable SSLSession tlsSession() {
    return tlsSession;
  }

  public void setTlsSession(@Nullable SSLSession session) {
    tlsSession = session;
  }
}
