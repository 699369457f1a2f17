package com.example.hello;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A service that depends on time. It reads the clock that it is given, which tests control. */
public final class Trials {
  public static final ServiceContract<Check> CONTRACT = ServiceContract.of("trials", Check.class);

  private static final Duration LENGTH = Duration.ofDays(7);

  /** A query of whether a trial that started at the given time is still active. */
  public record Check(Instant started, ActorRef<Boolean> replyTo) {}

  private Trials() {}

  public static Behavior<Check> create(InstantSource clock) {
    return Behaviors.receiveMessage(
        check -> {
          check.replyTo().tell(clock.instant().isBefore(check.started().plus(LENGTH)));
          return Behaviors.same();
        });
  }
}
