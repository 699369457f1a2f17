package io.actormesh.grpc.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A client program whose output is written to a file. Closing it kills the process. */
final class ClientProcess implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Process process;
  private final Path log;

  ClientProcess(ProcessBuilder command, Path folder) throws IOException {
    this.log = Files.createTempFile(folder, "client", ".log");
    this.process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  void awaitOutput(String text) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(Files.readString(log)).contains(text));
  }

  /** Closes the standard input, waits for the process to exit, and returns its output. */
  String finish() throws IOException, InterruptedException {
    process.getOutputStream().close();
    boolean exited = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    String output = Files.readString(log);
    assertThat(exited).as("The client exits. Its output:%n%s", output).isTrue();
    return output;
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
