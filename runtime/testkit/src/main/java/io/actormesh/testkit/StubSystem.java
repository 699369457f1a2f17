package io.actormesh.testkit;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The local actor system that runs the stubs and their reply references. It belongs to no node, so
 * a stub outlives a node that a test pauses or kills. It starts on first use, and its daemon
 * threads end with the JVM.
 */
final class StubSystem {

  static final ActorSystem<Void> INSTANCE =
      ActorSystem.create(
          Behaviors.empty(),
          "mesh-stubs",
          ConfigFactory.parseString(
                  """
                  pekko {
                    daemonic = on
                    actor.provider = local
                    log-dead-letters = off
                    jvm-exit-on-fatal-error = off
                    coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
                    # An idle system wakes up once per tick.
                    scheduler.tick-duration = 100 ms
                  }
                  """)
              .withFallback(ConfigFactory.defaultReference()));

  private StubSystem() {}
}
