package io.actormesh.benchmarks.breadth;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.benchmarks.breadth.Suite.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Runs asynchronous calls in batches, and checks their results. */
final class Batches {

  /** The number of calls that start together. */
  static final int WIDTH = 24;

  private Batches() {}

  /** Returns a batch that starts {@link #WIDTH} calls, each of which must return the value. */
  static Work of(Object expected, IntFunction<? extends CompletionStage<?>> call) {
    return () -> {
      for (Object result : results(call)) {
        check(expected.equals(result), result);
      }
    };
  }

  /** Starts {@link #WIDTH} calls, and returns their results in order. */
  static List<Object> results(IntFunction<? extends CompletionStage<?>> call) throws Exception {
    List<CompletionStage<?>> calls = new ArrayList<>();
    for (int i = 0; i < WIDTH; i++) {
      calls.add(call.apply(i));
    }
    List<Object> results = new ArrayList<>();
    for (CompletionStage<?> each : calls) {
      results.add(await(each));
    }
    return results;
  }

  static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, SECONDS);
  }

  static void check(boolean correct, Object result) {
    if (!correct) {
      throw new IllegalStateException(String.format("Wrong result: %.500s", result));
    }
  }
}
