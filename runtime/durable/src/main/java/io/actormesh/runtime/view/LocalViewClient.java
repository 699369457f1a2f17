package io.actormesh.runtime.view;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The client that reads a view from this node's database.
 *
 * @param denial supplies the reason why the current caller may not query the view, or null
 * @param sources the queried version, followed by the versions that it replaces
 */
record LocalViewClient<R>(
    ViewReads reads,
    Supplier<@Nullable String> denial,
    List<ViewSource<?, R>> sources,
    List<AwaitedKey.Request> awaited,
    Selection selection)
    implements ViewClient<R> {

  @Override
  public ViewClient<R> awaiting(String key, Duration timeout) {
    AwaitedKey.Request added = new AwaitedKey.Request(requireNonNull(key, "key"), timeout);
    return new LocalViewClient<>(
        reads,
        denial,
        sources,
        Stream.concat(awaited.stream(), Stream.of(added)).toList(),
        selection);
  }

  @Override
  public ViewQuery<R> where(String field, @Nullable Object value) {
    return new LocalViewClient<>(reads, denial, sources, awaited, selection.where(field, value));
  }

  @Override
  public ViewQuery<R> orderBy(String field) {
    return new LocalViewClient<>(reads, denial, sources, awaited, selection.orderBy(field, false));
  }

  @Override
  public ViewQuery<R> orderByDescending(String field) {
    return new LocalViewClient<>(reads, denial, sources, awaited, selection.orderBy(field, true));
  }

  @Override
  public CompletionStage<ViewStatus> status() {
    ViewState state = newest().state();
    return reads.run(
        state.table(), Duration.ZERO, elapsed -> Optional.of(state.refresh().status()));
  }

  @Override
  public CompletionStage<Optional<R>> get(String key) {
    requireNonNull(key, "key");
    return read(source -> source.get(key));
  }

  @Override
  public CompletionStage<ViewPage<R>> page(int limit, String cursor) {
    requireNonNull(cursor, "cursor (expected: an empty string for the first page)");
    if (limit < 1 || limit > MAX_LIMIT) {
      return CompletableFuture.failedFuture(ViewFailures.invalidLimit(limit));
    }
    try {
      QueryPlan plan = QueryPlan.of(newest().mapping(), selection);
      return read(
          source -> source.page(isNewest(source) ? plan : fallbackPlan(source), limit, cursor));
    } catch (IllegalArgumentException invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
  }

  private QueryPlan fallbackPlan(ViewSource<?, R> previous) {
    try {
      return QueryPlan.of(previous.mapping(), selection);
    } catch (IllegalArgumentException e) {
      throw ViewFailures.unavailable(
          String.format(
              Locale.ROOT,
              "%s. Version %s lacks a field or an index that this query requires",
              newest().state().explain(),
              previous.state().table().version()));
    }
  }

  private <T> CompletionStage<T> read(Function<ViewSource<?, R>, T> query) {
    String denied = denial.get();
    if (denied != null) {
      return CompletableFuture.failedFuture(ViewFailures.forbidden(denied));
    }
    List<AwaitedKey> keys = awaited.stream().map(AwaitedKey::new).toList();
    Duration maxWait =
        awaited.stream()
            .map(AwaitedKey.Request::timeout)
            .max(Duration::compareTo)
            .orElse(Duration.ZERO);
    return reads.run(
        newest().state().table(),
        maxWait,
        elapsed -> {
          ViewSource<?, R> source = readySource();
          return keys.stream().allMatch(key -> key.isApplied(source.state(), elapsed))
              ? Optional.of(query.apply(source))
              : Optional.empty();
        });
  }

  /**
   * Returns the newest version that is ready. The cached status is read again before a query fails,
   * because another node may have completed the build since.
   */
  private ViewSource<?, R> readySource() {
    return sources.stream()
        .filter(source -> source.state().status() == ViewStatus.READY)
        .findFirst()
        .or(
            () ->
                sources.stream()
                    .filter(source -> source.state().refresh().status() == ViewStatus.READY)
                    .findFirst())
        .orElseThrow(() -> ViewFailures.unavailable(newest().state().explain()));
  }

  private ViewSource<?, R> newest() {
    return sources.get(0);
  }

  private boolean isNewest(ViewSource<?, R> source) {
    return source.state().equals(newest().state());
  }
}
