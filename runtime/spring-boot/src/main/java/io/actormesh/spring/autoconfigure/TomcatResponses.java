package io.actormesh.spring.autoconfigure;

import jakarta.servlet.ServletContext;
import java.time.Duration;
import org.apache.catalina.Container;
import org.apache.catalina.Globals;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.AbstractProtocol;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Lets Tomcat send its last responses before it stops. Spring Boot's graceful shutdown waits only
 * until the servlets have returned, but Tomcat writes a buffered response after that.
 */
final class TomcatResponses implements SmartLifecycle {

  /** The phase between Spring Boot's graceful shutdown and the stop of its web server. */
  private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 1536;

  /** The limit of the wait, which is short because an idle connection can use all of it. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ObjectProvider<ServletContext> servletContext;
  private volatile boolean running;

  TomcatResponses(ObjectProvider<ServletContext> servletContext) {
    this.servletContext = servletContext;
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
    servletContext.ifUnique(TomcatResponses::awaitConnections);
  }

  private static void awaitConnections(ServletContext context) {
    if (context.getAttribute(Globals.RESOURCES_ATTR) instanceof WebResourceRoot resources) {
      for (Connector connector : Container.getService(resources.getContext()).findConnectors()) {
        // Only a graceful shutdown pauses the connector.
        if (connector.getProtocolHandler() instanceof AbstractProtocol<?> protocol
            && protocol.isPaused()) {
          protocol.awaitConnectionsClose(TIMEOUT.toMillis());
        }
      }
    }
  }
}
