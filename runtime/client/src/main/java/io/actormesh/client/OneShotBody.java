package io.actormesh.client;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;

/**
 * A request body that is sent at most once, so that the JDK's client cannot repeat a request by
 * itself. A call whose body has not been requested has not started. An empty body is never
 * requested, so it always counts as sent.
 */
final class OneShotBody implements HttpRequest.BodyPublisher {

  private final HttpRequest.BodyPublisher bytes;
  private boolean available = true;
  private boolean sent;

  OneShotBody(byte[] body) {
    bytes = HttpRequest.BodyPublishers.ofByteArray(body);
    sent = body.length == 0;
  }

  /** Prevents the body from being sent from now on, and returns whether it may have been sent. */
  synchronized boolean seal() {
    available = false;
    return sent;
  }

  private synchronized boolean take() {
    boolean taken = available;
    sent |= taken;
    available = false;
    return taken;
  }

  @Override
  public long contentLength() {
    return bytes.contentLength();
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
    if (take()) {
      bytes.subscribe(subscriber);
    } else {
      var refusal = new SubmissionPublisher<ByteBuffer>(Transport.EXECUTOR, 1);
      refusal.closeExceptionally(new IOException("The request must not be sent again"));
      refusal.subscribe(subscriber);
    }
  }
}
