package io.actormesh.runtime.host.dispatch;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * A wrapper around the shared pool that can hold back tasks, as the test kit does to pause a node.
 * It does not change where handlers run: those on other threads pass through the same gate.
 */
public interface GatedPool {

  /** Returns the wrapped pool. */
  ExecutorService delegate();

  /** Passes a task to an executor, on the current thread unless the gate is closed. */
  void execute(Runnable task, Executor target);
}
