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
import org.springframework.context.SmartLifecycle;

/**
 * Lets Jetty close its connections before it stops. Spring Boot's graceful shutdown ends as soon as
 * no request is in flight, but each open connection can still deliver one more.
 */
final class JettyResponses implements SmartLifecycle {

  /** The phase between Spring Boot's graceful shutdown and the stop of its web server. */
  private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 1536;

  /** The limit of the wait. During a shutdown, Jetty closes an idle connection after 1 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(JettyResponses.class);

  private final ApplicationContext context;
  private volatile boolean running;

  JettyResponses(ApplicationContext context) {
    this.context = context;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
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
