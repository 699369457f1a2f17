package io.actormesh.testkit;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Runs the same behavior in plain Pekko or as a service, and sends it the same messages. */
final class OrdinaryActors {

  sealed interface Command {}

  record Work(ActorRef<Integer> replyTo) implements Command {}

  record Note(String text) implements Command {}

  /** A running behavior. */
  record Target(Supplier<CompletionStage<Integer>> asker, Consumer<Note> teller) {

    int ask() {
      return asker.get().toCompletableFuture().join();
    }

    void tell(String text) {
      teller.accept(new Note(text));
    }

    /** Asks at a fixed rate, without waiting for the replies. */
    List<CompletableFuture<Integer>> send(int calls, long intervalMillis) {
      List<CompletableFuture<Integer>> replies = new ArrayList<>();
      long start = System.nanoTime();
      for (int i = 0; i < calls; i++) {
        LockSupport.parkNanos(start + i * intervalMillis * 1_000_000 - System.nanoTime());
        replies.add(asker.get().toCompletableFuture());
      }
      return replies;
    }

    /** Asks three times as fast as an actor that {@linkplain #block blocks} can reply. */
    List<Integer> load() {
      return joinAll(send(100, 10));
    }
  }

  private static final AtomicInteger NAMES = new AtomicInteger();

  private OrdinaryActors() {}

  static Target inPekko(ActorTestKit kit, Supplier<Behavior<Command>> factory) {
    ActorRef<Command> actor = kit.spawn(factory.get(), DispatcherSelector.blocking());
    return new Target(
        () ->
            AskPattern.<Command, Integer>ask(
                actor, Work::new, Duration.ofSeconds(15), kit.scheduler()),
        actor::tell);
  }

  /** Hosts a new service on all nodes, and calls it from the first. */
  static Target inMesh(MeshCluster mesh, Supplier<Behavior<Command>> factory) {
    var contract = ServiceContract.of("actor-" + NAMES.incrementAndGet(), Command.class);
    for (MeshNode node : mesh.nodes()) {
      node.host(contract, factory).toCompletableFuture().join();
    }
    var client = mesh.node(0).client(contract).asService();
    return new Target(() -> client.ask(Work::new), note -> client.tell(note).join());
  }

  static List<Integer> joinAll(List<CompletableFuture<Integer>> replies) {
    return replies.stream().map(CompletableFuture::join).toList();
  }

  /** Simulates a query. */
  static void block(long millis) {
    long end = System.nanoTime() + millis * 1_000_000;
    for (long left = millis * 1_000_000; left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
