package io.actormesh.runtime.codec.compact;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.SuppressForbidden;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Repeats a recursive task that has overflowed the stack of its thread. The code of the C1 compiler
 * needs about 2 KiB for each level of a message, so reading a message at the nesting limit can
 * exceed the default stack of 1 MiB. Writing it needs less than 700 KiB, and so do the other
 * codecs.
 */
final class LargeStack {

  private static final long BYTES = 16L * 1024 * 1024;

  private LargeStack() {}

  /** Runs a task on a new thread with a large stack, waits for it, and rethrows its exception. */
  @SuppressForbidden("the thread needs a stack size; the task only computes, so waiting is safe")
  static <T> T call(Supplier<T> task) {
    CompletableFuture<T> result =
        CompletableFuture.supplyAsync(
            task, body -> new Thread(null, body, "actormesh-deep-value", BYTES).start());
    try {
      return result.join();
    } catch (CompletionException e) {
      throw UnrolledFields.unchecked(requireNonNull(e.getCause()));
    }
  }
}
