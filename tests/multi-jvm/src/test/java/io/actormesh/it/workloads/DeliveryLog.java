package io.actormesh.it.workloads;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.it.checker.SharedFiles;
import io.actormesh.it.workloads.Account.Deposited;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The deliveries of the handlers of all nodes, and the markers that make them fail or stall. */
public final class DeliveryLog {

  private static final String FILE = "deliveries";

  /** The maximum delay of a handler, which reorders events that are delivered concurrently. */
  private static final int MAX_DELAY_MILLIS = 20;

  /**
   * A delivery whose effect has been applied.
   *
   * @param stalled whether the handler never completed, so that the event must be delivered again
   */
  record Delivery(String handler, String node, String account, String write, boolean stalled) {}

  private final SharedFiles files;

  DeliveryLog(SharedFiles files) {
    this.files = files;
  }

  /** Applies the effect of a handler on a node, and then records the delivery. */
  CompletionStage<?> handle(
      String handler, String node, Deposited event, Supplier<CompletionStage<?>> effect) {
    if (files.exists(poisonMarker(handler, event.write()))) {
      throw new IllegalStateException("Poison event " + event.write());
    }
    int delay = Math.floorMod((handler + event.write()).hashCode() * 7919, MAX_DELAY_MILLIS);
    return effect
        .get()
        .thenComposeAsync(
            applied -> {
              boolean stalled = files.exists(stallMarker(node));
              String line =
                  String.join(" ", handler, node, event.account(), event.write(), "" + stalled);
              files.append(FILE, line);
              return stalled ? new CompletableFuture<>() : CompletableFuture.completedFuture(true);
            },
            CompletableFuture.delayedExecutor(delay, MILLISECONDS, Runnable::run));
  }

  /** Returns all deliveries, in order. */
  List<Delivery> deliveries() throws IOException {
    return files.lines(FILE).stream()
        .map(line -> line.split(" ", -1))
        .map(f -> new Delivery(f[0], f[1], f[2], f[3], Boolean.parseBoolean(f[4])))
        .toList();
  }

  /** Returns the write IDs of an account that a handler has received, without redeliveries. */
  List<String> received(String handler, String account) throws IOException {
    return deliveries().stream()
        .filter(each -> each.handler().equals(handler) && each.account().equals(account))
        .map(Delivery::write)
        .distinct()
        .toList();
  }

  /** Makes a handler fail for the event of a write. */
  void poison(String handler, String write) {
    files.create(poisonMarker(handler, write));
  }

  void removePoison(String handler, String write) {
    files.delete(poisonMarker(handler, write));
  }

  /** Makes the handlers of a node apply their effects but never complete. */
  void stall(String node) {
    files.create(stallMarker(node));
  }

  private static String poisonMarker(String handler, String write) {
    return "poison-" + handler + "-" + write;
  }

  private static String stallMarker(String node) {
    return "stall-" + node;
  }
}
