package io.actormesh.testkit.jvm;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A builder for one JVM of a {@link JvmMesh}. Not thread-safe. */
public final class JvmNodeBuilder {

  /**
   * The default JVM options, tuned for fast startup and low memory use, because several short-lived
   * JVMs run concurrently.
   */
  private static final List<String> DEFAULT_JVM_OPTIONS =
      List.of(
          "-Xmx256m",
          // With the default metaspace size, loading the classes of a node would trigger three full
          // GCs.
          "-XX:MetaspaceSize=200m",
          "-Xshare:auto",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-XX:-UsePerfData",
          "-Dio.netty.tryReflectionSetAccessible=true",
          // This setting lets a test partition the network.
          "-Dpekko.remote.artery.advanced.test-mode=on",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");

  private final JvmMesh mesh;
  private final String name;
  private final int adminPort;
  private final int httpPort;
  private final Map<String, String> environment = new TreeMap<>();
  private final List<String> jvm = new ArrayList<>(DEFAULT_JVM_OPTIONS);
  private final List<String> arguments = new ArrayList<>();
  private Class<?> main;

  JvmNodeBuilder(JvmMesh mesh, String name, Class<?> main, FreePorts ports) {
    this.mesh = mesh;
    this.name = name;
    this.main = main;
    this.adminPort = ports.next();
    this.httpPort = ports.next();
    environment.put("MESH_NODE", name);
    environment.put("MESH_HTTP_PORT", Integer.toString(httpPort));
    environment.put("MESH_ADMIN_PORT", Integer.toString(adminPort));
  }

  /** Sets an environment variable, overriding any value that the mesh sets. */
  @CanIgnoreReturnValue
  public JvmNodeBuilder env(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  /** Adds JVM arguments, such as {@code -Dactormesh.services.greeter.codec=kryo}. */
  @CanIgnoreReturnValue
  public JvmNodeBuilder jvm(String... args) {
    jvm.addAll(List.of(args));
    return this;
  }

  /** Adds arguments for the main class. */
  @CanIgnoreReturnValue
  public JvmNodeBuilder arguments(String... args) {
    arguments.addAll(List.of(args));
    return this;
  }

  /** Sets the main class, overriding the mesh's main class. */
  @CanIgnoreReturnValue
  public JvmNodeBuilder main(Class<?> mainClass) {
    main = mainClass;
    return this;
  }

  /** Forks the JVM without waiting for it to start. Use {@link JvmNode#awaitReady} to wait. */
  public JvmNode launch() {
    return mesh.launch(this);
  }

  /** Returns the node's admin port. */
  public int adminPort() {
    return port("MESH_ADMIN_PORT", adminPort);
  }

  /**
   * Returns the port that {@link #env} has set for a variable, or the allocated port if the
   * variable holds no port number.
   */
  private int port(String variable, int allocated) {
    String value = environment.getOrDefault(variable, "");
    return value.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(value) : allocated;
  }

  String name() {
    return name;
  }

  JvmNode fork(Map<String, String> common, Path state, Path log) {
    ProcessBuilder process = new ProcessBuilder(command(state));
    // The forked JVM must not inherit the mesh settings of the test JVM.
    process.environment().keySet().removeIf(variable -> variable.startsWith("MESH_"));
    process.environment().putAll(common);
    process.environment().putAll(environment);
    process.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
    try {
      String address = "127.0.0.1:" + process.environment().get("MESH_PORT");
      return new JvmNode(
          name, process.start(), address, adminPort(), port("MESH_HTTP_PORT", httpPort), log);
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to fork a JVM for " + name, e);
    }
  }

  private List<String> command(Path state) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        ClassArchive.options(DEFAULT_JVM_OPTIONS, System.getProperty("java.class.path")));
    // Other test meshes have the same names, and must not inherit policies or entities.
    command.add("-Dactormesh.state.directory=" + state);
    command.addAll(jvm);
    command.add(ChildMain.class.getName());
    command.add(main.getName());
    command.addAll(arguments);
    return command;
  }
}
