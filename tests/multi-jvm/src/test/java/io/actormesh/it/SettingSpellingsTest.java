package io.actormesh.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starts nodes with every documented duration, size and boolean setting in every documented
 * notation.
 */
@Tag("extended")
class SettingSpellingsTest {

  private static final Path PAGE = Path.of("../../docs/reference/configuration.md");
  private static final Pattern ALLOWED = Pattern.compile("Allowed values: (.*)");
  private static final Pattern FLAG = Pattern.compile("^(on|off|true|false)$|^on, off;");
  private static final Pattern DURATION = Pattern.compile(" to \\d+ (ms|s|min|h|d|days)\\b");
  private static final Pattern SIZE = Pattern.compile(" to \\d+ [KMGT]iB");
  private static final Config DEFAULTS = ConfigFactory.defaultReference();

  /** Values for the keys whose default is empty or a keyword. */
  private static final Map<String, Duration> WITHOUT_DEFAULT =
      Map.of(
          "actormesh.warm-up",
          Duration.ZERO,
          "actormesh.ingress.request-timeout",
          Duration.ofSeconds(40),
          "actormesh.ingress.stream.write-timeout",
          Duration.ofSeconds(30),
          "actormesh.link.dead-after",
          Duration.ofSeconds(2),
          "actormesh.cluster.split-brain.stable-after",
          Duration.ofSeconds(7),
          "actormesh.cluster.failure-detector.heartbeat-interval",
          Duration.ofSeconds(1),
          "actormesh.cluster.failure-detector.acceptable-pause",
          Duration.ofSeconds(5));

  private static final Map<String, Long> NANOS =
      Map.of(
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "sec", 1_000_000_000L,
          "seconds", 1_000_000_000L,
          "m", 60_000_000_000L,
          "min", 60_000_000_000L,
          "minutes", 60_000_000_000L,
          "h", 3_600_000_000_000L,
          "hours", 3_600_000_000_000L,
          "d", 86_400_000_000_000L);

  private static final Map<String, Long> BYTES =
      Map.of(
          "",
          1L,
          "B",
          1L,
          "KiB",
          1L << 10,
          "MiB",
          1L << 20,
          "mib",
          1L << 20,
          "GiB",
          1L << 30,
          "MB",
          1_000_000L);

  @Test
  void documentationListsTestedUnits() throws IOException {
    String page = Files.readString(PAGE);

    assertThat(NANOS.keySet()).allMatch(unit -> page.contains("`" + unit + "`"));
    assertThat(BYTES.keySet()).allMatch(unit -> unit.isEmpty() || page.contains("`" + unit + "`"));
  }

  @ParameterizedTest(name = "{0}, {1}, {2}/{3}")
  @CsvSource({
    "ms, '', on, off",
    "s, B, On, Off",
    "sec, KiB, yes, no",
    "seconds, MiB, TRUE, FALSE",
    "m, mib, true, false",
    "min, GiB, on, off",
    "minutes, MB, on, off",
    "h, B, on, off",
    "hours, B, on, off",
    "d, B, on, off"
  })
  void nodeStartsAndNormalizesValues(String timeUnit, String sizeUnit, String on, String off) {
    Map<String, Duration> durations = new TreeMap<>();
    keys(DURATION).forEach(key -> durations.put(key, defaultDuration(key)));
    List<String> sizes =
        keys(SIZE).stream().filter(key -> !DEFAULTS.getString(key).equals("auto")).toList();
    List<String> flags = keys(FLAG);
    Map<String, String> settings = new TreeMap<>();
    durations.forEach((key, value) -> settings.put(key, format(value.toNanos(), timeUnit, NANOS)));
    sizes.forEach(key -> settings.put(key, format(DEFAULTS.getBytes(key), sizeUnit, BYTES)));
    flags.forEach(key -> settings.put(key, DEFAULTS.getBoolean(key) ? on : off));
    // System properties cannot hold lists, so a comma-separated string must be accepted.
    settings.put("actormesh.discovery.lost-nodes", "a, b");
    assertThat(durations).hasSizeGreaterThan(50);
    assertThat(sizes).hasSizeGreaterThan(15);
    assertThat(flags).hasSizeGreaterThan(10);

    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(asHocon(settings))
            .each((node, index) -> node.host(Probe.CONTRACT, () -> Probe.create("a")))
            .start()) {
      Config effective = mesh.node(0).system().settings().config();

      durations.forEach(
          (key, value) -> {
            if (!isPolicy(key)) {
              assertThat(effective.getDuration(key)).as(key).isCloseTo(value, Duration.ofMillis(1));
            }
          });
      assertThat(sizes)
          .filteredOn(key -> !isPolicy(key))
          .allMatch(key -> effective.getBytes(key).equals(DEFAULTS.getBytes(key)));
      assertThat(flags)
          .filteredOn(key -> !isPolicy(key))
          .allMatch(key -> effective.getBoolean(key) == DEFAULTS.getBoolean(key));
      assertThat(effective.getStringList("actormesh.discovery.lost-nodes"))
          .containsExactly("a", "b");
    }
  }

  /**
   * Returns whether the key is a policy setting. Policies are parsed once and never read from the
   * configuration again.
   */
  private static boolean isPolicy(String key) {
    return key.startsWith("actormesh.services.");
  }

  private static List<String> keys(Pattern allowed) {
    return DEFAULTS.withOnlyPath("actormesh").entrySet().stream()
        .filter(setting -> !setting.getKey().contains(".dispatcher"))
        .filter(setting -> allowed.matcher(allowedValues(setting.getValue())).find())
        .map(Map.Entry::getKey)
        .filter(key -> !DEFAULTS.getString(key).isEmpty() || WITHOUT_DEFAULT.containsKey(key))
        .toList();
  }

  /** Returns the allowed values from the setting's comment or, if it names none, the default. */
  private static String allowedValues(ConfigValue value) {
    Matcher allowed = ALLOWED.matcher(String.join("\n", value.origin().comments()));
    return allowed.find() ? allowed.group(1) : String.valueOf(value.unwrapped());
  }

  private static Duration defaultDuration(String key) {
    return WITHOUT_DEFAULT.containsKey(key) ? WITHOUT_DEFAULT.get(key) : DEFAULTS.getDuration(key);
  }

  private static String format(long amount, String unit, Map<String, Long> units) {
    BigDecimal number =
        BigDecimal.valueOf(amount)
            .divide(BigDecimal.valueOf(requireNonNull(units.get(unit))), 12, RoundingMode.UP);
    return number.stripTrailingZeros().toPlainString() + " " + unit;
  }

  private static String asHocon(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(setting -> setting.getKey() + " = \"" + setting.getValue() + "\"")
        .collect(Collectors.joining("\n"));
  }
}
