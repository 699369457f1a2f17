package io.actormesh.runtime.node;

import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.warmup.EchoService;
import io.actormesh.runtime.warmup.EchoService.Command;
import io.actormesh.runtime.warmup.EchoService.Echo;
import io.actormesh.runtime.warmup.EchoService.Echoed;
import io.actormesh.runtime.warmup.EchoService.Find;
import io.actormesh.runtime.warmup.EchoService.Item;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;

/** The echo service of the warm-up as a durable entity, which never stores an event. */
final class WarmUpEntity {
  private static final DurableEntity<Command, Item, Item> ENTITY =
      DurableEntity.builder(EchoService.CONTRACT, Item.class, Item.class)
          .emptyState(key -> new Item(key, 0, 0))
          .fold((state, event) -> event)
          .on(
              Echo.class,
              Echo::replyTo,
              (state, echo) -> reply(new Echoed(echo.name(), echo.items())))
          .on(Find.class, Find::replyTo, (state, find) -> reply(new Echoed("", List.of(state))))
          .build();

  private WarmUpEntity() {}

  static Behavior<Command> create(String key) {
    return ENTITY.behavior(key);
  }
}
