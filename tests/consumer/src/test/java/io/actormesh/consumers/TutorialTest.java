package io.actormesh.consumers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UnusedPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the tutorial in one shell, on free ports, and checks their output. */
@Tag("full")
@StartsJvms
class TutorialTest {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\n(.*?)^```$");
  private static final Pattern PORT = Pattern.compile("\\b(735[5-7]|762[6-8]|808[01])\\b");
  private static final String DEFAULTS =
      "export MESH_PORT=7355 MESH_HTTP_PORT=8080 MESH_ADMIN_PORT=7626\n";

  @Test
  void commandsProduceTheDocumentedOutput(@TempDir Path folder) throws Exception {
    String page = Files.readString(Path.of("../../samples/greeter/README.md"));
    StringBuilder script = new StringBuilder(DEFAULTS);
    List<String> expected = new ArrayList<>();
    // The first block builds the jar, for which a launcher with this test's class path stands in.
    for (String block : BLOCK.matcher(page).results().skip(1).map(m -> m.group(1)).toList()) {
      boolean showsOutput = block.startsWith("$ ") || block.startsWith(" ");
      for (String line : block.lines().toList()) {
        if (!showsOutput || line.startsWith("$ ")) {
          script.append(showsOutput ? line.substring(2) : line).append('\n');
        } else {
          Stream.of(line.split("…", -1)).map(String::strip).forEach(expected::add);
        }
      }
    }

    String output = run(onFreePorts(script.toString()), folder);

    assertThat(output)
        .containsSubsequence(expected)
        .contains("endpoint=\"b/0\"", "200 ".repeat(30), " 200 200\n", "c ended with 143");
  }

  private static String onFreePorts(String script) {
    Map<String, String> ports = new HashMap<>();
    return PORT.matcher(script)
        .replaceAll(port -> ports.computeIfAbsent(port.group(), any -> "" + UnusedPorts.next()));
  }

  private static String run(String script, Path folder) throws Exception {
    return Program.of("bash", "-c", script)
        .in(folder)
        .withoutEnv("MESH_")
        .env("JAR", launcher(folder).toString())
        .env("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m")
        .prependPath(Path.of(System.getProperty("java.home"), "bin"))
        .timeout(Duration.ofMinutes(5))
        .run()
        .output();
  }

  private static Path launcher(Path folder) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, "io.actormesh.samples.greeter.GreeterApp");
    String classPath =
        "../../samples/greeter/target/classes"
            + File.pathSeparator
            + System.getProperty("java.class.path");
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Stream.of(classPath.split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(joining(" ")));
    Path jar = folder.resolve("greeter.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }
}
