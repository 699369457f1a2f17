package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.refusal.RefusalMessages;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tracks when all instances of a service have started and stopped. */
public final class ServiceLifecycle {

  private final String service;
  private final int instances;
  private final BitSet startedInstances = new BitSet();
  private final AtomicBoolean terminated = new AtomicBoolean();
  private volatile Runnable cleanup = () -> {};
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  public ServiceLifecycle(String service, int instances) {
    this.service = service;
    this.instances = instances;
  }

  /** Records that an instance has started or restarted. */
  public void onInstanceReady(int instance) {
    if (markStarted(instance)) {
      started.complete(null);
    }
  }

  private synchronized boolean markStarted(int instance) {
    startedInstances.set(instance);
    return startedInstances.cardinality() == instances;
  }

  private synchronized boolean hasStarted(int instance) {
    return startedInstances.get(instance);
  }

  /**
   * Fails the startup of the service if the instance's actor terminated before it ever started
   * successfully, and returns whether the startup was failed. Such an instance would probably fail
   * on every restart, so the failure is reported to the code that is starting the service.
   */
  public boolean tryFailStartup(int instance, Throwable cause) {
    if (hasStarted(instance)) {
      return false;
    }
    String message = "Failed to host service " + service + ": instance " + instance;
    return started.completeExceptionally(
        new IllegalStateException(
            message + " did not start: " + RefusalMessages.describe(cause), cause));
  }

  /** Fails the startup of the service because its actors could not be spawned. */
  public void onSpawnFailed(RuntimeException cause) {
    String message = "Failed to host service " + service + ": " + cause.getMessage();
    started.completeExceptionally(new IllegalStateException(message, cause));
    markStopped();
  }

  /**
   * Sets the cleanup action, which runs after all actors have stopped and before {@link
   * #whenStopped} completes.
   */
  public void setCleanup(Runnable action) {
    cleanup = action;
  }

  /** Records that all actors have stopped permanently. Only the first call has an effect. */
  public void markStopped() {
    if (!terminated.compareAndSet(false, true)) {
      return;
    }
    cleanup.run();
    started.completeExceptionally(
        new IllegalStateException(
            "Service " + service + " was stopped before it finished starting"));
    stopped.complete(null);
  }

  public CompletionStage<Void> whenStarted() {
    return started;
  }

  public CompletionStage<Void> whenStopped() {
    return stopped;
  }
}
