package io.actormesh.spring.autoconfigure;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

/**
 * Lets Jetty close its connections before it stops. Spring Boot's graceful shutdown ends as soon as
 * no request is in flight, but each open connection can still deliver one more.
 *
 * <p>The wait takes at most 3 seconds, and about 1 second for an idle connection.
 */
final class JettyResponses extends ShutdownStep {

  /** The limit of the wait. During a shutdown, Jetty closes an idle connection after 1 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(JettyResponses.class);

  private final ApplicationContext context;

  JettyResponses(ApplicationContext context) {
    super(BEFORE_SERVER_STOP);
    this.context = context;
  }

  @Override
  void onStop() {
    WebServers.of(context)
        .flatMap(server -> WebServers.property(server, "server"))
        .filter(Server.class::isInstance)
        .map(Server.class::cast)
        .ifPresent(JettyResponses::awaitConnections);
  }

  private static void awaitConnections(Server server) {
    // After a graceful shutdown has started, shutdown() only returns its existing future.
    CompletableFuture<?>[] closed =
        Stream.of(server.getConnectors())
            .filter(Connector::isShutdown)
            .map(Connector::shutdown)
            .toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(closed).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.info(
          "Stopping Jetty with connections that did not close within {} s", TIMEOUT.toSeconds());
    }
  }
}
