package io.actormesh.runtime.time;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.event.LoggingAdapter;
import org.junit.jupiter.api.Tag;

/** Checks that the contract describes the default scheduler of Pekko. */
@Tag("full")
class PekkoSchedulerTest extends SchedulerContract {

  @Override
  Scheduler create(Config config, LoggingAdapter log, ThreadFactory threads) {
    return new LightArrayRevolverScheduler(config, log, threads);
  }
}
