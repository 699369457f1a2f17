package io.actormesh.runtime.link;

import io.actormesh.runtime.logging.Untraced;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;

/**
 * The handlers that the OpenTelemetry Java agent inserts after Netty's HTTP codecs. They would
 * duplicate the node's own spans, overwrite its {@code traceparent} header and trace health checks.
 */
public final class AgentHandlers {
  private AgentHandlers() {}

  /** Removes the agent's handlers. Call this method after adding or replacing an HTTP codec. */
  public static void removeFrom(ChannelPipeline pipeline) {
    if (Untraced.isAgentPresent()) {
      // The agent hides its handlers from toMap() and the iterator.
      for (String name : pipeline.names()) {
        ChannelHandler handler = pipeline.get(name);
        if (handler != null
            && handler.getClass().getName().startsWith("io.opentelemetry.javaagent.")) {
          pipeline.remove(handler);
        }
      }
    }
  }
}
