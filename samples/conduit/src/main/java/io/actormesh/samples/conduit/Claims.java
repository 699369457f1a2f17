package io.actormesh.samples.conduit;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The user who has last claimed a name or an e-mail address. Only that user's account shows whether
 * the claim has succeeded.
 */
final class Claims {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("claims", Command.class);
  static final DurableEntity<Command, Claim, Claim> ENTITY =
      DurableEntity.builder(CONTRACT, Claim.class, Claim.class)
          .emptyState(key -> new Claim(0, ""))
          .fold((previous, next) -> next)
          .on(Get.class, Get::replyTo, (claim, get) -> reply(claim))
          .on(Take.class, Take::replyTo, Claims::take)
          .build();

  sealed interface Command {}

  record Get(String key, ActorRef<Claim> replyTo) implements Command {}

  /** Changes the owner, unless the claim has changed since it was read. */
  record Take(String key, Claim read, String owner, ActorRef<Boolean> replyTo) implements Command {}

  record Claim(long version, String owner) {}

  private Claims() {}

  private static EntityDecision<Claim, Claim, Boolean> take(Claim claim, Take take) {
    return claim.equals(take.read())
        ? persist(new Claim(claim.version() + 1, take.owner()), next -> true)
        : reply(false);
  }
}
