package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/** A protocol with every kind of method. The golden file {@code shop.proto} records its mapping. */
sealed interface Shop {
  record Place(
      String customerId,
      List<Line> lines,
      Optional<String> note,
      Payment payment,
      Map<String, Long> limits,
      ActorRef<StatusReply<Placed>> replyTo)
      implements Shop {}

  record Count(ActorRef<Long> replyTo) implements Shop {}

  record Delay(Duration by, ActorRef<Instant> replyTo) implements Shop {}

  record Cancel(UUID order, ActorRef<Done> replyTo) implements Shop {}

  record Notify(String text) implements Shop {}

  record Watch(State state, ActorRef<Source<Placed, NotUsed>> replyTo) implements Shop {}

  record Upload(String name, Source<byte[], NotUsed> chunks, ActorRef<Duration> replyTo)
      implements Shop {}

  record Chat(Source<String, NotUsed> lines, ActorRef<Source<String, NotUsed>> replyTo)
      implements Shop {}

  record Subscribe(ActorRef<String> subscriber, ActorRef<Done> replyTo) implements Shop {}

  record Reset() implements Shop {}

  record Line(String sku, short quantity) {
    public Line {
      if (quantity < 0) {
        throw new IllegalArgumentException("quantity must not be negative");
      }
    }
  }

  sealed interface Payment {}

  record CreditCard(String number, int cvc) implements Payment {}

  record Invoice() implements Payment {}

  record Placed(long number, State state, List<Integer> shelves) {}

  enum State {
    BOOKED,
    PENDING
  }

  static ServiceContract<Shop> contract() {
    return ServiceContract.builder("web-shop", Shop.class)
        .operation(Count.class, operation -> operation.idempotent())
        .operation(Reset.class, operation -> operation.internal())
        .build();
  }
}
