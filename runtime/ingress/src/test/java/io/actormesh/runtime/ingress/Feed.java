package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** A test service with reply streams, request streams and bidirectional streams. */
public final class Feed {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("feed", Command.class);

  public static final ExposedService<Command> EXPOSED =
      ExposedService.of(
          CONTRACT,
          http ->
              http.withDefaultRoutes()
                  .get("/feeds/{id}", Watch.class)
                  .sse(Watch.class, event -> event.id("number").event("kind").lastEventId("after"))
                  .post("/talks/{room}", Talk.class)
                  .post("/sums/{name}", Add.class));

  private Feed() {}

  sealed interface Command {}

  record Watch(String id, Optional<Long> after, @Nullable ActorRef<Source<Tick, NotUsed>> replyTo)
      implements Command {}

  public record Tick(long number, String text, Optional<String> kind) {
    public static Tick of(long number) {
      return new Tick(number, "t" + number, Optional.empty());
    }
  }

  public record Add(String name, Source<Item, NotUsed> items, @Nullable ActorRef<Sum> replyTo)
      implements Command {}

  public record Item(int value) {}

  public record Sum(String name, long sum) {}

  public record Talk(
      String room, Source<Item, NotUsed> items, @Nullable ActorRef<Source<Tick, NotUsed>> replyTo)
      implements Command {}

  record Ping(@Nullable ActorRef<Done> replyTo) implements Command {}
}
