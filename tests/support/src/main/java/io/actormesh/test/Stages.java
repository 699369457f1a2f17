package io.actormesh.test;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.runtime.failure.MeshFailure;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Test utilities that wait for the result of a {@code CompletionStage}. */
public final class Stages {

  private Stages() {}

  public static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().copy().orTimeout(40, SECONDS).join();
  }

  /** Returns the exception with which a stage fails, and fails the test if it succeeds. */
  public static Throwable cause(CompletionStage<?> stage) {
    Object result;
    try {
      result = get(stage);
    } catch (CompletionException failed) {
      return requireNonNull(failed.getCause());
    }
    throw new AssertionError("Expected a failure, but got " + result);
  }

  public static MeshFailure failure(CompletionStage<?> call) {
    return (MeshFailure) cause(call);
  }

  public static boolean succeeds(CompletionStage<?> stage) {
    return get(stage.handle((result, failure) -> failure == null));
  }
}
