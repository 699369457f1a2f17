package io.actormesh.it.checker;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.it.checker.Account.Deposited;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A file to which the handlers of all nodes append their deliveries. Each line is one atomic
 * append, so the file has a total order and survives the crash of a node or of the database. Marker
 * files in the same directory make handlers fail or stall.
 */
final class DeliveryLog {

  /** The maximum delay of a handler, which reorders events that are delivered concurrently. */
  private static final int MAX_DELAY_MILLIS = 20;

  /**
   * A delivery whose effect has been applied.
   *
   * @param stalled whether the handler never completed, so that the event must be delivered again
   */
  record Delivery(String handler, String node, String account, String write, boolean stalled) {}

  private final Path directory;

  DeliveryLog(Path directory) {
    this.directory = directory;
  }

  Path directory() {
    return directory;
  }

  /** Applies the effect of a handler on a node, and then records the delivery. */
  CompletionStage<?> handle(
      String handler, String node, Deposited event, Supplier<CompletionStage<?>> effect) {
    if (Files.exists(poisonMarker(handler, event.write()))) {
      throw new IllegalStateException("Poison event " + event.write());
    }
    int delay = Math.floorMod((handler + event.write()).hashCode() * 7919, MAX_DELAY_MILLIS);
    return effect
        .get()
        .thenComposeAsync(
            applied -> {
              boolean stalled = Files.exists(stallMarker(node));
              String line =
                  String.join(" ", handler, node, event.account(), event.write(), "" + stalled);
              append(directory.resolve("deliveries"), line + "\n");
              return stalled ? new CompletableFuture<>() : CompletableFuture.completedFuture(true);
            },
            CompletableFuture.delayedExecutor(delay, MILLISECONDS, Runnable::run));
  }

  /** Returns all deliveries, in order. */
  List<Delivery> deliveries() throws IOException {
    Path file = directory.resolve("deliveries");
    String text = Files.exists(file) ? Files.readString(file) : "";
    // A concurrent append can leave an incomplete last line.
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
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
    append(poisonMarker(handler, write), "");
  }

  void removePoison(String handler, String write) throws IOException {
    Files.delete(poisonMarker(handler, write));
  }

  /** Makes the handlers of a node apply their effects but never complete. */
  void stall(String node) {
    append(stallMarker(node), "");
  }

  private Path poisonMarker(String handler, String write) {
    return directory.resolve("poison-" + handler + "-" + write);
  }

  private Path stallMarker(String node) {
    return directory.resolve("stall-" + node);
  }

  private static void append(Path file, String text) {
    try {
      Files.writeString(file, text, CREATE, APPEND);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
