package io.actormesh.runtime.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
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

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final PolicyArchive archive;
  private final Supplier<Map<String, StoredPolicy>> local;
  private final Consumer<StoredPolicy> restore;
  private final Timers timers;
  private final Executor blocking;
  private volatile Optional<String> problem = Optional.empty();
  private volatile boolean hasRead;
  private volatile boolean started;

  /** The sort keys that the archive had after the last exchange. */
  private volatile Map<String, Long> archived = Map.of();

  /** The number of exchanges, by which a timer finds that a later exchange has replaced it. */
  private final AtomicLong exchanges = new AtomicLong();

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

  /**
   * Stores the policies immediately if one is newer than its copy, whichever node has changed it.
   */
  void onLocalChange() {
    Map<String, Long> stored = archived;
    if (started && local.get().values().stream().anyMatch(policy -> isNewer(policy, stored))) {
      var unused = synchronize();
    }
  }

  private static boolean isNewer(StoredPolicy policy, Map<String, Long> stored) {
    return policy.order() > stored.getOrDefault(policy.name(), Long.MIN_VALUE);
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
   * Starts the periodic exchanges, and waits until the archive has been read, or has failed while
   * the policies have another source. A node that has yet to find its mesh must not call this,
   * because its database may be the wrong one.
   */
  CompletionStage<Void> whenRead(BooleanSupplier hasOtherSource) {
    started = true;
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
    archive.onExchangeEnded();
    scheduleNext();
    return problem;
  }

  private void scheduleNext() {
    long current = exchanges.incrementAndGet();
    timers.schedule(
        problem.isPresent() ? RETRY_INTERVAL : archive.interval(),
        () -> {
          if (exchanges.get() == current) {
            var unused = synchronize();
          }
        });
  }

  /** Reads before it writes, so that a database that rejects writes still supplies its policies. */
  private void exchange() {
    Map<String, StoredPolicy> own = local.get();
    Map<String, Long> stored = new HashMap<>(archive.orders());
    stored.forEach(
        (name, order) -> {
          StoredPolicy known = own.get(name);
          if (known == null || known.order() < order) {
            archive.read(name).map(json -> parse("the policy " + name, json)).ifPresent(restore);
          }
        });
    if (!hasRead) {
      archive.inherited().forEach(json -> restore.accept(parse("a former policy", json)));
      hasRead = true;
    }
    for (StoredPolicy policy : own.values()) {
      if (isNewer(policy, stored)) {
        archive.write(policy.name(), policy.order(), new String(PolicyJson.write(policy), UTF_8));
        stored.put(policy.name(), policy.order());
      }
    }
    archived = stored;
  }

  private static StoredPolicy parse(String subject, String json) {
    try {
      return PolicyJson.read(json.getBytes(UTF_8));
    } catch (IOException e) {
      throw new IllegalStateException(
          "Failed to read "
              + subject
              + ": "
              + e.getMessage()
              + ". Repair or delete its row in the table actormesh_policy, or its row with the service"
              + " $policy in actormesh_reminder",
          e);
    }
  }
}
