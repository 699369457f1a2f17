package io.actormesh.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigException;
import io.actormesh.runtime.node.ManagedNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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

  void start(ManagedNode node, GatewayFile started) {
    Thread thread = new Thread(() -> run(node, started), "actormesh-gateway-reload");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(ManagedNode node, GatewayFile started) {
    Set<String> files = new LinkedHashSet<>(started.files());
    // The file may have changed while the node was starting.
    List<String> loaded = isUnchanged(started) ? contents(files) : List.of();
    List<String> polled = loaded;
    try {
      while (true) {
        boolean requested = requests.poll(INTERVAL.toMillis(), TimeUnit.MILLISECONDS) != null;
        List<String> current = contents(files);
        // A change must be the same in two polls, because an editor may still be writing.
        if (requested || (!current.equals(loaded) && current.equals(polled))) {
          Set<String> read = new LinkedHashSet<>();
          var unused =
              node.reload(
                  () -> {
                    GatewayFile next = GatewayFile.read(file);
                    read.addAll(next.files());
                    return next.strictNode();
                  });
          loaded = files.addAll(read) ? contents(files) : current;
        }
        polled = current;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isUnchanged(GatewayFile started) {
    try {
      return GatewayFile.read(file).equals(started);
    } catch (ConfigException invalid) {
      return false;
    }
  }

  /** Reads the files, because a replaced file or symbolic link can keep its modification time. */
  private static List<String> contents(Set<String> files) {
    List<String> contents = new ArrayList<>();
    for (String name : files) {
      try {
        contents.add(new String(Files.readAllBytes(Path.of(name)), UTF_8));
      } catch (IOException e) {
        contents.add(e.toString());
      }
    }
    return contents;
  }
}
