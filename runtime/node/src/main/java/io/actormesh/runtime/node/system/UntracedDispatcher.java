package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import io.actormesh.runtime.logging.Untraced;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.dispatch.Dispatcher;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MessageDispatcher;
import org.apache.pekko.dispatch.MessageDispatcherConfigurator;
import scala.jdk.javaapi.DurationConverters;

/**
 * A dispatcher whose actors and streams the OpenTelemetry Java agent does not trace. The admin port
 * uses it, because Pekko HTTP would otherwise get a server span for every probe. The agent runs an
 * actor in the context in which the message was dispatched.
 */
public final class UntracedDispatcher extends MessageDispatcherConfigurator {
  private final MessageDispatcher dispatcher;

  /** Creates the dispatcher. Pekko calls this constructor. */
  public UntracedDispatcher(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    dispatcher =
        new Dispatcher(
            this,
            config.getString("id"),
            config.getInt("throughput"),
            DurationConverters.toScala(config.getDuration("throughput-deadline-time")),
            configureExecutor(),
            DurationConverters.toScala(config.getDuration("shutdown-timeout"))) {
          @Override
          public void dispatch(ActorCell receiver, Envelope message) {
            var unused =
                Untraced.call(
                    () -> {
                      super.dispatch(receiver, message);
                      return message;
                    });
          }
        };
  }

  @Override
  public MessageDispatcher dispatcher() {
    return dispatcher;
  }
}
