package io.actormesh.it;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node that calls a service at a higher rate than the quota in {@code quota.conf} allows. */
public final class QuotaCaller {

  static final String SERVICE = "paid";
  static final String EVEN = "even";
  static final String MOVING = "moving";

  /** The total number of calls per second that all nodes attempt. */
  private static final int PER_SECOND = 2500;

  /** How long each node generates the entire load when the nodes take turns. */
  private static final int TURN_MILLIS = 2000;

  private static final ServiceContract<Pay> CONTRACT = ServiceContract.of(SERVICE, Pay.class);

  sealed interface Pay {}

  record Cent(ActorRef<Paid> replyTo) implements Pay {}

  record Paid(boolean well) {}

  private final int number;
  private final int nodes;
  private final Path even;
  private final Path moving;

  private QuotaCaller(int number, int nodes, Path controlDirectory) {
    this.number = number;
    this.nodes = nodes;
    this.even = controlDirectory.resolve(EVEN);
    this.moving = controlDirectory.resolve(MOVING);
  }

  /**
   * Starts the node and generates load.
   *
   * @param args the node's index, the number of nodes, and a control directory. If the directory
   *     contains the file {@link #EVEN}, all nodes call concurrently; if it contains {@link
   *     #MOVING}, they take turns.
   */
  public static void main(String[] args) {
    MeshNode node =
        MeshNode.builder()
            .host(
                CONTRACT,
                () ->
                    Behaviors.receive(Pay.class)
                        .onMessage(
                            Cent.class,
                            cent -> {
                              cent.replyTo().tell(new Paid(true));
                              return Behaviors.same();
                            })
                        .build())
            .start();
    new QuotaCaller(Integer.parseInt(args[0]), Integer.parseInt(args[1]), Path.of(args[2]))
        .call(node.asService().client(CONTRACT));
  }

  private void call(ServiceClient<Pay> client) {
    double due = 0;
    long before = System.nanoTime();
    while (true) {
      LockSupport.parkNanos(1_000_000);
      long now = System.nanoTime();
      // Cap the elapsed time so that a pause does not cause a burst of calls.
      due += perSecond() * Math.min(0.05, (now - before) / 1e9);
      before = now;
      for (; due >= 1; due--) {
        var unused = client.<Paid>ask(Cent::new);
      }
    }
  }

  private double perSecond() {
    if (Files.exists(moving)) {
      return System.currentTimeMillis() / TURN_MILLIS % nodes == number ? PER_SECOND : 0;
    }
    return Files.exists(even) ? (double) PER_SECOND / nodes : 0;
  }
}
