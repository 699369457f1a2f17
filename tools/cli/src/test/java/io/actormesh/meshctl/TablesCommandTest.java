package io.actormesh.meshctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the errors of {@code meshctl tables}. The Spring Boot sample's test runs its script. */
class TablesCommandTest {

  @Test
  void fileThatIsNotAJarIsNamed(@TempDir Path folder) throws IOException {
    Path text = Files.writeString(folder.resolve("notes.txt"), "text");

    assertThat(failureOf(text)).contains("notes.txt", "expected: the application's jar");
  }

  @Test
  void jarWithoutTheStateModuleIsNamed(@TempDir Path folder) throws IOException {
    assertThat(failureOf(jarWith(folder, "BOOT-INF/classes/application.yml")))
        .contains("does not contain actormesh-state");
  }

  @Test
  void entryThatLeavesTheJarIsNotExtracted(@TempDir Path folder) throws IOException {
    assertThat(failureOf(jarWith(folder, "BOOT-INF/lib/../../meshctl-escaped")))
        .contains("is outside of the jar");
  }

  private static Path jarWith(Path folder, String entry) throws IOException {
    Path jar = folder.resolve("application.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry(entry));
    }
    return jar;
  }

  private static String failureOf(Path jar) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    var shell =
        new CommandEnvironment(
            writer, writer, InputStream.nullInputStream(), Map.of(), InstantSource.system(), false);

    assertThat(Meshctl.run(shell, "tables", jar.toString(), "postgresql"))
        .isEqualTo(ExitStatus.USAGE.code());
    return output.toString();
  }
}
