package io.actormesh.runtime.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges this node's policies with a {@link PolicyArchive}, so that they outlive all nodes. The
 * later revision wins, which also repairs a database that has lost commits. This class is
 * thread-safe.
 */
final class PolicyMirror {

  private static final Logger LOG = LoggerFactory.getLogger(PolicyMirror.class);

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final PolicyArchive archive;
  private final Supplier<Map<String, StoredPolicy>> local;
  private final Consumer<StoredPolicy> restore;
  private final Timers timers;
  private final Executor blocking;
  private volatile Optional<String> problem = Optional.empty();
  private volatile boolean hasRead;
  private CompletableFuture<Optional<String>> last =
      CompletableFuture.completedFuture(Optional.empty());
  private boolean lastHasStarted = true;

  /**
   * Creates a mirror without accessing the archive.
   *
   * @param restore receives the policies of which the archive has a later revision
   */
  PolicyMirror(
      PolicyArchive archive,
      Supplier<Map<String, StoredPolicy>> local,
      Consumer<StoredPolicy> restore,
      Timers timers,
      Executor blocking) {
    this.archive = archive;
    this.local = local;
    this.restore = restore;
    this.timers = timers;
    this.blocking = blocking;
  }

  /** Synchronizes now, and then periodically until the timers stop. */
  void start() {
    var unused =
        synchronize()
            .thenAccept(
                failure ->
                    timers.schedule(failure.isPresent() ? RETRY_INTERVAL : INTERVAL, this::start));
  }

  /** Runs an exchange that starts after this call, and returns its problem. Callers share one. */
  synchronized CompletionStage<Optional<String>> synchronize() {
    if (lastHasStarted) {
      lastHasStarted = false;
      last = last.thenApplyAsync(before -> attempt(), blocking);
    }
    return last;
  }

  /**
   * Waits until the archive has been read, or has failed while the policies have another source.
   */
  CompletionStage<Void> whenRead(BooleanSupplier hasOtherSource) {
    CompletableFuture<Void> read = new CompletableFuture<>();
    awaitRead(hasOtherSource, read);
    return read;
  }

  private void awaitRead(BooleanSupplier hasOtherSource, CompletableFuture<Void> read) {
    var unused =
        synchronize()
            .thenRun(
                () -> {
                  if (hasRead || hasOtherSource.getAsBoolean()) {
                    read.complete(null);
                  } else {
                    timers.schedule(RETRY_INTERVAL, () -> awaitRead(hasOtherSource, read));
                  }
                });
  }

  /** Returns the reason why the last exchange has failed, if it has. */
  Optional<String> problem() {
    return problem;
  }

  private Optional<String> attempt() {
    synchronized (this) {
      lastHasStarted = true;
    }
    try {
      exchange();
      problem = Optional.empty();
    } catch (RuntimeException e) {
      String message =
          "The policies are not synchronized with the database. " + e.getMessage() + ".";
      if (problem.isEmpty()) {
        LOG.warn("{}", message);
      }
      problem = Optional.of(message);
    }
    return problem;
  }

  private void exchange() {
    Map<String, StoredPolicy> own = local.get();
    Map<String, Long> stored = archive.orders();
    for (StoredPolicy policy : own.values()) {
      if (policy.order() > stored.getOrDefault(policy.name(), Long.MIN_VALUE)) {
        archive.write(policy.name(), policy.order(), new String(PolicyJson.write(policy), UTF_8));
      }
    }
    stored.forEach(
        (name, order) -> {
          StoredPolicy known = own.get(name);
          if (known == null || known.order() < order) {
            archive.read(name).map(json -> parse(name, json)).ifPresent(restore);
          }
        });
    hasRead = true;
  }

  private static StoredPolicy parse(String name, String json) {
    try {
      return PolicyJson.read(json.getBytes(UTF_8));
    } catch (IOException e) {
      throw new IllegalStateException(
          "Failed to read the policy "
              + name
              + ": "
              + e.getMessage()
              + ". Repair or delete its row in the table actormesh_policy",
          e);
    }
  }
}
