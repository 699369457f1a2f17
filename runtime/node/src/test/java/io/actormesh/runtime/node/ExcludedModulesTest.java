package io.actormesh.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes whose class path excludes the ingress, the admin module and all HTTP libraries. */
@Tag("extended")
class ExcludedModulesTest {

  private static final Pattern EXCLUDED =
      Pattern.compile(
          "/(ingress|admin)/|actormesh-(ingress|admin|dashboard)|pekko-(http|parsing|management"
              + "|discovery-kubernetes)|opentelemetry-exporter|nimbus|spray");

  @TempDir private Path folder;

  @Test
  void nodeWithoutHttpServesCallsAndShutsDown() throws Exception {
    String output = run(Map.of("MESH_PORT", "0"), 0);
    assertThat(output).contains("Hello, Ann! Admin port: 0", "/metrics are disabled", "drained in");
  }

  @Test
  void httpPortWithoutIngressModuleFailsStart() throws Exception {
    assertThat(run(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0"), 1))
        .contains(
            "actormesh.ingress.port", "actormesh-ingress", "Add the module to the dependencies");
  }

  private String run(Map<String, String> environment, int exitCode)
      throws IOException, InterruptedException {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !EXCLUDED.matcher(entry).find())
            .collect(Collectors.joining(File.pathSeparator));
    ProcessBuilder node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Dactormesh.warm-up=50ms",
                "-cp",
                classPath,
                MinimalNode.class.getName())
            .redirectErrorStream(true);
    node.environment().keySet().removeIf(name -> name.startsWith("MESH_"));
    node.environment().putAll(environment);
    node.environment().put("MESH_POLICIES_DIR", folder.toString());
    Process process = node.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s", output).isEqualTo(exitCode);
    return output;
  }
}
