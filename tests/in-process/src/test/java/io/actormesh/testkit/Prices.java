package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.host.MeshReplies;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/** A service that the tests of stubs replace, and an actor that depends on it. */
final class Prices {

  static final ServiceContract<Command> CONTRACT = contract("prices");

  sealed interface Command {}

  record GetPrice(String sku, ActorRef<Long> replyTo) implements Command {}

  record Reserve(String sku, ActorRef<StatusReply<Long>> replyTo) implements Command {}

  record WhoAmI(ActorRef<String> replyTo) implements Command {}

  record Refresh(int number) implements Command {}

  /** A declared error. */
  static final class SoldOut extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SoldOut(String message) {
      super(message);
    }
  }

  private Prices() {}

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class).errors(SoldOut.class).build();
  }

  static Behavior<Command> fixed(long cents) {
    return Behaviors.receiveMessage(
        command -> {
          handle(command, cents);
          return command instanceof GetPrice get && get.sku().equals("unhandled")
              ? Behaviors.unhandled()
              : Behaviors.same();
        });
  }

  static void handle(Command command, long cents) {
    if (command instanceof GetPrice get && get.sku().equals("throw")) {
      throw new IllegalStateException("Broken");
    } else if (command instanceof GetPrice get && get.sku().equals("mug")) {
      get.replyTo().tell(cents);
    } else if (command instanceof Reserve reserve) {
      reserve
          .replyTo()
          .tell(
              switch (reserve.sku()) {
                case "mug" -> StatusReply.success(cents);
                case "lamp" -> StatusReply.error(new SoldOut("No lamps"));
                default -> StatusReply.error("Unknown product");
              });
    } else if (command instanceof WhoAmI who) {
      who.replyTo()
          .tell(String.valueOf(MeshRequest.of(who.replyTo()).context().orElseThrow().identity()));
    }
  }

  /** Returns a behavior that passes its requests on to the given client. */
  static Behavior<Command> forwarding(ServiceClient<Command> prices) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof GetPrice get) {
            ServiceClient<Command> client = prices.onBehalfOf(get.replyTo());
            MeshReplies.reply(get.replyTo(), client.<Long>ask(r -> new GetPrice(get.sku(), r)));
          } else if (command instanceof WhoAmI who) {
            MeshReplies.reply(
                who.replyTo(), prices.onBehalfOf(who.replyTo()).<String>ask(WhoAmI::new));
          }
          return Behaviors.same();
        });
  }

  static long price(ServiceClient<Command> client) throws Exception {
    return client.<Long>ask(r -> new GetPrice("mug", r)).get(30, SECONDS);
  }

  /** Returns the reply, or the class, code, started flag and declared error of the failure. */
  static String outcome(CompletableFuture<?> call) throws Exception {
    return call.handle(
            (reply, thrown) ->
                thrown instanceof MeshFailure failure
                    ? String.join(
                        " ",
                        failure.getClass().getSimpleName(),
                        failure.code().code(),
                        failure.started().name(),
                        failure instanceof Rejected ? failure.detail().message() : "",
                        String.valueOf(failure.getCause()))
                    : String.valueOf(reply))
        .get(30, SECONDS);
  }
}
