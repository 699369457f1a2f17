package io.actormesh.runtime.node.hosting;

import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.DurableEntityBuilder;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.warmup.EchoService;
import io.actormesh.runtime.warmup.EchoService.Command;
import io.actormesh.runtime.warmup.EchoService.Echo;
import io.actormesh.runtime.warmup.EchoService.Echoed;
import io.actormesh.runtime.warmup.EchoService.Find;
import io.actormesh.runtime.warmup.EchoService.Item;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;

/** The echo service of the warm-up as a durable entity. */
public final class WarmUpEntity {
  private static final DurableEntity<Command, Item, Item> ENTITY =
      builder()
          .on(
              Echo.class,
              Echo::replyTo,
              (state, echo) -> reply(new Echoed(echo.name(), echo.items())))
          .build();

  private WarmUpEntity() {}

  /** Creates an entity that never stores an event, because it runs on the node's database. */
  public static Behavior<Command> create(String key) {
    return ENTITY.behavior(key);
  }

  /** Returns an entity that stores an event per call, for the database of a training run. */
  public static DurableEntity<Command, Item, Item> storing() {
    return builder()
        .on(
            Echo.class,
            Echo::replyTo,
            (state, echo) ->
                EntityDecision.persist(
                    new Item(echo.name(), state.count() + 1, 0),
                    next -> new Echoed(echo.name(), echo.items())))
        .build();
  }

  private static DurableEntityBuilder<Command, Item, Item> builder() {
    return DurableEntity.builder(EchoService.CONTRACT, Item.class, Item.class)
        .emptyState(key -> new Item(key, 0, 0))
        .fold((state, event) -> event)
        .on(Find.class, Find::replyTo, (state, find) -> reply(new Echoed("", List.of(state))));
  }
}
