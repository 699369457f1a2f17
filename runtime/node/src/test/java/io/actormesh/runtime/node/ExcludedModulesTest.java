package io.actormesh.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Program;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes whose class path excludes the ingress, the admin module and all HTTP libraries. */
@Tag("full")
class ExcludedModulesTest {

  private static final Pattern EXCLUDED =
      Pattern.compile(
          "/(ingress|admin)/|actormesh-(ingress|admin|dashboard)|pekko-(http|parsing|management"
              + "|discovery-kubernetes)|opentelemetry-exporter|nimbus|spray");

  @TempDir private Path folder;

  @Test
  void nodeWithoutHttpServesCallsAndShutsDown() {
    String output = run(Map.of("MESH_PORT", "0"), 0);
    assertThat(output).contains("Hello, Ann! Admin port: 0", "/metrics are disabled", "drained in");
  }

  @Test
  void httpPortWithoutIngressModuleFailsStart() {
    assertThat(run(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0"), 1))
        .contains(
            "actormesh.ingress.port", "actormesh-ingress", "Add the module to the dependencies");
  }

  private String run(Map<String, String> environment, int exitCode) {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !EXCLUDED.matcher(entry).find())
            .collect(Collectors.joining(File.pathSeparator));
    return Program.java("-Xmx256m", "-XX:TieredStopAtLevel=1", "-Dactormesh.warm-up=50ms")
        .arguments("-cp", classPath, MinimalNode.class.getName())
        .withoutEnv("MESH_")
        .env(environment)
        .env("MESH_POLICIES_DIR", folder.toString())
        .run()
        .assertExitCode(exitCode);
  }
}
