package io.actormesh.runtime.external.http;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One event loop with a manual clock, and the servers of a test. */
final class UpstreamFixture implements AfterEachCallback {

  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

  final VirtualTime ticker = new VirtualTime();
  final LinkLoops loops = LinkLoops.start("upstream-test", 1);
  final HttpTransport transport = new HttpTransport(loops, ticker, ForkJoinPool.commonPool());
  private final List<AutoCloseable> servers = new ArrayList<>();

  RawServer server(RawServer.Script script) throws IOException {
    return closeLater(new RawServer(script));
  }

  <T extends AutoCloseable> T closeLater(T server) {
    servers.add(server);
    return server;
  }

  Upstream upstream(HttpProtocol protocol, int port) {
    return transport.upstream(
        new UpstreamSettings("127.0.0.1", port, protocol, null, CONNECT_TIMEOUT));
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    loops.shutdown(Duration.ofSeconds(2)).toCompletableFuture().get(20, SECONDS);
    for (AutoCloseable server : servers) {
      server.close();
    }
  }
}
