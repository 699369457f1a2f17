package io.actormesh.testkit;

import static com.google.common.util.concurrent.MoreExecutors.directExecutor;

import com.github.benmanes.caffeine.cache.AsyncLoadingCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.util.concurrent.ExecutionSequencer;
import com.google.common.util.concurrent.SettableFuture;
import io.reactivex.rxjava3.core.Single;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import kotlin.Unit;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.CoroutineStart;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.GlobalScope;
import kotlinx.coroutines.sync.Mutex;
import kotlinx.coroutines.sync.MutexKt;
import org.dataloader.BatchLoader;
import org.dataloader.DataLoader;
import org.dataloader.DataLoaderFactory;
import reactor.core.publisher.Mono;

/** A value that one request loads, and for which a library lets other requests wait. */
@SuppressWarnings({"CheckReturnValue", "FutureReturnValueIgnored"}) // The tasks send the replies.
interface SharedValue {
  /** Runs a task in the library's callback for the value. */
  void whenLoaded(Runnable task);

  static SharedValue reactor(CompletableFuture<String> load) {
    Mono<String> cached = Mono.fromFuture(load).cache();
    return task -> cached.subscribe(value -> task.run());
  }

  static SharedValue rxJava(CompletableFuture<String> load) {
    Single<String> cached = Single.fromCompletionStage(load).cache();
    return task -> cached.subscribe(value -> task.run());
  }

  static SharedValue guavaFuture(CompletableFuture<String> load) {
    SettableFuture<String> value = SettableFuture.create();
    load.thenAccept(value::set);
    return task -> value.addListener(task, directExecutor());
  }

  static SharedValue guavaSequencer(CompletableFuture<String> load) {
    SettableFuture<String> value = SettableFuture.create();
    load.thenAccept(value::set);
    ExecutionSequencer sequencer = ExecutionSequencer.create();
    sequencer.submitAsync(() -> value, directExecutor());
    return task -> sequencer.submit(Executors.callable(task), directExecutor());
  }

  static SharedValue kotlinMutex(CompletableFuture<String> load) {
    Mutex mutex = MutexKt.Mutex(true);
    load.thenRun(() -> mutex.unlock(null));
    return task ->
        BuildersKt.launch(
                GlobalScope.INSTANCE,
                Dispatchers.getUnconfined(),
                CoroutineStart.DEFAULT,
                (scope, continuation) -> mutex.lock(null, continuation))
            .invokeOnCompletion(
                failure -> {
                  task.run();
                  mutex.unlock(null);
                  return Unit.INSTANCE;
                });
  }

  static SharedValue caffeine(CompletableFuture<String> load) {
    AsyncLoadingCache<String, String> cache =
        Caffeine.newBuilder().buildAsync((key, executor) -> load);
    return task -> cache.get("a").thenRun(task);
  }

  static SharedValue caffeineGetAll(CompletableFuture<String> load) {
    AsyncLoadingCache<String, String> cache =
        Caffeine.newBuilder().buildAsync((key, executor) -> load);
    return task -> cache.getAll(List.of("a", "b")).thenRun(task);
  }

  static SharedValue dataLoader(CompletableFuture<String> load) {
    BatchLoader<String, String> batch = keys -> load.thenApply(List::of);
    DataLoader<String, String> loader = DataLoaderFactory.newDataLoader(batch);
    return task -> {
      loader.load("a").thenRun(task);
      loader.dispatch();
    };
  }
}
