package io.actormesh.testkit;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;

/** The executors of one node in this JVM, which are paused and resumed together. Thread-safe. */
final class NodeThreads {

  private static final Map<String, NodeThreads> NODES = new ConcurrentHashMap<>();

  private final List<PausableExecutor> executors = new CopyOnWriteArrayList<>();
  private boolean paused;

  private NodeThreads() {}

  /**
   * Returns the executors of a node.
   *
   * @param node a node name that is unique in this JVM
   */
  static NodeThreads of(String node) {
    return NODES.computeIfAbsent(node, name -> new NodeThreads());
  }

  /** Unregisters the executors of a terminated node. */
  static void remove(String node) {
    NODES.remove(node);
  }

  synchronized PausableExecutor add(ExecutorService delegate) {
    PausableExecutor executor = new PausableExecutor(delegate, paused);
    executors.add(executor);
    return executor;
  }

  synchronized void pause() {
    paused = true;
    executors.forEach(PausableExecutor::pause);
  }

  synchronized boolean isPaused() {
    return paused;
  }

  synchronized void resume() {
    paused = false;
    executors.forEach(PausableExecutor::resume);
  }
}
