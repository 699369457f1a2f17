package io.actormesh.spring.autoconfigure;

import jakarta.servlet.ServletContext;
import java.time.Duration;
import org.apache.catalina.Container;
import org.apache.catalina.Globals;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.AbstractProtocol;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Lets Tomcat send its last responses before it stops. Spring Boot's graceful shutdown waits only
 * until the servlets have returned, but Tomcat writes a buffered response after that.
 *
 * <p>The wait for the connections to close takes at most 1 second.
 */
final class TomcatResponses extends ShutdownStep {

  /** The limit of the wait, which is short because an idle connection can use all of it. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ObjectProvider<ServletContext> servletContext;

  TomcatResponses(ObjectProvider<ServletContext> servletContext) {
    super(BEFORE_SERVER_STOP);
    this.servletContext = servletContext;
  }

  @Override
  void onStop() {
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
