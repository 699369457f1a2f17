package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.Jdk25;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class SpringBootTest {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  /** The Spring Boot version in the project's POM. */
  private static final String VERSION = "4.0.10";

  private static final Page PAGE = Page.of("how-to/spring-boot.md");

  /**
   * The text that identifies the page's code block with library version overrides. Only Spring Boot
   * 3.2 needs these overrides.
   */
  private static final String NEWER_LIBRARIES = "<jackson-bom.version>";

  private static final String GRACEFUL = "server.shutdown";
  private static final String TRAINING = "MESH_TRAINING=on";

  @Tag("soak")
  @Test
  void nodeRunsAsBeanInSpringBoot3(@TempDir Path directory) throws Exception {
    assertServesAndShutsDown(forSpringBoot3(directory, "3.5.16"));
  }

  @Tag("release")
  @Test
  void nodeRunsAsBeanInSpringBoot32WithNewerLibraries(@TempDir Path directory) throws Exception {
    String management = "management.endpoint.health.probes";
    assertServesAndShutsDown(
        forSpringBoot3(directory, "3.2.12")
            .replace("pom.xml", "  </properties>", PAGE.block(NEWER_LIBRARIES) + "  </properties>")
            .replace(
                "src/main/resources/application.properties",
                management,
                PAGE.block(GRACEFUL) + management));
  }

  @Test
  void pageMatchesProject() throws IOException {
    StringBuilder project = new StringBuilder();
    for (String folder : List.of("src/test/projects", "../../samples/spring-boot/src")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          project.append(Files.readString(file));
        }
      }
    }
    String text = project.toString().replace("@actormesh.version@", BuiltRepository.version());
    assertThat(PAGE.blocks())
        .filteredOn(block -> !block.contains(NEWER_LIBRARIES) && !block.contains(GRACEFUL))
        .filteredOn(block -> !block.startsWith("meshctl") && !block.contains(TRAINING))
        .hasSize(10)
        .allSatisfy(block -> assertThat(text).contains(block));
  }

  @Tag("release")
  @Test
  void nodeRunsAsBeanInSpringBoot4(@TempDir Path directory) throws Exception {
    assertServesAndShutsDown(MavenProject.copy("spring-boot", directory));
  }

  @Tag("soak")
  @Test
  void nodeRunsAsBeanInSpringBoot42(@TempDir Path directory) throws Exception {
    assertServesAndShutsDown(
        MavenProject.copy("spring-boot", directory).replace("pom.xml", VERSION, "4.2.0"));
  }

  @Tag("release")
  @ParameterizedTest
  @ValueSource(strings = {"3.5.16", "4.2.0"})
  void starterConfiguresTheNode(String version, @TempDir Path directory) throws Exception {
    MavenProject project =
        MavenProject.copy("spring-boot-starter", directory)
            .replace("pom.xml", VERSION, version)
            .replace(
                "src/main/java/com/example/shop/Shop.java",
                "Greeter::create)",
                "Greeter::create).expose(Greeter.CONTRACT)");
    assertServesAndShutsDown(project);
    try (Application shop =
        Application.java(
            project,
            "-jar",
            "target/shop.jar",
            "--server.port=0",
            "--server.address=127.0.0.1",
            "--spring.profiles.active=closed")) {
      String url =
          "http://127.0.0.1:"
              + shop.awaitOutput("Tomcat started on port (\\d+)(?s:.*)Started Shop");
      HttpResponse<String> denied =
          CLIENT.send(
              HttpRequest.newBuilder(URI.create(url + "/hello/Ann")).build(),
              BodyHandlers.ofString());
      assertThat(denied.statusCode()).as(denied::body).isEqualTo(403);
      assertThat(denied.body()).contains("MESH-FORBIDDEN");
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(
              () -> assertThat(get(url + "/actuator/metrics/mesh.calls")).contains("greeter"));
      assertThat(shop.output()).doesNotContain("does not read");
      assertIngressUpgradesToHttp2(shop);
    }
  }

  @Tag("release")
  @Test
  void commandsOfThePageTrainAndUseAnAotCache(@TempDir Path directory) throws Exception {
    String jdk = "export PATH=" + Jdk25.home().resolve("bin") + ":$PATH SERVER_PORT=0\n";
    MavenProject.copy("spring-boot-starter", directory).build("package");
    Files.copy(directory.resolve("target/shop.jar"), directory.resolve("app.jar"));
    List<String> commands = PAGE.block(TRAINING).lines().toList();

    try (Terminal terminal = new Terminal(directory)) {
      terminal.run(jdk + commands.get(0) + "\n" + commands.get(1));
    }
    try (RunningProgram shop =
        Program.of("bash", "-c", jdk + "exec " + commands.get(2))
            .in(directory)
            .withoutEnv("MESH_")
            .env(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
            .env("SERVER_ADDRESS", "127.0.0.1")
            .env("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
            .timeout(Duration.ofMinutes(3))
            .start()) {
      String port = shop.awaitOutput("Tomcat started on port (\\d+)(?s:.*)Started Shop").group(1);

      assertThat(get("http://127.0.0.1:" + port + "/hello/Ann")).contains("Hello, Ann!");
      assertThat(Path.of("/proc/" + shop.pid() + "/maps")).content().contains("app.aot");
    }
  }

  private static MavenProject forSpringBoot3(Path directory, String version) {
    return MavenProject.copy("spring-boot", directory)
        .replace("pom.xml", VERSION, version)
        .replace(
            "src/main/java/com/example/shop/MeshConfiguration.java",
            "org.springframework.boot.health.contributor",
            "org.springframework.boot.actuate.health");
  }

  private static void assertServesAndShutsDown(MavenProject project) throws Exception {
    project.build("package");
    try (Application shop =
        Application.java(project, "-jar", "target/shop.jar", "--server.port=0")) {
      String port = shop.awaitOutput("Tomcat started on port (\\d+)(?s:.*)Started Shop");
      String url = "http://localhost:" + port;
      assertThat(get(url + "/hello/Ann")).isEqualTo("{\"text\":\"Hello, Ann!\"}");
      assertThat(get(url + "/actuator/health/readiness")).contains("\"mesh\":{\"status\":\"UP\"}");

      shop.terminate();
      assertThat(shop.exitCode()).as(shop::output).isEqualTo(143);
      assertThat(shop.output()).contains("Graceful shutdown complete").contains("drained in");
    }
  }

  private static String get(String url) throws IOException, InterruptedException {
    HttpResponse<String> response =
        CLIENT.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response::body).isEqualTo(200);
    return response.body();
  }

  /** Spring Boot selects the version of Netty, and the JDK's client upgrades by default. */
  private static void assertIngressUpgradesToHttp2(Application shop) throws Exception {
    String port = shop.awaitOutput("is ready: .*, http (\\d+), admin");
    URI document = URI.create("http://127.0.0.1:" + port + "/openapi.json");
    HttpResponse<String> response =
        CLIENT.send(HttpRequest.newBuilder(document).build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response::body).isEqualTo(200);
    assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
  }
}
