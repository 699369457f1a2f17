package io.actormesh.runtime.health;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * A group of threads that is monitored for starvation.
 *
 * @param name the name of the group in metrics, such as {@code service}
 * @param effect returns the consequence of starvation and, if known, its current cause. The text is
 *     appended to the warning
 * @param executors the executors of the group. Each is probed separately, because a single event
 *     loop can be blocked while the others are running
 * @hidden
 */
@ApiStatus.Internal
public record WatchedThreads(
    String name, Supplier<String> effect, List<? extends Executor> executors) {

  public WatchedThreads {
    executors = List.copyOf(executors);
  }

  /** Creates a group with a constant description of the consequence of starvation. */
  public WatchedThreads(String name, String effect, List<? extends Executor> executors) {
    this(name, () -> effect, executors);
  }
}
