package io.actormesh.benchmarks.breadth;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.BenchConfig;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.japi.function.Function;

/** The peers' actor system, with Pekko's remoting and Jackson CBOR. */
record PlainActors(ActorSystem<Void> system) implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  static PlainActors start() {
    Config config =
        ConfigFactory.parseString("pekko.cluster.jmx.enabled = off")
            .withFallback(BenchConfig.pekko(0, 0));
    return new PlainActors(ActorSystem.create(Behaviors.empty(), "raw", config));
  }

  <C> ActorRef<C> spawn(Behavior<C> behavior) {
    return system.systemActorOf(behavior, UUID.randomUUID().toString(), Props.empty());
  }

  <C, R> CompletionStage<R> ask(ActorRef<C> actor, Function<ActorRef<R>, C> message) {
    return AskPattern.ask(actor, message, TIMEOUT, system.scheduler());
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
