package io.actormesh.test.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a test JVM, which runs the classes that its {@link WorkerProcess} sends. They
 * communicate over a socket, because processes that a test starts can inherit the standard streams.
 */
public final class Worker {

  private final Launcher launcher = LauncherFactory.create();
  private final RedirectedOutput output = new RedirectedOutput();
  private final PrintStream log = new PrintStream(output, true, UTF_8);
  private final String tagExpression;

  private Worker(String tagExpression) {
    this.tagExpression = tagExpression;
  }

  /** Connects to the port in the first argument. The second is the tag expression. */
  public static void main(String[] args) {
    // System.exit runs the shutdown hooks that stop the servers and nodes of the tests.
    ProcessHandle.current()
        .parent()
        .ifPresent(
            runner -> {
              var unused = runner.onExit().thenRun(() -> System.exit(1));
            });
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]))) {
      new Worker(args[1]).serve(socket);
    } catch (IOException | RuntimeException | Error e) {
      // The threads of earlier tests would keep the JVM alive.
      e.printStackTrace();
      System.exit(1);
    }
  }

  /** Runs classes until the runner stops this JVM. */
  private void serve(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    Heartbeats heartbeats = new Heartbeats(out);
    while (true) {
      String className = in.readUTF();
      output.redirectTo(Path.of(in.readUTF()));
      // As under Surefire, a test finds its module's files, and forks JVMs with its class path.
      System.setProperty("basedir", in.readUTF());
      System.setProperty("java.class.path", in.readUTF());
      System.setOut(log);
      System.setErr(log);
      Leaks.setLevel(in.readUTF());
      Duration cpuBefore = cpuTime();
      ClassResult result = run(className, heartbeats);
      log.println("CPU time of this JVM: " + cpuTime().minus(cpuBefore).toMillis() + " ms");
      heartbeats.finish(result);
    }
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private ClassResult run(String className, Heartbeats heartbeats) {
    ResultListener listener = new ResultListener(log);
    try {
      launcher.execute(request(className), listener, heartbeats);
    } catch (RuntimeException | LinkageError e) {
      listener.runFailed(e);
    }
    return listener.result();
  }

  private LauncherDiscoveryRequest request(String className) {
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(selectClass(className))
        .filters(TagFilter.includeTags(tagExpression))
        .build();
  }
}
