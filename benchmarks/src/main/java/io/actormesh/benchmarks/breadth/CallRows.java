package io.actormesh.benchmarks.breadth;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.benchmarks.breadth.Shipment.Parcel;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** The rows for calls from Java. Their peer is Pekko's {@code ask} to the same behavior. */
record CallRows(Suite suite, RunningNode node, PlainActors pekko) {

  private static final ServiceContract<Depot.Command> KEYED =
      ServiceContract.of("bays", Depot.Command.class);
  private static final ServiceContract<Weigh> FUNCTION = ServiceContract.of("scale", Weigh.class);

  public record Weigh(Shipment shipment, ActorRef<Integer> replyTo) {}

  static void run(Suite suite) {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .host(Depot.CONTRACT, Depot::create)
            .host(KEYED, Placement.keyed(), key -> Depot.create())
            .hostWith(
                FUNCTION,
                clients ->
                    clients
                        .handlers(FUNCTION)
                        .on(Weigh.class, Weigh::replyTo, (weigh, bound) -> size(weigh.shipment()))
                        .build());
    try (var node = RunningNode.start("", builder);
        var pekko = PlainActors.start()) {
      CallRows rows = new CallRows(suite, node, pekko);
      ActorRef<Depot.Command> actor = pekko.spawn(Depot.create());
      rows.mirror("call/actor/", actor);
      List.of(3, 700).forEach(rows::function);
      List.of(30, 6_000).forEach(rows::keyed);
      List.of(4, 2_500).forEach(count -> rows.stream(count, actor));
      suite.group("call/remote/", () -> rows.remote(actor));
    }
  }

  private static int size(Shipment shipment) {
    return shipment.parcels().size();
  }

  private void mirror(String prefix, ActorRef<Depot.Command> actor) {
    ServiceClient<Depot.Command> depot = node.mesh().asService().client(Depot.CONTRACT);
    for (int parcels : List.of(3, 700)) {
      Shipment shipment = Depot.shipment(parcels);
      suite.compareCalls(
          prefix + parcels,
          shipment,
          i -> depot.ask(Depot.Mirror::new, shipment),
          i -> pekko.<Depot.Command, Shipment>ask(actor, to -> new Depot.Mirror(shipment, to)));
    }
  }

  /** Compares a function, which may block, with a task on a thread pool. */
  private void function(int parcels) {
    ServiceClient<Weigh> scale = node.mesh().asService().client(FUNCTION);
    Shipment shipment = Depot.shipment(parcels);
    Executor pool = pekko.system().dispatchers().lookup(DispatcherSelector.blocking());
    suite.compareCalls(
        "call/function/" + parcels,
        parcels,
        i -> scale.ask(Weigh::new, shipment),
        i -> supplyAsync(() -> size(shipment), pool).orTimeout(10, SECONDS));
  }

  private void keyed(int keys) {
    ServiceClient<Depot.Command> bays = node.mesh().asService().client(KEYED);
    Map<String, ActorRef<Depot.Command>> actors = new ConcurrentHashMap<>();
    AtomicInteger calls = new AtomicInteger();
    Supplier<String> key = () -> "bay-" + calls.getAndIncrement() % keys;
    suite.compareCalls(
        "call/keyed/" + keys,
        Depot.shipment(1),
        i -> bays.forKey(key.get()).ask(Depot.Show::new, 1),
        i ->
            pekko.<Depot.Command, Shipment>ask(
                actors.computeIfAbsent(key.get(), first -> pekko.spawn(Depot.create())),
                to -> new Depot.Show(1, to)));
  }

  private void stream(int count, ActorRef<Depot.Command> actor) {
    ServiceClient<Depot.Command> depot = node.mesh().asService().client(Depot.CONTRACT);
    suite.compareCalls(
        "call/stream/" + count,
        Depot.shipment(count).parcels(),
        i -> collect(depot.ask(Depot.Unload::new, count)),
        i -> collect(pekko.ask(actor, to -> new Depot.Unload(count, to))));
  }

  private CompletionStage<List<Parcel>> collect(CompletionStage<Source<Parcel, NotUsed>> reply) {
    return reply.thenCompose(parcels -> parcels.runWith(Sink.seq(), pekko.system()));
  }

  /** Calls the same services from a second node and a second actor system. */
  private void remote(ActorRef<Depot.Command> actor) throws InterruptedException {
    String seed = "discovery.seeds = [\"127.0.0.1:" + node.mesh().clusterPort() + "\"]";
    try (var caller = RunningNode.start(seed, MeshNode.builder());
        var callerPekko = PlainActors.start()) {
      Backends.await("the depot", () -> !caller.mesh().services().lookup("depot").isEmpty());
      String path = ActorRefResolver.get(pekko.system()).toSerializationFormat(actor);
      new CallRows(suite, caller, callerPekko)
          .mirror("call/remote/", ActorRefResolver.get(callerPekko.system()).resolveActorRef(path));
    }
  }
}
