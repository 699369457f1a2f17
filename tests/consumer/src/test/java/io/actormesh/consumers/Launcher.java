package io.actormesh.consumers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.consumers.probe.Probes;
import io.actormesh.gateway.Gateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.postgresql.util.DriverInfo;

/** A way to start a node. Each application serves {@code POST /shared/after/{delay}}. */
enum Launcher {
  PLAIN_MAIN {
    @Override
    List<String> build(Path folder, int backend) {
      return onClassPath(Probes.class);
    }
  },

  TEMPLATE {
    @Override
    List<String> build(Path folder, int backend) throws Exception {
      try (Terminal terminal = new Terminal(folder)) {
        terminal.run(StartAProjectTest.generateCommand());
      }
      MavenProject project = new MavenProject(folder.resolve("hello"));
      addProbes(project)
          .replace(
              "pom.xml",
              "  <dependencies>\n    <dependency>",
              "  <dependencies>" + STATE_DEPENDENCIES + "<dependency>")
          .replace(
              "src/main/java/com/example/hello/Application.java",
              "node(MeshNode.builder()).start();",
              "var node = node(MeshNode.builder()); %1$s.host(node, () -> true); %1$s.expose(node); node.start();"
                  .formatted(Probes.class.getName()))
          .build("package", "-Dmaven.test.skip=true");
      return List.of("-jar", project.file("target/hello.jar").toString());
    }
  },

  SPRING_BOOT {
    @Override
    List<String> build(Path folder, int backend) throws IOException {
      MavenProject project = addProbes(MavenProject.copy("spring-boot-probes", folder));
      project.build("package");
      return List.of(
          "-Dserver.address=127.0.0.1", "-jar", project.file("target/probes.jar").toString());
    }

    @Override
    Map<String, String> port(int port) {
      return Map.of("SERVER_PORT", Integer.toString(port), "MESH_HTTP_PORT", "");
    }

    @Override
    String[] credentials(String user) {
      return new String[] {
        "Authorization",
        "Basic " + Base64.getEncoder().encodeToString((user + ":" + user).getBytes(UTF_8))
      };
    }
  },

  GATEWAY {
    @Override
    List<String> build(Path folder, int backend) throws IOException {
      String routes =
          """
          actormesh.external.backend.endpoints = [{ address = "127.0.0.1:%d" }]
          actormesh.services.backend.access.rules = [{ deny = ["identity:mallory"] }]
          actormesh.ingress.proxy = [{ prefix = "/", service = backend }]
          """;
      Path file = Files.writeString(folder.resolve("gateway.conf"), routes.formatted(backend));
      return Stream.concat(onClassPath(Gateway.class).stream(), Stream.of(file.toString()))
          .toList();
    }
  };

  private static final String STATE_DEPENDENCIES =
      "<dependency><groupId>io.actormesh</groupId><artifactId>actormesh-state</artifactId></dependency>"
          + "<dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>"
          + DriverInfo.DRIVER_VERSION
          + "</version></dependency>";

  /**
   * Builds the application in an empty folder, and returns the arguments of {@code java}.
   *
   * @param backend the HTTP port of another node
   */
  abstract List<String> build(Path folder, int backend) throws Exception;

  /** Returns the variables that select the port for the application's clients. */
  Map<String, String> port(int port) {
    return Map.of("MESH_HTTP_PORT", Integer.toString(port));
  }

  /** Returns the name and the value of the header that authenticates a user. */
  String[] credentials(String user) {
    return new String[] {"X-API-Key", "key-of-" + user};
  }

  boolean hostsServices() {
    return this != GATEWAY;
  }

  static List<String> onClassPath(Class<?> main) {
    return List.of("-cp", System.getProperty("java.class.path"), main.getName());
  }

  private static MavenProject addProbes(MavenProject project) throws IOException {
    String source = "java/" + Probes.class.getName().replace('.', '/') + ".java";
    Path copy = project.file("src/main/" + source);
    Files.createDirectories(copy.getParent());
    Files.copy(Path.of("src/test", source), copy);
    return project;
  }
}
