package io.actormesh.runtime.node.events;

import io.actormesh.membership.Registry;
import io.actormesh.runtime.events.admin.ConsumerMetrics;
import io.actormesh.runtime.events.admin.ConsumerServer;
import io.actormesh.runtime.telemetry.MetricSource;
import io.actormesh.runtime.telemetry.MetricSources;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Connects the consumers of a node that has a database to its metrics and to the admin API. */
public final class ConsumerReporting {

  private ConsumerReporting() {}

  /** Starts serving admin requests from other nodes, and registers the metrics. */
  public static void start(
      ActorSystem<?> system,
      NodeConsumers consumers,
      Registry registry,
      MetricSources sources,
      InstantSource clock,
      BiConsumer<Duration, Runnable> timer) {
    ConsumerServer.start(system, consumers);
    var metrics =
        new ConsumerMetrics(consumers, consumers::anyKnown, registry::snapshot, clock, timer);
    sources.register(MetricSource.CONSUMER_BACKLOGS, metrics::backlogs);
    sources.register(MetricSource.CONSUMER_DELIVERIES, metrics::deliveries);
    metrics.schedule();
  }
}
