package io.actormesh.runtime.view;

import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.policy.OperationNames;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jetbrains.annotations.ApiStatus;

/**
 * The views that a node declares. The node queries all of them, and maintains those whose source it
 * hosts. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class LocalViews {

  /** The time for which a starting node waits for the build of a view that has no ready version. */
  private static final Duration MAX_STARTUP_WAIT = Duration.ofSeconds(5);

  /**
   * The components of the node that views use.
   *
   * @param database returns the database, or throws {@code StoreUnavailableException} before it is
   *     open
   * @param callbacks the executor that completes the application's stages
   * @param queryThreads the maximum number of connections that queries use at a time
   * @hidden
   */
  @ApiStatus.Internal
  public record Environment(
      Supplier<StateDatabase> database,
      Consumers consumers,
      Timers timers,
      InstantSource clock,
      Executor blocking,
      Executor callbacks,
      int queryThreads) {}

  private record Version(View<?> view, ViewState state, ViewMonitor monitor) {}

  private final Map<String, Version> versions = new LinkedHashMap<>();
  private final List<ExecutorService> pools = new ArrayList<>();
  private final Environment environment;
  private final ViewReads reads;

  /**
   * Creates the views without starting a thread or accessing the database.
   *
   * @param views all declared versions, each of them once
   * @param hosted tests whether this node hosts a service
   */
  public LocalViews(List<View<?>> views, Predicate<String> hosted, Environment environment) {
    this.environment = environment;
    this.reads = new ViewReads(environment, newPool("view-query", environment.queryThreads()));
    for (View<?> view : views) {
      ViewState state = new ViewState(view.table(), environment.database());
      ViewWriter writer =
          hosted.test(view.table().service())
              ? new ViewWriter(new RowUpdates<>(view, state), newPool("view-" + view.name(), 1))
              : null;
      Version version =
          new Version(
              view,
              state,
              new ViewMonitor(
                  view,
                  state,
                  writer,
                  () -> view.versions().stream().anyMatch(this::isReady),
                  environment));
      versions.put(view.table().consumer(), version);
    }
  }

  /** Creates a pool whose threads exist only while it is in use. Its callers bound the queue. */
  private Executor newPool(String name, int threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Threads.daemonFactory("actormesh-" + name));
    pool.allowCoreThreadTimeOut(true);
    pools.add(pool);
    return pool;
  }

  /**
   * Creates or verifies the tables and starts the consumers. The stage fails if a declaration
   * conflicts with the database. If the database is unreachable, the work is retried in the
   * background.
   */
  public CompletionStage<Done> start() {
    CompletionStage<Done> started = CompletableFuture.completedFuture(Done.getInstance());
    for (Version version : versions.values()) {
      started = started.thenCompose(previous -> version.monitor().start());
    }
    return started;
  }

  /**
   * Returns a stage that completes when every view can answer queries, or after 5 seconds. A view
   * with few events is therefore ready when its node is.
   */
  public CompletionStage<Done> awaitShortBuilds() {
    CompletableFuture<?>[] builds =
        versions.values().stream()
            .filter(version -> version.view().versions().stream().noneMatch(this::isReady))
            .map(version -> version.monitor().whenSettled().toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    if (builds.length == 0) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    CompletableFuture<Done> built =
        CompletableFuture.allOf(builds).thenApply(all -> Done.getInstance());
    return environment
        .timers()
        .completeOnTimeout(built, Done.getInstance(), MAX_STARTUP_WAIT)
        .thenApplyAsync(done -> done, environment.blocking());
  }

  private boolean isReady(View<?> view) {
    return stateOf(view).status() == ViewStatus.READY;
  }

  /**
   * Returns a client of a view, whose queries are subject to the access rules of the view's source.
   *
   * @throws IllegalArgumentException if this node does not declare the view
   */
  public <R> ViewClient<R> client(
      View<R> view, StoredDataAccess access, Supplier<CallOrigin> origin, RequestBinding binding) {
    String service = view.table().service();
    return new LocalViewClient<>(
        reads,
        () -> access.denial(service, OperationNames.READ_VIEWS, origin.get()),
        binding,
        ViewSource.allOf(view, this::stateOf),
        List.of(),
        Selection.ALL);
  }

  private ViewState stateOf(View<?> view) {
    Version version = versions.get(view.table().consumer());
    if (version == null) {
      throw new IllegalArgumentException(
          "This node does not declare the " + view + ". Pass it to MeshNodeBuilder.view");
    }
    if (!version.view().equals(view)
        && !version.view().table().definition().equals(view.table().definition())) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "This node declares the %s with another definition: %s (expected: %s)",
              view,
              version.view().table().definition(),
              view.table().definition()));
    }
    return version.state();
  }

  /** Returns the problems that need the attention of an operator. */
  public List<String> warnings() {
    return versions.values().stream()
        .flatMap(version -> version.monitor().warning().stream())
        .toList();
  }

  /** Stops polling. Work that is in flight completes, and later queries fail. */
  public void close() {
    versions.values().forEach(version -> version.monitor().stop());
    pools.forEach(ExecutorService::shutdown);
  }
}
