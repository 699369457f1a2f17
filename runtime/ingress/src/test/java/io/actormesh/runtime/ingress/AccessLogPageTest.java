package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.ingress.log.AccessLogField;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccessLogPageTest {

  private static final Path PAGE = Path.of("../../docs/operations/monitoring.md");

  @Test
  void pageListsEveryFieldWithItsDescription() throws IOException {
    List<String> rows =
        Stream.of(AccessLogField.values())
            .map(field -> "| `" + field.key() + "` | " + field.description() + " |")
            .toList();
    List<String> lines = Files.readAllLines(PAGE);
    int first = lines.indexOf("| Field | Meaning |") + 2;
    assertThat(lines.subList(first, first + rows.size())).isEqualTo(rows);
    assertThat(lines.get(first + rows.size())).isEmpty();
  }
}
