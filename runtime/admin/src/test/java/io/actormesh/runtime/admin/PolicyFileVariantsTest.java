package io.actormesh.runtime.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ServicePolicy;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that a policy file keeps its meaning when it is reformatted or re-encoded, and that
 * invalid edits are rejected with a precise message.
 */
class PolicyFileVariantsTest {

  private static final Config REFERENCE = ConfigFactory.parseResources("reference.conf");

  private static final Map<String, String> SAMPLES =
      Map.of(
          "hocon",
          """
          # for the sale
          deadline = 2 s
          throttle {
            rate = 500
            queue = 200
            queue-bytes = 16 MiB
            shadow = on
          }
          routes = [{ when { caller = shop }, to = "version:1.10" }]
          """,
          "json",
          """
          {
            "deadline": "2 s",
            "throttle": { "rate": 500, "queue": 200, "queue-bytes": "16 MiB", "shadow": true },
            "routes": [ { "when": { "caller": "shop" }, "to": "version:1.10" } ]
          }
          """,
          "yaml",
          """
          # for the sale
          deadline: 2 s
          throttle:
            rate: 500
            queue: 200
            queue-bytes: 16 MiB
            shadow: true
          routes:
            - when: { caller: shop }
              to: version:1.10
          """);

  private static final ServicePolicy EXPECTED = policy("hocon", sample("hocon").getBytes(UTF_8));

  private static String sample(String format) {
    return Objects.requireNonNull(SAMPLES.get(format), format);
  }

  /**
   * Returns text transformations, keyed by name, that must not change the meaning of a policy file
   * in any format.
   */
  private static Map<String, UnaryOperator<String>> commonEdits() {
    Map<String, UnaryOperator<String>> changes = new LinkedHashMap<>();
    changes.put("unchanged", text -> text);
    changes.put("CRLF line endings", text -> text.replace("\n", "\r\n"));
    changes.put("CR line endings", text -> text.replace('\n', '\r'));
    changes.put("no final newline", String::strip);
    changes.put("trailing whitespace", text -> text.replace("\n", "  \n"));
    changes.put("leading and trailing blank lines", text -> "\n\n" + text + "\n\n");
    changes.put(
        "no space before the unit", text -> text.replace("2 s", "2s").replace("16 M", "16M"));
    changes.put(
        "different unit", text -> text.replace("2 s", "2000 ms").replace("16 M", "16384 K"));
    changes.put("informal unit name", text -> text.replace("2 s", "2 sec"));
    changes.put("quoted number", text -> text.replace("500", "\"500\""));
    changes.put("number with a digit separator", text -> text.replace("500", "\"5_00\""));
    changes.put("hexadecimal number", text -> text.replace("500", "\"0x1F4\""));
    changes.put("number with a decimal point", text -> text.replace("500", "500.0"));
    changes.put("quoted string", text -> text.replaceAll(" shop\\b", " 'shop'".replace('\'', '"')));
    changes.put("capitalized boolean", text -> text.replaceAll("\\bon\\b|true", "\"On\""));
    changes.put("boolean synonym", text -> text.replaceAll("\\bon\\b|true", "\"yes\""));
    return changes;
  }

  static Stream<Named<PolicyFile>> equivalentFiles() {
    return SAMPLES.entrySet().stream()
        .flatMap(
            sample -> {
              String format = sample.getKey();
              String text = sample.getValue();
              Stream<Named<PolicyFile>> changed =
                  commonEdits().entrySet().stream()
                      .map(change -> named(format, change.getKey(), change.getValue().apply(text)));
              return Stream.concat(changed, Stream.of(named(format, "BOM", "\uFEFF" + text)));
            });
  }

  private record PolicyFile(String format, String text) {}

  private static Named<PolicyFile> named(String format, String change, String text) {
    return Named.of(format + ", " + change, new PolicyFile(format, text));
  }

  @ParameterizedTest
  @MethodSource("equivalentFiles")
  void equivalentFileYieldsSamePolicy(PolicyFile file) {
    assertThat(policy(file.format(), file.text().getBytes(UTF_8))).isEqualTo(EXPECTED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "hocon | 500         | '\"1,500\"' | throttle.rate       | String:4 | an integer",
        "hocon | 2 s         | 2        | deadline            | String:2 | with a unit",
        "hocon | 2 s         | “2 s”    | deadline            | String:2 | with a unit",
        "hocon | 16 MiB      | 16 MB2   | queue-bytes         | String:6 | a size",
        "json  | queue-b     | queueB   | throttle.queueBytes | String:3 | queue-bytes?",
        "yaml  | 500         | n/a      | throttle.rate       | String:4 | an integer",
        "yaml  | 16 MiB      | ''       | queue-bytes         | String:6 | a size",
        "yaml  | '  rate'    | '\trate' | line                | 4        | TAB",
        "yaml  | queue-bytes | queue    | line                | 6        | duplicate key",
      })
  void invalidEditIsReportedWithKeyAndLine(
      String format, String from, String to, String key, String line, String reason) {
    byte[] content = sample(format).replace(from, to).getBytes(UTF_8);
    assertThat(problem(format, content)).contains(key, line, reason);
  }

  @ParameterizedTest
  @CsvSource({"hocon", "json", "yaml"})
  void unsupportedEncodingIsRejected(String format) {
    String text = "\uFEFF" + sample(format).replace("shop", "gesch\u00e4ft");
    for (Charset charset : List.of(ISO_8859_1, UTF_16LE, UTF_16BE)) {
      assertThat(problem(format, text.getBytes(charset)))
          .contains("not valid UTF-8", "Save the file as UTF-8");
    }
  }

  private static String problem(String format, byte[] content) {
    Findings findings = new Findings();
    try {
      var unused = policy(format, content, findings);
    } catch (RuntimeException unreadable) {
      return String.valueOf(unreadable.getMessage());
    }
    return findings.list().toString();
  }

  private static ServicePolicy policy(String format, byte[] content) {
    Findings findings = new Findings();
    ServicePolicy policy = policy(format, content, findings);
    assertThat(findings.list()).isEmpty();
    return policy;
  }

  /** Parses a policy file in the same way as a node that receives it in a PUT request. */
  private static ServicePolicy policy(String format, byte[] content, Findings findings) {
    var type =
        format.equals("yaml")
            ? ContentTypes.parse("application/yaml")
            : ContentTypes.parse("application/" + format);
    HttpRequest request = HttpRequest.PUT("/").withEntity(HttpEntities.create(type, content));
    Config settings = ConfigFactory.parseString(PolicyRequests.settings(request));
    Config all = settings.atPath("actormesh.services.greeter").withFallback(REFERENCE).resolve();
    return ConfiguredPolicies.load(all, findings).of("greeter").current();
  }
}
