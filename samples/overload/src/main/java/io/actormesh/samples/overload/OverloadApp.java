package io.actormesh.samples.overload;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Demonstrates load shedding with a box office that can sell 100 tickets per second and receives
 * 500 requests per second.
 */
public final class OverloadApp {

  static final ServiceContract<Command> BOX_OFFICE =
      ServiceContract.of("box-office", Command.class);
  static final ServiceContract<Command> KIOSK = ServiceContract.of("kiosk", Command.class);

  private static final int SECONDS = 2;

  sealed interface Command {}

  record Buy(ActorRef<Ticket> replyTo) implements Command {}

  record Ticket(String show) {}

  private OverloadApp() {}

  private static Behavior<Command> seller() {
    Executor afterPayment = CompletableFuture.delayedExecutor(40, MILLISECONDS, Runnable::run);
    return Behaviors.receive(Command.class)
        .onMessage(
            Buy.class,
            buy -> {
              afterPayment.execute(() -> buy.replyTo().tell(new Ticket("Hamlet")));
              return Behaviors.same();
            })
        .build();
  }

  private static MeshNode node(String name, String services, String seeds) {
    return MeshNode.builder()
        .host(BOX_OFFICE, OverloadApp::seller)
        .host(KIOSK, OverloadApp::seller)
        .environment(Map.of("MESH_NODE", name, "MESH_SERVICES", services, "MESH_SEEDS", seeds))
        .start();
  }

  /**
   * Sends requests at a constant rate without waiting for earlier replies, and prints how many
   * succeeded and how many failed with each error code.
   */
  private static void sendLoad(String label, ServiceClient<Command> client, int perSecond) {
    Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
    List<CompletableFuture<Integer>> calls = new ArrayList<>();
    long startNanos = System.nanoTime();
    for (int i = 0; i < SECONDS * perSecond; i++) {
      LockSupport.parkNanos(startNanos + i * 1_000_000_000L / perSecond - System.nanoTime());
      calls.add(
          client
              .ask(Buy::new)
              .handle((ticket, failure) -> outcomes.merge(outcome(failure), 1, Integer::sum)));
    }
    calls.forEach(CompletableFuture::join);
    System.out.println(label + ": " + outcomes);
  }

  private static String outcome(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
    return cause == null
        ? "sold"
        : cause instanceof MeshFailure meshFailure ? meshFailure.code().code() : "" + cause;
  }

  public static void main(String[] args) {
    MeshNode town = node("town", "none", "");
    MeshNode theater = node("theatre", "all", "127.0.0.1:" + town.clusterPort());
    ServiceClient<Command> boxOffice = town.client(BOX_OFFICE).asService();

    sendLoad("50 calls/s", boxOffice, 50);
    sendLoad("500 calls/s", boxOffice, 500);
    var others = CompletableFuture.runAsync(() -> sendLoad("500 calls/s", boxOffice, 500));
    sendLoad("20 calls/s with high priority", boxOffice.withPriority(Priority.HIGH), 20);
    others.join();
    sendLoad("500 calls/s with a rate limit of 50", town.client(KIOSK).asService(), 500);

    theater.kill().toCompletableFuture().join();
    town.kill().toCompletableFuture().join();
  }
}
