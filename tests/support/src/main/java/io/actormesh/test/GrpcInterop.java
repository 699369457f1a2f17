package io.actormesh.test;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs gRPC's official interop client and server in separate JVMs, from the jars that {@code ./test
 * --all} installs.
 */
public final class GrpcInterop {

  /** The result of a case that passed. */
  public static final String PASSED = "passed";

  /** The cases that need neither Google's credentials nor a server that detects compression. */
  public static final List<String> CASES =
      List.of(
          "empty_unary",
          "large_unary",
          "client_compressed_unary_noprobe",
          "server_compressed_unary",
          "client_streaming",
          "client_compressed_streaming_noprobe",
          "server_streaming",
          "server_compressed_streaming",
          "ping_pong",
          "empty_stream",
          "custom_metadata",
          "status_code_and_message",
          "special_status_message",
          "unimplemented_method",
          "unimplemented_service",
          "cancel_after_begin",
          "cancel_after_first_response",
          "timeout_on_sleeping_server",
          "very_large_request");

  private static final String PACKAGE = "io.grpc.testing.integration.";
  private static final String RESULT_PREFIX = "interop-result ";
  private static final Path JARS = InstalledServers.cache().resolve("grpc-interop");

  private GrpcInterop() {}

  public static boolean isInstalled() {
    return Files.isDirectory(JARS);
  }

  /**
   * Runs cases against a cleartext port on 127.0.0.1.
   *
   * @param log the file that receives the client's output
   * @return {@link #PASSED} or the error for each case, in the given order
   */
  public static Map<String, String> runClient(int port, List<String> cases, Path log)
      throws IOException {
    String output =
        java(GrpcInterop.class.getName(), log)
            .arguments(Integer.toString(port))
            .arguments(cases)
            .timeout(Duration.ofMinutes(3))
            .run()
            .output();
    Map<String, String> results = new LinkedHashMap<>();
    cases.forEach(name -> results.put(name, "did not complete; see " + log));
    for (String line : output.lines().toList()) {
      if (line.startsWith(RESULT_PREFIX)) {
        String[] words = line.split(" ", 3);
        results.put(words[1], words[2]);
      }
    }
    return results;
  }

  /** Starts the cleartext server. The caller must wait until it has started, and close it. */
  public static RunningProgram startServer(int port, Path log) throws IOException {
    return java(PACKAGE + "TestServiceServer", log)
        .arguments("--port=" + port, "--use_tls=false")
        .start();
  }

  private static Program java(String mainClass, Path log) throws IOException {
    return Program.java("-Xmx512m", "-XX:TieredStopAtLevel=1", "-Dfile.encoding=UTF-8")
        .arguments(
            "-cp", JARS + File.separator + "*" + File.pathSeparator + ownLocation(), mainClass)
        .log(log);
  }

  private static Path ownLocation() throws IOException {
    try {
      return Path.of(GrpcInterop.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  /** Runs all cases in the client's JVM. The arguments are the port and the names of the cases. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    Method client = Class.forName(PACKAGE + "TestServiceClient").getMethod("main", String[].class);
    for (String name : List.of(arguments).subList(1, arguments.length)) {
      String[] options = {
        "--server_host=127.0.0.1",
        "--server_port=" + arguments[0],
        "--use_tls=false",
        "--test_case=" + name
      };
      String result = PASSED;
      try {
        client.invoke(null, (Object) options);
      } catch (InvocationTargetException failure) {
        result = String.valueOf(failure.getCause()).replace('\n', ' ');
      }
      System.out.println(RESULT_PREFIX + name + " " + result);
    }
    System.exit(0);
  }
}
