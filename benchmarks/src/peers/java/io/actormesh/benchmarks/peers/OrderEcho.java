package io.actormesh.benchmarks.peers;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A service that echoes a shop order with an address, 16 lines and two labels. The order takes
 * about 2 KB as CBOR.
 */
final class OrderEcho {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("orders", Command.class);

  /** The order from which each contender copies the values of its requests. */
  static final Order SAMPLE =
      new Order(
          "7f3c9a52-1d4e-4b8a-9c06-5e2f8d7a41b3",
          0,
          1_770_091_506_789L,
          State.PAID,
          new Address("Maria Jansen", "Prinsengracht 263", "1016 GV", "Amsterdam", "NL"),
          IntStream.range(0, 16).mapToObj(OrderEcho::line).toList(),
          Map.of("channel", "web", "campaign", "spring-sale"));

  sealed interface Command {}

  record Place(Order order, ActorRef<Order> replyTo) implements Command {}

  enum State {
    OPEN,
    PAID,
    SHIPPED
  }

  record Address(String name, String street, String postalCode, String city, String country) {}

  record Line(String article, String title, int quantity, long priceCents, boolean gift) {}

  record Order(
      String id,
      int number,
      long placedMillis,
      State state,
      Address address,
      List<Line> lines,
      Map<String, String> labels) {}

  private OrderEcho() {}

  private static Line line(int index) {
    return new Line(
        "article-" + (100_000 + 37 * index),
        "Stainless steel water bottle, insulated, " + (250 + 50 * index) + " ml",
        1 + index % 9,
        1_999 + 10L * index,
        index % 4 == 0);
  }

  /** Returns a deep copy of the sample, because an application builds each request anew. */
  static Order order(int number) {
    List<Line> lines = new ArrayList<>();
    for (Line line : SAMPLE.lines()) {
      lines.add(
          new Line(line.article(), line.title(), line.quantity(), line.priceCents(), line.gift()));
    }
    Address to = SAMPLE.address();
    return new Order(
        SAMPLE.id(),
        number,
        SAMPLE.placedMillis(),
        SAMPLE.state(),
        new Address(to.name(), to.street(), to.postalCode(), to.city(), to.country()),
        lines,
        SAMPLE.labels());
  }

  static Behavior<Command> create() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Place.class,
            place -> {
              place.replyTo().tell(place.order());
              return Behaviors.same();
            })
        .build();
  }
}
