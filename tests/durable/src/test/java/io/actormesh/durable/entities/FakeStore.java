package io.actormesh.durable.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * An in-memory store for the strings (labels) that one actor persists. A test can block writes and
 * make reads or writes fail.
 */
final class FakeStore {

  /** The label for which every write fails. */
  static final String POISON = "poison";

  static final String SETTINGS =
      """
      pekko.persistence.journal.plugin = fake-journal
      pekko.persistence.state.plugin = fake-states
      pekko.persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store
      fake-journal.class = "io.actormesh.durable.entities.FakeStore$Events"
      fake-journal.write-response-global-order = off
      fake-journal.circuit-breaker { max-failures = 1000000, call-timeout = 60 s }
      fake-states.class = "io.actormesh.durable.entities.FakeStore$States"
      """;

  private static final Map<String, FakeStore> BY_ID = new ConcurrentHashMap<>();

  private final List<String> labels = new CopyOnWriteArrayList<>();
  private final AtomicInteger pendingWrites = new AtomicInteger();
  private volatile CompletableFuture<Done> gate =
      CompletableFuture.completedFuture(Done.getInstance());
  private volatile Executor delay = Runnable::run;
  private volatile boolean readable = true;

  private FakeStore() {}

  static FakeStore of(String persistenceId) {
    return BY_ID.computeIfAbsent(persistenceId, any -> new FakeStore());
  }

  List<String> labels() {
    return List.copyOf(labels);
  }

  int pendingWrites() {
    return pendingWrites.get();
  }

  void block() {
    gate = new CompletableFuture<>();
  }

  void unblock() {
    gate.complete(Done.getInstance());
  }

  void delayWrites(Duration time) {
    delay = CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS);
  }

  void readable(boolean value) {
    readable = value;
  }

  CompletableFuture<Done> write(String label) {
    pendingWrites.incrementAndGet();
    return gate.thenApplyAsync(
        done -> {
          pendingWrites.decrementAndGet();
          if (label.equals(POISON)) {
            throw new IllegalStateException("disk full");
          }
          labels.add(label);
          return done;
        },
        delay);
  }

  private CompletionStage<List<String>> read() {
    return readable
        ? CompletableFuture.completedFuture(labels())
        : CompletableFuture.failedFuture(new IllegalStateException("disk unavailable"));
  }

  /** The journal plugin, which stores each event as a label in the fake store. */
  public static final class Events extends AsyncWriteJournal {

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(
        Iterable<AtomicWrite> writes) {
      PersistentRepr event = writes.iterator().next().payload().head();
      return FutureConverters.asScala(
          of(event.persistenceId())
              .write((String) event.payload())
              .thenApply(done -> List.of(Optional.empty())));
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
      return FutureConverters.asScala(of(id).read().thenApply(all -> (long) all.size()));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
        String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
      List<String> all = of(id).labels();
      for (long number = from; number <= to; number++) {
        replay.accept(
            PersistentRepr.apply(all.get((int) number - 1), number, id, "", false, null, "writer"));
      }
      return FutureConverters.asScala(CompletableFuture.allOf());
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
      throw new UnsupportedOperationException();
    }
  }

  /** The durable state plugin, which uses the latest label in the fake store as the state. */
  public static final class States implements DurableStateStoreProvider {

    @Override
    public org.apache.pekko.persistence.state.scaladsl.DurableStateStore<Object>
        scaladslDurableStateStore() {
      return new org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore<>() {
        @Override
        public Future<org.apache.pekko.persistence.state.scaladsl.GetObjectResult<Object>>
            getObject(String id) {
          return FutureConverters.asScala(
              of(id)
                  .read()
                  .thenApply(
                      all ->
                          new org.apache.pekko.persistence.state.scaladsl.GetObjectResult<>(
                              scala.Option.<Object>apply(
                                  all.isEmpty() ? null : all.get(all.size() - 1)),
                              all.size())));
        }

        @Override
        public Future<Done> upsertObject(String id, long revision, Object value, String tag) {
          return FutureConverters.asScala(of(id).write((String) value));
        }

        @Override
        @SuppressWarnings("deprecation") // The interface still requires this deprecated method.
        public Future<Done> deleteObject(String id) {
          throw new UnsupportedOperationException();
        }

        @Override
        public Future<Done> deleteObject(String id, long revision) {
          throw new UnsupportedOperationException();
        }
      };
    }

    /**
     * Returns the Java DSL store. Pekko's behaviors use only the Scala DSL store, but Pekko's
     * plugin registry requests both.
     */
    @Override
    public DurableStateStore<Object> javadslDurableStateStore() {
      return id -> CompletableFuture.failedFuture(new UnsupportedOperationException());
    }
  }
}
