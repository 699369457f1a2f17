package io.actormesh.benchmarks.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Transfers 1 GiB with curl through an ingress node to a service on another node, and to a plain
 * Pekko HTTP route. Each JVM has a heap of 128 MiB. The contenders alternate, and the table has the
 * median of the rounds after one for the warm-up.
 *
 * <p>Argument: the number of rounds (default 3).
 */
public final class FileBenchmark {
  private static final Pattern PORTS = Pattern.compile("PORTS (\\d+) (\\d+)");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private record Ports(String http, String cluster) {}

  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final Path directory;

  private FileBenchmark(Path directory) {
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    FileBenchmark benchmark =
        new FileBenchmark(Files.createTempDirectory(Path.of("benchmarks/target"), "files"));
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> benchmark.processes.forEach(Process::destroyForcibly)));
    benchmark.run(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3);
  }

  private void run(int rounds) throws IOException, InterruptedException {
    Path file = directory.resolve("sparse");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(FileServer.BYTES);
    }
    Ports pekko = start("pekko", Map.of());
    Ports service = start("mesh", Map.of());
    Ports ingress =
        start(
            "mesh",
            Map.of("MESH_SERVICES", "none", "MESH_SEEDS", "127.0.0.1:" + service.cluster()));
    var unused =
        curl(
            ingress,
            List.of(
                "--retry",
                "60",
                "--retry-delay",
                "1",
                "--retry-all-errors",
                "-X",
                "PUT",
                "-d",
                "x"));

    System.out.println(
        "| Transfer | Two nodes, MiB/s | Pekko HTTP, MiB/s | Ratio |\n|---|---|---|---|");
    compare("Upload of a raw body", List.of("-T", file.toString()), ingress, pekko, rounds);
    compare("Upload of a file part", List.of("-F", "file=@" + file), ingress, pekko, rounds);
    compare(
        "Download", List.of("-o", "/dev/null", "-w", "%{size_download}"), ingress, pekko, rounds);
    Files.delete(file);
  }

  private static void compare(
      String title, List<String> options, Ports mesh, Ports pekko, int rounds)
      throws IOException, InterruptedException {
    double[] ours = new double[rounds + 1];
    double[] theirs = new double[rounds + 1];
    for (int round = 0; round <= rounds; round++) {
      ours[round] = transfer(mesh, options);
      theirs[round] = transfer(pekko, options);
    }
    System.out.printf(
        Locale.ROOT,
        "| %s | %,.0f | %,.0f | %.2f |%n",
        title,
        median(ours),
        median(theirs),
        median(ours) / median(theirs));
  }

  private static double median(double[] speeds) {
    return Arrays.stream(speeds).skip(1).sorted().toArray()[(speeds.length - 1) / 2];
  }

  /** Returns the speed in MiB per second. */
  private static double transfer(Ports server, List<String> options)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    String count = curl(server, options);
    if (!count.equals(String.valueOf(FileServer.BYTES))) {
      throw new IOException(
          "Transferred bytes: " + count + " (expected: " + FileServer.BYTES + ")");
    }
    return FileServer.BYTES / 1_048_576.0 / ((System.nanoTime() - start) / 1e9);
  }

  private static String curl(Ports server, List<String> options)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "curl",
                "-sS",
                "--noproxy",
                "*",
                "--fail-with-body",
                "--max-time",
                String.valueOf(TIMEOUT.toSeconds())));
    command.addAll(options);
    command.add("http://127.0.0.1:" + server.http() + "/file");
    Process curl = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(curl.getInputStream().readAllBytes(), UTF_8);
    if (curl.waitFor() != 0) {
      throw new IOException("curl has failed: " + output);
    }
    return output;
  }

  private Ports start(String kind, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path log = directory.resolve(kind + "-" + processes.size() + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx128m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                FileServer.class.getName(),
                kind)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder
        .environment()
        .putAll(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    processes.add(process);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!process.waitFor(200, TimeUnit.MILLISECONDS) && System.nanoTime() - deadline < 0) {
      Matcher ports = PORTS.matcher(Files.readString(log));
      if (ports.find()) {
        return new Ports(ports.group(1), ports.group(2));
      }
    }
    throw new IOException("The server has not started. Its log is " + log);
  }
}
