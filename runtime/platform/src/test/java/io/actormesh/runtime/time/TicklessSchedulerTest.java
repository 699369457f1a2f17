package io.actormesh.runtime.time;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.event.LoggingAdapter;

class TicklessSchedulerTest extends SchedulerContract {

  @Override
  Scheduler create(Config config, LoggingAdapter log, ThreadFactory threads) {
    return new TicklessScheduler(config, log, threads);
  }
}
