package io.actormesh.samples.conduit;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * The user who has last claimed a name or an e-mail address. Only that user's account shows whether
 * the claim has succeeded.
 */
final class Claims extends EventSourcedBehavior<Claims.Command, Claims.Claim, Claims.Claim> {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("claims", Command.class);

  sealed interface Command {}

  record Get(String key, ActorRef<Claim> replyTo) implements Command {}

  /** Changes the owner, unless the claim has changed since it was read. */
  record Take(String key, Claim read, String owner, ActorRef<Boolean> replyTo) implements Command {}

  record Claim(long version, String owner) {}

  Claims(String key) {
    super(PersistenceId.ofUniqueId("claims|" + key));
  }

  @Override
  public Claim emptyState() {
    return new Claim(0, "");
  }

  @Override
  public CommandHandler<Command, Claim, Claim> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Get.class, (state, get) -> Effect().reply(get.replyTo(), state))
        .onCommand(Take.class, this::onTake)
        .build();
  }

  private Effect<Claim, Claim> onTake(Claim state, Take take) {
    var next = new Claim(state.version() + 1, take.owner());
    return state.equals(take.read())
        ? Effect().persist(next).thenReply(take.replyTo(), any -> true)
        : Effect().reply(take.replyTo(), false);
  }

  @Override
  public EventHandler<Claim, Claim> eventHandler() {
    return (state, event) -> event;
  }
}
