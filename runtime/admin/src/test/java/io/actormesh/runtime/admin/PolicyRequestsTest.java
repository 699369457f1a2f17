package io.actormesh.runtime.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how policy settings are read from a request body. */
class PolicyRequestsTest {

  private static final ContentType YAML = ContentTypes.parse("application/yaml; charset=UTF-8");

  @Test
  void yamlScalarsKeepTheirSpelling() {
    String yaml =
        """
        ---
        throttle: { rate: 60, burst: 1_000 }
        routes:
          - when: { caller: 007 }   # a label
            to: 1.10
        idempotent: true
        deadline: ~
        """;
    assertThat(yaml(yaml).replace("\n", ""))
        .isEqualTo(
            "{\"throttle\":{\"rate\":60,\"burst\":\"1_000\"},\"routes\":[{\"when\":{\"caller\":\"007\"},"
                + "\"to\":\"1.10\"}],\"idempotent\":true,\"deadline\":null}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "throttle: { rate: 1 }/deadline: 1 s/throttle: { burst: 2 } | line 3 | throttle",
        "deadline: 1 s/---/throttle: { rate: 1 } | line 3 | second YAML document",
        "deadline: [1 | line | ",
        "- deadline | line 1 | expected: key: value",
      })
  void invalidYamlIsRejectedWithLineNumber(String yaml, String line, String problem) {
    assertThatThrownBy(() -> yaml(yaml.replace('/', '\n')))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(line)
        .hasMessageContaining(problem == null ? "" : problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "\uFEFF", "# deadline = 2 s\n// another comment\n"})
  void emptyBodyIsRejectedInsteadOfDeletingSettings(String empty) {
    for (ContentType type : new ContentType[] {YAML, ContentTypes.TEXT_PLAIN_UTF8}) {
      if (type == YAML && empty.contains("//")) {
        continue;
      }
      HttpRequest put =
          HttpRequest.PUT("/").withEntity(HttpEntities.create(type, empty.getBytes(UTF_8)));
      assertThatThrownBy(() -> PolicyRequests.settings(put))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("meshctl policies delete");
    }
    assertThat(PolicyRequests.settings(HttpRequest.PUT("/").withEntity("{}"))).isEqualTo("{}");
  }

  @Test
  void byteOrderMarkDoesNotHideADuplicateKey() {
    HttpRequest put = HttpRequest.PUT("/").withEntity("\uFEFF{\"a\": 1, \"a\": 2}");
    assertThatThrownBy(() -> PolicyRequests.settings(put)).hasMessageContaining("Duplicate field");
  }

  private static String yaml(String text) {
    return PolicyRequests.settings(
        HttpRequest.PUT("/").withEntity(HttpEntities.create(YAML, text.getBytes(UTF_8))));
  }
}
