package io.actormesh.spring.settings;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.actormesh.test.ModuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.util.ObjectUtils;

/** Compares the metadata from which editors complete properties with {@code reference.conf}. */
class EditorMetadataTest {

  private static final Path FILE =
      ModuleFiles.path("src/main/resources/META-INF/spring-configuration-metadata.json");
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Matches the sections that configure Pekko, and the key that users cannot set. */
  private static final Pattern OMITTED = Pattern.compile(".*\\.(dispatchers?|protocol-version)");

  private final List<String> properties = new ArrayList<>();

  @Test
  void describesEverySetting() throws IOException {
    addSection("actormesh", ConfigFactory.defaultReferenceUnresolved().getObject("actormesh"), "");
    String expected = "{\"properties\": [\n" + String.join(",\n", properties) + "\n]}\n";
    if (Boolean.getBoolean("metadata.write")) {
      Files.writeString(FILE, expected);
    }

    assertThat(Files.readString(FILE).equals(expected))
        .as(
            "%s is current. To update it, run this test with -Dtest.jvm.extra=-Dmetadata.write=true",
            FILE)
        .isTrue();
    assertThat(JSON.readTree(expected).path("properties"))
        .hasSizeGreaterThan(200)
        .allSatisfy(
            property ->
                assertThat(property.path("description").asText()).as("%s", property).isNotEmpty());
  }

  private void addSection(String path, ConfigObject section, String comment) {
    // One comment often describes several consecutive keys.
    String previous = comment;
    List<String> keys = new ArrayList<>(section.keySet());
    keys.sort(
        Comparator.<String>comparingInt(
                key -> requireNonNull(section.get(key)).origin().lineNumber())
            .thenComparing(Comparator.naturalOrder()));
    for (String key : keys) {
      ConfigValue value = requireNonNull(section.get(key));
      String name = path + "." + key;
      String own = String.join("", value.origin().comments()).replaceAll("\\s+", " ").strip();
      previous = own.isEmpty() ? previous : own;
      if (OMITTED.matcher(name).matches()) {
        continue;
      }
      if (!(value instanceof ConfigObject child)) {
        addProperty(name, typeOf(value), previous, value);
        continue;
      }
      if (child.isEmpty() || (child.containsKey("default") && child.size() == 1)) {
        addProperty(name, "java.util.Map<java.lang.String,java.lang.Object>", previous, child);
      }
      addSection(name, child, previous);
    }
  }

  private void addProperty(String name, String type, String description, ConfigValue value) {
    ObjectNode property =
        JSON.createObjectNode().put("name", name).put("type", type).put("description", description);
    if (!(value instanceof ConfigObject) && !ObjectUtils.isEmpty(value.unwrapped())) {
      property.set("defaultValue", JSON.valueToTree(value.unwrapped()));
    }
    properties.add(property.toString());
  }

  /** Returns text for the other settings, which also accept keywords such as {@code auto}. */
  private static String typeOf(ConfigValue value) {
    if (value instanceof ConfigList) {
      return "java.util.List<java.lang.Object>";
    }
    return value.unwrapped() instanceof Boolean ? "java.lang.Boolean" : "java.lang.String";
  }
}
