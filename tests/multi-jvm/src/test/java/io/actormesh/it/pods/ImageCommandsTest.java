package io.actormesh.it.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.test.Jdk25;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.StartsJvms;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of the template's Dockerfile on JDK 25, without a container. The Dockerfile in
 * {@code deploy/image} has the same training run and entrypoint.
 */
@Tag("release")
@StartsJvms
@Needs("openssl")
class ImageCommandsTest {

  private static final Path DOCKERFILE =
      ModuleFiles.path("../../tools/archetype/src/main/resources/archetype-resources/Dockerfile");
  private static final String JDK_WARNING = "(?m)^WARNING|\\[(warning|error) *]|VM warning";
  private static final String READY = "is ready: .* admin (\\d+),";

  @TempDir static Path trained;
  @TempDir Path folder;

  @BeforeAll
  static void trainWithoutWarnings() throws IOException {
    Prerequisites.require(Files.exists(Path.of("/proc/self/maps")), "Linux");
    ApplicationJar.write(
        trained.resolve("app.jar"),
        KubernetesCluster.REPOSITORY,
        System.getProperty("java.class.path"));

    // On a build machine of this size, half of the memory is too much for compressed references.
    assertThat(
            build(trained, "true")
                .env("JAVA_TOOL_OPTIONS", "-XX:MaxRAM=128g")
                .run()
                .assertSuccess())
        .contains("The training run is complete")
        .doesNotContainPattern(JDK_WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-XX:ParallelGCThreads=4 -XX:CICompilerCount=3 -XX:MaxDirectMemorySize=128m",
        "-XX:MaxRAM=48g -XX:+UseParallelGC"
      })
  void startsFromCacheWithoutWarnings(String options) throws IOException {
    try (RunningProgram node = start(trained, options)) {
      String port = node.awaitOutput(READY).group(1);

      assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps"))).contains(".aot");
      assertThat(node.output()).doesNotContainPattern(JDK_WARNING).doesNotContain("AOT cache");
      assertThat(isHealthy(port)).isTrue();
      node.kill();
      assertThat(isHealthy(port)).isFalse();
    }
  }

  @Test
  void incompatibleOptionsCostOnlyTime() throws IOException {
    Path agent = ModuleFiles.path("target/agent/opentelemetry-javaagent.jar");
    for (String options :
        new String[] {"-XX:+UseZGC", "-Dotel.sdk.disabled=true -javaagent:" + agent}) {
      assertThat(outputUntilReady(trained, options))
          .containsOnlyOnce("The JVM has rejected the AOT cache");
    }
    assertThat(outputUntilReady(trained, "-Xshare:off")).doesNotContain("AOTCache");
  }

  @Test
  void damagedCacheCostsOnlyTime() throws IOException {
    Program.of("cp", "-a", trained + "/.", folder.toString()).run().assertSuccess();
    String damage = "dd if=/dev/zero of=$(echo *.aot) bs=1M seek=20 count=4 conv=notrunc";
    Program.of("bash", "-c", damage).in(folder).run().assertSuccess();

    assertThat(outputUntilReady(folder, "")).containsOnlyOnce("The JVM has rejected the AOT cache");
  }

  @Test
  void replacedJarNeverRunsCachedClasses() throws IOException {
    Program.of("cp", "-a", trained + "/.", folder.toString()).run().assertSuccess();
    try (FileSystem jar = FileSystems.newFileSystem(folder.resolve("app.jar"))) {
      Files.writeString(jar.getPath("Added.class"), "");
    }

    assertThat(outputUntilReady(folder, "")).containsPattern("The AOT cache \\S+ does not exist");

    String cache = Program.of("bash", "-c", "echo *.aot").in(folder).run().assertSuccess().strip();
    try (RunningProgram node = start(folder, "-XX:AOTCache=" + cache)) {
      assertThat(node.awaitOutput("is ready|would run the old classes|has rejected").group())
          .isNotEqualTo("is ready");
    }
  }

  @Test
  void imageWithoutTrainingStartsWithoutWarnings() throws IOException {
    Files.copy(
        trained.resolve("app.jar"), folder.resolve("app.jar"), StandardCopyOption.COPY_ATTRIBUTES);
    assertThat(build(folder, "no").run().assertExitCode(1)).contains("must be auto, true or false");
    build(folder, "false").run().assertSuccess();
    assertThat(folder.toFile().list()).containsExactly("app.jar");
    String certificate =
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout tls.key -out tls.crt";
    Program.of(certificate.split(" ", -1)).in(folder).run().assertSuccess();

    try (RunningProgram node =
        start(
            folder,
            "-Dactormesh.admin.certificate-file=tls.crt -Dactormesh.admin.key-file=tls.key")) {
      assertThat(isHealthy(node.awaitOutput(READY).group(1))).as("over HTTPS").isTrue();
      assertThat(node.output()).doesNotContainPattern(JDK_WARNING).doesNotContain("AOTCache");
    }
  }

  @Test
  void failedTrainingFailsTheBuildOnlyOnRequest() throws IOException {
    Files.writeString(
        folder.resolve("App.java"),
        "class App { public static void main(String[] args) { System.exit(3); } }");
    String compile = "javac App.java && jar cfe app.jar App App.class && rm App.*";
    inImage(folder, "sh", "-c", compile).run().assertSuccess();

    build(folder, "true").run().assertExitCode(1);
    assertThat(build(folder, instruction("ARG TRAINING=(.*)")).run().assertSuccess())
        .contains("WARNING: The training run failed");
    assertThat(folder.toFile().list()).containsExactly("app.jar");
  }

  private static String outputUntilReady(Path app, String options) throws IOException {
    try (RunningProgram node = start(app, options)) {
      node.awaitOutput(READY);
      node.kill();
      return node.output();
    }
  }

  private static Program build(Path app, String training) throws IOException {
    return inImage(app, "sh", "-c", instruction("RUN (.*)")).env("TRAINING", training);
  }

  private static RunningProgram start(Path app, String options) throws IOException {
    return inImage(app, command("ENTRYPOINT (.*)"))
        .env(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
        .env("MESH_POLICIES_DIR", Files.createTempDirectory(app, "policies").toString())
        .env(
            "JAVA_TOOL_OPTIONS",
            "-XX:MaxRAM=768m -XX:TieredStopAtLevel=1 -Dactormesh.cluster.bind-host=127.0.0.1 "
                + options)
        .start();
  }

  private static boolean isHealthy(String port) throws IOException {
    String[] check = command("HEALTHCHECK .*? CMD (.*)");
    return Program.of(check[0], check[1], check[2].replace("7626", port)).succeeds();
  }

  private static Program inImage(Path app, String... command) throws IOException {
    command[2] = command[2].replace("/app/", app + "/");
    return Program.of(command)
        .in(app)
        .prependPath(Jdk25.home().resolve("bin"))
        .env("IMAGE_JAVA_OPTIONS", instruction("ENV IMAGE_JAVA_OPTIONS=\"(.*)\""))
        .timeout(Duration.ofMinutes(5));
  }

  private static String[] command(String regex) throws IOException {
    return new ObjectMapper().readValue(instruction(regex), String[].class);
  }

  private static String instruction(String regex) throws IOException {
    Matcher matcher =
        Pattern.compile("(?m)^" + regex).matcher(Files.readString(DOCKERFILE).replace("\\\n", ""));
    assertThat(matcher.find()).as(regex).isTrue();
    return matcher.group(1);
  }
}
