package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigEncodingTest {

  @ParameterizedTest
  @CsvSource({
    "UTF-16, not UTF-8",
    "x-UTF-16LE-BOM, not UTF-8",
    "windows-1252, not UTF-8",
    "UTF-8, CR alone"
  })
  void fileThatWouldBeMisreadIsRejected(String charset, String problem, @TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("application.conf"), "# Site\rname = \"Süd\"", Charset.forName(charset));
    assertThatThrownBy(() -> ConfigEncoding.parse(() -> ConfigFactory.parseFile(file.toFile())))
        .hasMessageContainingAll("application.conf", problem);
  }
}
