package io.actormesh.runtime.warmup;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The echo service that a node calls during warm-up. */
public final class EchoService {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("actormesh-warm-up", Command.class);

  /**
   * The name of the message field that is used as the key when the service is hosted as a keyed
   * service.
   */
  static final String KEY = "name";

  /** The JSON request body for the {@code echo} operation. */
  static final String JSON =
      "{\"name\":\"warm-up\",\"items\":[{\"name\":\"one\",\"count\":1,\"price\":0.5}]}";

  /**
   * The suffix of every JSON response, which the warm-up client uses to detect the end of a
   * response. It does not occur anywhere else in a response.
   */
  static final String JSON_END = "}]}";

  private EchoService() {}

  /** A message of the echo service. */
  public sealed interface Command {}

  /** A request that resembles a typical application message, with a list and numeric fields. */
  public record Echo(String name, List<Item> items, ActorRef<Echoed> replyTo) implements Command {}

  /** A request whose fields are bound from the URL path and the query string. */
  public record Find(String name, int count, ActorRef<Echoed> replyTo) implements Command {}

  public record Echoed(String text, List<Item> items) {}

  public record Item(String name, int count, double price) {}

  /** Creates the behavior of an instance or of a key. */
  public static Behavior<Command> create() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Echo.class,
            echo -> {
              echo.replyTo().tell(new Echoed(echo.name(), echo.items()));
              return Behaviors.same();
            })
        .onMessage(
            Find.class,
            find -> {
              find.replyTo().tell(new Echoed("", List.of(new Item(find.name(), find.count(), 1))));
              return Behaviors.same();
            })
        .build();
  }
}
