package io.actormesh.runtime.client;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;

/** The contract of the service that the client tests simulate. */
public final class TestContract {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("errands", Command.class);

  public sealed interface Command {}

  public record Run(String what, ActorRef<Done> replyTo) implements Command {}

  public record Done(int instance) {}

  private TestContract() {}
}
