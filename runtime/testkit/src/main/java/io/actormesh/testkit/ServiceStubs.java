package io.actormesh.testkit;

import io.actormesh.runtime.client.CallStubs;
import io.actormesh.runtime.client.StubbedCall;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** The stubs of one mesh, which all its nodes share. Thread-safe. */
final class ServiceStubs {

  private static final AtomicLong ACTOR_COUNTER = new AtomicLong();

  /** A stub, and the action that stops its actors. */
  private record Installed(Consumer<StubbedCall<?>> receiver, Runnable stop) {}

  private final Map<String, Installed> byService = new ConcurrentHashMap<>();

  /** Returns the setup that makes a node's clients use these stubs. */
  CallStubs setup() {
    return new CallStubs(
        service -> {
          Installed stub = byService.get(service);
          return stub == null ? null : stub.receiver();
        });
  }

  <C> TestProbe<C> addProbe(ServiceContract<C> contract) {
    TestProbe<C> probe = TestProbe.create(StubSystem.INSTANCE);
    add(contract, delivery -> delivery.forwardTo(probe.ref()), probe::stop);
    return probe;
  }

  <C> void addBehavior(ServiceContract<C> contract, Behavior<C> behavior) {
    ActorRef<StubDelivery<C>> actor = spawn(behavior);
    add(contract, actor::tell, () -> stop(actor));
  }

  <C> void addKeyed(ServiceContract<C> contract, Function<String, Behavior<C>> factory) {
    Map<String, ActorRef<StubDelivery<C>>> actors = new ConcurrentHashMap<>();
    Function<String, ActorRef<StubDelivery<C>>> start =
        key -> spawn(Behaviors.<C>setup(context -> factory.apply(key)));
    add(
        contract,
        delivery ->
            delivery
                .call()
                .requireKey()
                .ifPresent(key -> actors.computeIfAbsent(key, start).tell(delivery)),
        () -> actors.values().forEach(ServiceStubs::stop));
  }

  void clear() {
    byService.keySet().forEach(service -> stop(byService.remove(service)));
  }

  private <C> void add(
      ServiceContract<C> contract, Consumer<StubDelivery<C>> receiver, Runnable stop) {
    stop(byService.put(contract.name(), new Installed(StubDelivery.to(contract, receiver), stop)));
  }

  private static <C> ActorRef<StubDelivery<C>> spawn(Behavior<C> behavior) {
    String name = "stub-" + ACTOR_COUNTER.incrementAndGet();
    return StubSystem.INSTANCE.systemActorOf(StubBehavior.of(behavior), name, Props.empty());
  }

  private static void stop(@Nullable Installed stub) {
    if (stub != null) {
      stub.stop().run();
    }
  }

  private static void stop(ActorRef<?> actor) {
    Adapter.toClassic(actor).tell(PoisonPill.getInstance(), null);
  }
}
