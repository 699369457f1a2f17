package io.actormesh.runtime.node.process;

import io.actormesh.runtime.time.Threads;
import java.util.concurrent.CountDownLatch;

/**
 * A non-daemon thread that keeps the JVM alive while the node runs. All other threads of the node
 * are daemons, so once the node has terminated or failed to start, the JVM can exit even if the
 * actor system is stuck.
 */
public final class ProcessHold {

  private final CountDownLatch released = new CountDownLatch(1);

  private ProcessHold() {}

  public static ProcessHold start(String node) {
    ProcessHold hold = new ProcessHold();
    Threads.nonDaemon(node + "-hold", hold::await).start();
    return hold;
  }

  public void release() {
    released.countDown();
  }

  private void await() {
    try {
      released.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
