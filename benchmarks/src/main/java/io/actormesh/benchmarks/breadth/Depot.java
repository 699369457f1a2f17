package io.actormesh.benchmarks.breadth;

import io.actormesh.benchmarks.breadth.Shipment.Parcel;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;

/** The stateless service behind the HTTP routes and calls. Its handlers do almost no work. */
public final class Depot {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("depot", Command.class);

  private static final Map<Integer, Shipment> SHIPMENTS = new ConcurrentHashMap<>();
  private static final Map<Integer, byte[]> SCANS = new ConcurrentHashMap<>();

  public sealed interface Command extends Echo.Wire {}

  public record Count(String zone, List<String> codes, ActorRef<Integer> replyTo)
      implements Command {}

  public record Mirror(Shipment shipment, ActorRef<Shipment> replyTo) implements Command {}

  public record Show(int size, ActorRef<Shipment> replyTo) implements Command {}

  public record Declare(List<@Valid Item> items, ActorRef<Integer> replyTo) implements Command {}

  public record Item(@Pattern(regexp = "[0-9]{6}") String tariff, @Max(999) int pieces) {}

  public record Attach(String note, FormFile scan, ActorRef<Long> replyTo) implements Command {}

  public record Store(FormFile scan, ActorRef<Long> replyTo) implements Command {}

  public record Fetch(int size, ActorRef<byte[]> replyTo) implements Command {}

  public record Unload(int size, ActorRef<Source<Parcel, NotUsed>> replyTo) implements Command {}

  public record Convey(Source<Shipment, NotUsed> belt, ActorRef<Source<Shipment, NotUsed>> replyTo)
      implements Command {}

  private Depot() {}

  static Shipment shipment(int parcels) {
    return SHIPMENTS.computeIfAbsent(parcels, Shipment::of);
  }

  /** Returns the same incompressible bytes for each size. */
  static byte[] scan(int size) {
    return SCANS.computeIfAbsent(
        size,
        length -> {
          byte[] bytes = new byte[length];
          new Random(length).nextBytes(bytes);
          return bytes;
        });
  }

  static Behavior<Command> create() {
    return Behaviors.receive(Command.class)
        .onMessage(Count.class, count -> reply(count.replyTo(), count.codes().size()))
        .onMessage(Mirror.class, mirror -> reply(mirror.replyTo(), mirror.shipment()))
        .onMessage(Show.class, show -> reply(show.replyTo(), shipment(show.size())))
        .onMessage(Declare.class, declare -> reply(declare.replyTo(), declare.items().size()))
        .onMessage(Attach.class, attach -> reply(attach.replyTo(), attach.scan().size()))
        .onMessage(Store.class, store -> reply(store.replyTo(), store.scan().size()))
        .onMessage(Fetch.class, fetch -> reply(fetch.replyTo(), scan(fetch.size())))
        .onMessage(
            Unload.class,
            unload -> reply(unload.replyTo(), Source.from(shipment(unload.size()).parcels())))
        .onMessage(Convey.class, convey -> reply(convey.replyTo(), convey.belt()))
        .build();
  }

  private static <R> Behavior<Command> reply(ActorRef<R> replyTo, R reply) {
    replyTo.tell(reply);
    return Behaviors.same();
  }
}
