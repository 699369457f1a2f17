package io.actormesh.runtime.external.http;

import static java.util.Objects.requireNonNull;

import io.actormesh.test.PublisherContract;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.reactivestreams.FlowAdapters;

class ResponsePublisherTest extends PublisherContract<ByteString> {

  @RegisterExtension final UpstreamFixture fixture = new UpstreamFixture();
  private final CompletableFuture<RawServer.Peer> server = new CompletableFuture<>();
  private volatile boolean closed;

  @Override
  protected Flow.Publisher<ByteString> open() throws Exception {
    return FlowAdapters.toFlowPublisher(
        requireNonNull(
            Reply.send(
                fixture.upstream(HttpProtocol.HTTP_1, fixture.server(this::serve).port()),
                Reply.streaming("/", null))
                .response()
                .stream()));
  }

  @Override
  protected void emit(String text) throws Exception {
    server.get(20, TimeUnit.SECONDS).write("1\r\n" + text + "\r\n");
  }

  @Override
  protected void end(boolean normally) throws Exception {
    server.get(20, TimeUnit.SECONDS).write(normally ? "0\r\n\r\n" : "invalid\r\n");
  }

  @Override
  protected String read(ByteString element) {
    return element.utf8String();
  }

  @Override
  protected boolean isReleased() {
    return closed;
  }

  private void serve(RawServer.Peer peer) throws IOException {
    peer.readHead();
    peer.write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
    server.complete(peer);
    try {
      peer.awaitClose();
    } finally {
      closed = true;
    }
  }
}
