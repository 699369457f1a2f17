package io.actormesh.runtime.view;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.failure.MeshFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The client that reads a view from this node's database.
 *
 * @param denial supplies the reason why the current caller may not query the view, or null
 * @param binding the request with which a wait for a key ends
 * @param sources the queried version, followed by the versions that it replaces
 */
record LocalViewClient<R>(
    ViewReads reads,
    Supplier<@Nullable String> denial,
    RequestBinding binding,
    List<ViewSource<?, R>> sources,
    List<AwaitedKey.Request> awaited,
    Selection selection)
    implements ViewClient<R> {
  private static final int MAX_OFFSET = 100_000;

  @Override
  public ViewClient<R> awaiting(String key, Duration timeout) {
    AwaitedKey.Request added = new AwaitedKey.Request(requireNonNull(key, "key"), timeout);
    return new LocalViewClient<>(
        reads,
        denial,
        binding,
        sources,
        Stream.concat(awaited.stream(), Stream.of(added)).toList(),
        selection);
  }

  @Override
  public ViewQuery<R> where(String field, @Nullable Object value) {
    return with(selection.where(field, value));
  }

  @Override
  public ViewQuery<R> whereIn(String field, Collection<?> values) {
    return with(selection.where(field, Selection.Operator.IN, values));
  }

  @Override
  public ViewQuery<R> whereContains(String field, Object element) {
    return with(
        selection.where(field, Selection.Operator.CONTAINS, Collections.singleton(element)));
  }

  @Override
  public ViewQuery<R> whereStartsWith(String field, String prefix) {
    return with(
        selection.where(field, Selection.Operator.STARTS_WITH, Collections.singleton(prefix)));
  }

  @Override
  public ViewQuery<R> whereAtLeast(String field, Object value) {
    return with(selection.where(field, Selection.Operator.AT_LEAST, Collections.singleton(value)));
  }

  @Override
  public ViewQuery<R> whereAbove(String field, Object value) {
    return with(selection.where(field, Selection.Operator.ABOVE, Collections.singleton(value)));
  }

  @Override
  public ViewQuery<R> whereAtMost(String field, Object value) {
    return with(selection.where(field, Selection.Operator.AT_MOST, Collections.singleton(value)));
  }

  @Override
  public ViewQuery<R> whereBelow(String field, Object value) {
    return with(selection.where(field, Selection.Operator.BELOW, Collections.singleton(value)));
  }

  @Override
  public ViewQuery<R> offset(int rows) {
    return with(selection.withOffset(rows));
  }

  private ViewQuery<R> with(Selection next) {
    return new LocalViewClient<>(reads, denial, binding, sources, awaited, next);
  }

  @Override
  public ViewQuery<R> orderBy(String field) {
    return with(selection.orderBy(field, false));
  }

  @Override
  public ViewQuery<R> orderByDescending(String field) {
    return with(selection.orderBy(field, true));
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
  public CompletionStage<Map<String, R>> getAll(Collection<String> keys) {
    List<String> unique = List.copyOf(new LinkedHashSet<>(keys));
    return unique.size() > MAX_LIMIT
        ? CompletableFuture.failedFuture(
            ViewFailures.invalid(
                "The number of keys is "
                    + unique.size()
                    + " (expected: at most "
                    + MAX_LIMIT
                    + "). Split the query"))
        : read(source -> source.getAll(unique));
  }

  @Override
  public CompletionStage<Long> count() {
    return query(1, mapping -> QueryPlan.count(mapping, selection), ViewSource::count);
  }

  @Override
  public <T> CompletionStage<List<T>> distinct(String field, Class<T> type, int limit) {
    return query(
        limit,
        mapping -> QueryPlan.distinct(mapping, selection, field, type),
        (source, plan) -> source.distinct(plan, limit).map(type::cast).toList());
  }

  @Override
  public CompletionStage<ViewPage<R>> page(int limit, String cursor) {
    requireNonNull(cursor, "cursor (expected: an empty string for the first page)");
    int offset = selection.offset();
    if (offset < 0 || offset > MAX_OFFSET) {
      return CompletableFuture.failedFuture(
          ViewFailures.invalid("offset: " + offset + " (expected: 0 to " + MAX_OFFSET + ")"));
    }
    return query(
        limit,
        mapping -> QueryPlan.of(mapping, selection),
        (source, plan) -> source.page(offset == 0 ? plan : plan.exact(), selection, limit, cursor));
  }

  private <T> CompletionStage<T> query(
      int limit,
      Function<RowMapping<?>, QueryPlan> planner,
      BiFunction<ViewSource<?, R>, QueryPlan, T> query) {
    if (limit < 1 || limit > MAX_LIMIT) {
      return CompletableFuture.failedFuture(ViewFailures.invalidLimit(limit));
    }
    try {
      QueryPlan plan = planner.apply(newest().mapping());
      return read(
          source -> query.apply(source, isNewest(source) ? plan : fallbackPlan(source, planner)));
    } catch (IllegalArgumentException | MeshFailure invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
  }

  private QueryPlan fallbackPlan(
      ViewSource<?, R> previous, Function<RowMapping<?>, QueryPlan> planner) {
    try {
      return planner.apply(previous.mapping());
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
          MeshFailure end =
              keys.isEmpty()
                  ? null
                  : binding.endOfWait(newest().state().table().service(), "awaiting");
          if (end != null) {
            throw end;
          }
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
