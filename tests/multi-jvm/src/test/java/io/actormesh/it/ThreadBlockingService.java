package io.actormesh.it;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.assembly.StartedNode;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A test service that can block every thread of its node on which application code can run. */
public final class ThreadBlockingService {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("occupier", Command.class);

  /** The number of blocking tasks per pool, which exceeds the size of every pool. */
  private static final int TASKS_PER_POOL = 300;

  private static final List<DispatcherSelector> DISPATCHERS =
      List.of(
          DispatcherSelector.defaultDispatcher(),
          DispatcherSelector.blocking(),
          DispatcherSelector.fromConfig("actormesh.dispatchers.service"));

  sealed interface Command {}

  /**
   * Blocks all threads for the given time. Event loops are included only if {@code loops} is set.
   */
  record Occupy(long millis, boolean loops) implements Command {}

  record Look(ActorRef<Seen> replyTo) implements Command {}

  record Seen(String by) {}

  private ThreadBlockingService() {}

  public static void main(String[] args) {
    MeshNode[] self = new MeshNode[1];
    self[0] = MeshNode.builder().host(CONTRACT, () -> create(self)).expose(CONTRACT).start();
  }

  private static Behavior<Command> create(MeshNode[] node) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Occupy.class,
            occupy -> {
              new Thread(() -> occupy(node[0], occupy)).start();
              return Behaviors.same();
            })
        .onMessage(
            Look.class,
            look -> {
              look.replyTo().tell(new Seen(node[0].name()));
              return Behaviors.same();
            })
        .build();
  }

  /**
   * Returns the event loops, which only the callbacks of an inline client could otherwise block.
   */
  private static LinkLoops loopsOf(MeshNode node) {
    return StartedNode.of(node).parts().loops();
  }

  private static void occupy(MeshNode node, Occupy occupy) {
    // Each run has a separate latch, so that leftover tasks of one run do not block until the next
    // run ends.
    CountDownLatch release = new CountDownLatch(1);

    try {
      blockCallbacks(node.asService().client(CONTRACT), release);
      if (occupy.loops()) {
        loopsOf(node).all().forEach(loop -> loop.execute(() -> block(release)));
      }
      for (DispatcherSelector dispatcher : DISPATCHERS) {
        Executor executor = node.system().dispatchers().lookup(dispatcher);
        IntStream.range(0, TASKS_PER_POOL).forEach(i -> executor.execute(() -> block(release)));
      }
      System.out.println("OCCUPIED");
      TimeUnit.MILLISECONDS.sleep(occupy.millis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    System.out.println("FREE");
    release.countDown();
  }

  /**
   * Blocks the callback threads with both synchronous and asynchronous callbacks on call results.
   */
  private static void blockCallbacks(ServiceClient<Command> client, CountDownLatch release)
      throws InterruptedException {
    CountDownLatch blocked = new CountDownLatch(TASKS_PER_POOL / 2);
    Thread self = Thread.currentThread();
    // Async callbacks of a completed future are submitted immediately, whereas the callbacks of a
    // pending future might not be submitted until the threads are released.
    var completedCall = client.<Seen>ask(Look::new);
    var unusedSeen = completedCall.join();
    for (int i = 0; i < TASKS_PER_POOL; i++) {
      var unusedAsync = completedCall.thenAcceptAsync(any -> block(release));
      var unusedSync =
          client
              .<Seen>ask(Look::new)
              .thenAccept(
                  any -> {
                    // If the call has already completed, the callback runs on the current thread,
                    // which must not block.
                    if (Thread.currentThread() != self) {
                      blocked.countDown();
                      block(release);
                    }
                  });
    }
    if (!blocked.await(10, TimeUnit.SECONDS)) {
      System.out.println("Failed to block the callback threads: " + blocked);
    }
  }

  private static void block(CountDownLatch release) {
    try {
      release.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
