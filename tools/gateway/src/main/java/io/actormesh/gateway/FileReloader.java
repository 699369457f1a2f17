package io.actormesh.gateway;

import io.actormesh.runtime.node.assembly.ManagedNode;
import java.io.File;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Reloads the gateway's file when it has changed, or on request. Runs on its own thread. */
final class FileReloader {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final File file;
  private final BlockingQueue<Boolean> requests = new ArrayBlockingQueue<>(1);

  FileReloader(File file) {
    this.file = file;
  }

  /** Requests a reload, even if the file is unchanged. May be called before {@link #start}. */
  void request() {
    var unused = requests.offer(true);
  }

  void start(ManagedNode node, WatchedFiles started) {
    Thread thread = new Thread(() -> run(node, started), "actormesh-gateway-reload");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(ManagedNode node, WatchedFiles started) {
    WatchedFiles watched = started;
    try {
      while (true) {
        if (requests.poll(INTERVAL.toMillis(), TimeUnit.MILLISECONDS) != null || watched.poll()) {
          watched = reload(node);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reloads the file, and returns the files whose change calls for another reload. */
  private WatchedFiles reload(ManagedNode node) {
    WatchedFiles settings = new WatchedFiles();
    WatchedFiles all = new WatchedFiles();
    boolean applied =
        node.reload(
            () -> {
              GatewayFile next =
                  GatewayFile.read(
                      file,
                      source -> {
                        settings.add(source);
                        all.add(source);
                      });
              next.tlsFiles().forEach(all::add);
              return next.strictNode();
            });
    // The node itself reloads the certificates that it uses.
    return applied ? settings : all;
  }
}
