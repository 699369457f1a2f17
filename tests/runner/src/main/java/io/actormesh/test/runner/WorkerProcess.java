package io.actormesh.test.runner;

import io.actormesh.test.selection.Tiers;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running test JVM, as the runner sees it. Not thread-safe. */
final class WorkerProcess {

  /** The name of the file that receives the JVM's output outside of any test class. */
  static final String OUTPUT = "output.txt";

  private static final String RUNNER_CLASS_PATH = System.getProperty("java.class.path", "");
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

  private final Process process;
  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  private WorkerProcess(Process process, Socket socket) throws IOException {
    this.process = process;
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
  }

  /**
   * Starts a JVM and waits until it has connected.
   *
   * @param folder a new directory for the JVM's argument file and its own output
   */
  static WorkerProcess start(TestJvm jvm, Suite suite, Path folder) throws IOException {
    Files.createDirectories(folder);
    Path arguments = Files.writeString(folder.resolve("arguments"), arguments(jvm, suite, folder));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("@" + arguments, Worker.class.getName(), "" + server.getLocalPort()));
      command.add(Tiers.expression(suite.name()));
      Process process =
          new ProcessBuilder(command)
              .directory(jvm.directory().toFile())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve(OUTPUT).toFile())
              .start();
      var unused = process.onExit().thenRun(() -> closeQuietly(server));
      try {
        server.setSoTimeout(Math.toIntExact(START_TIMEOUT.toMillis()));
        Socket socket = server.accept();
        socket.setSoTimeout(Math.toIntExact(suite.hangTimeout().toMillis()));
        return new WorkerProcess(process, socket);
      } catch (IOException e) {
        process.destroyForcibly();
        throw e;
      }
    }
  }

  private static String arguments(TestJvm jvm, Suite suite, Path folder) {
    // The runner's own class path comes last, and adds this package and the JUnit launcher.
    String classPath = join(jvm.classPath()) + File.pathSeparator + RUNNER_CLASS_PATH;
    return String.join(
        "\n",
        jvm.options(),
        suite.jvmOptions(),
        "\"-Djqwik.database=" + folder.resolve("jqwik-database") + "\"",
        "-cp \"" + classPath + "\"");
  }

  private static String join(List<String> classPath) {
    return String.join(File.pathSeparator, classPath);
  }

  /**
   * Runs a class and waits for its result.
   *
   * @throws IOException if the JVM exits, or if no test finishes within the suite's timeout
   */
  ClassResult run(TestClass test, Suite suite) throws IOException {
    TestModule module = test.module();
    out.writeUTF(test.name());
    out.writeUTF(module.outputOf(test.name()).toString());
    out.writeUTF(module.directory().toString());
    out.writeUTF(join(module.classPath()));
    out.writeUTF(Leaks.level(module, suite));
    out.flush();
    return Heartbeats.awaitResult(in);
  }

  /** Stops the JVM and the processes that its tests have left behind, and returns its exit code. */
  int stop() throws InterruptedException {
    List<ProcessHandle> children = process.descendants().toList();
    // SIGTERM runs the shutdown hooks, even if a test is stuck.
    process.destroy();
    if (!process.waitFor(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
    children.forEach(ProcessHandle::destroyForcibly);
    closeQuietly(socket);
    return process.waitFor();
  }

  private static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      System.err.println("Failed to close the socket of a test JVM: " + e);
    }
  }
}
