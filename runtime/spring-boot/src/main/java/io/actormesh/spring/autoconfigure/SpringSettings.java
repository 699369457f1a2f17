package io.actormesh.spring.autoconfigure;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.SpringFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Converts Spring's environment to the configuration of a node. */
final class SpringSettings {

  private static final Logger LOG = LoggerFactory.getLogger(SpringSettings.class);

  /** Matches an element of a property name: a bracketed key or index, or a plain key. */
  private static final Pattern ELEMENT = Pattern.compile("\\[([^]]+)]|([^.\\[]+)");

  /** Spring's web server uses 8080, which is also the default of the ingress. */
  private static final String INGRESS_PORT = "8081";

  private final ConfigurableEnvironment environment;
  private final Config reference = ConfigFactory.defaultReference();

  /** The top-level keys of the libraries, such as {@code actormesh} and {@code pekko}. */
  private final Set<String> sections = ConfigFactory.defaultReferenceUnresolved().root().keySet();

  SpringSettings(ConfigurableEnvironment environment) {
    this.environment = environment;
  }

  /** Returns the complete configuration, in which Spring's properties override the HOCON files. */
  Config load(boolean hasRoutes) {
    Config spring = ConfigFactory.empty();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> properties) {
        spring = spring.withFallback(convert(properties));
      }
    }
    Config application = spring.withFallback(files());
    Config resolved = ConfigFactory.load(application);
    boolean needsIngress =
        hasRoutes
            || !resolved
                .getValue("actormesh.ingress")
                .equals(reference.getValue("actormesh.ingress"));
    Map<String, Object> defaults =
        Map.of(
            "actormesh.ingress.port",
            needsIngress ? INGRESS_PORT : "",
            "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook",
            false,
            SpringFiles.STARTER_KEY,
            true);
    return ConfigFactory.load(
        application.withFallback(ConfigFactory.parseMap(defaults, "Spring Boot starter")));
  }

  /** Omits {@code application.properties}, whose lists and placeholders only Spring understands. */
  private static Config files() {
    return Stream.of("config.file", "config.resource", "config.url")
            .anyMatch(System.getProperties()::containsKey)
        ? ConfigFactory.defaultApplication()
        : ConfigFactory.parseResources("application.conf")
            .withFallback(ConfigFactory.parseResources("application.json"));
  }

  private Config convert(EnumerablePropertySource<?> source) {
    Map<Object, Object> root = new HashMap<>();
    for (String property : source.getPropertyNames()) {
      String name =
          source instanceof SystemEnvironmentPropertySource ? nameOfVariable(property) : property;
      List<Object> path = parse(name);
      if (path.size() > 1 && sections.contains(path.get(0).toString())) {
        put(root, path, value(path, property), name);
      }
    }
    return ((ConfigObject) ConfigValueFactory.fromAnyRef(withLists(root), source.getName()))
        .toConfig();
  }

  /** Returns the property that a variable such as {@code ACTORMESH_STATE_URL} sets, or else "". */
  private String nameOfVariable(String variable) {
    if (!variable.startsWith("ACTORMESH_") && !variable.startsWith("PEKKO_")) {
      return variable.contains(".") ? variable : "";
    }
    Stream<String> declared =
        environment.getPropertySources().stream()
            .flatMap(
                source ->
                    source instanceof EnumerablePropertySource<?> all
                        ? Stream.of(all.getPropertyNames())
                        : Stream.empty());
    Optional<String> name =
        Stream.concat(reference.entrySet().stream().map(Map.Entry::getKey), declared)
            .filter(
                key ->
                    key.contains(".")
                        && key.replaceAll("[\\W_]", "").equalsIgnoreCase(variable.replace("_", "")))
            .findFirst();
    if (name.isEmpty()) {
      LOG.warn(
          "The environment variable {} matches no setting. To set a property of a service, also"
              + " declare that property in application.yml.",
          variable);
    }
    // The source that declares a list applies the variables of its elements.
    return name.filter(key -> !key.contains("[")).orElse("");
  }

  private static List<Object> parse(String name) {
    return ELEMENT
        .matcher(name)
        .results()
        .<Object>map(
            match ->
                match.group(1) == null
                    ? match.group(2)
                    : match.group(1).matches("\\d{1,9}")
                        ? Integer.valueOf(match.group(1))
                        : match.group(1))
        .toList();
  }

  /** Returns the value of a property as the type that the setting's default has. */
  private Object value(List<Object> path, String property) {
    String key =
        ConfigUtil.joinPath(path.stream().map(String::valueOf).toList())
            .replaceFirst("^(actormesh\\.(services|external))\\.[^.]+", "$1.default");
    Object expected = reference.hasPath(key) ? reference.getAnyRef(key) : null;
    Object parsed = environment.getProperty(property, Object.class, "");
    if (parsed instanceof Double
        && key.matches("actormesh\\.node\\..*|.*\\.(password|token|app-version)")) {
      throw new IllegalArgumentException(
          property
              + ": YAML has read the value as a number, which turns 1.10 into 1.1. Put it in"
              + " quotes");
    }
    // YAML reads OFF as a boolean, even if it is a log level.
    if (parsed instanceof Boolean flag && expected instanceof String) {
      return flag ? "on" : "off";
    }
    // Spring writes a list as comma-separated text, and an empty list as an empty string.
    return expected instanceof List
        ? Stream.of(parsed.toString().split(",", -1))
            .map(String::strip)
            .filter(each -> !each.isEmpty())
            .toList()
        : parsed.toString();
  }

  @SuppressWarnings("unchecked") // This method creates all maps of the tree.
  private static void put(
      Map<Object, Object> parent, List<Object> path, Object value, String name) {
    Object child =
        path.size() == 1
            ? parent.put(path.get(0), value)
            : parent.computeIfAbsent(path.get(0), key -> new HashMap<>());
    if ((child instanceof Map) != (path.size() > 1)) {
      throw new IllegalArgumentException(
          name
              + ": '"
              + path.get(0)
              + "' has both a value and nested properties. Write a key that contains a dot in"
              + " brackets, as in \"[a.b]\"");
    }
    if (child instanceof Map) {
      put((Map<Object, Object>) child, path.subList(1, path.size()), value, name);
    }
  }

  private static Object withLists(Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      return value;
    }
    if (!map.isEmpty() && map.keySet().stream().allMatch(Integer.class::isInstance)) {
      return new TreeMap<>(map).values().stream().map(SpringSettings::withLists).toList();
    }
    Map<String, Object> converted = new HashMap<>();
    map.forEach((key, each) -> converted.put(key.toString(), withLists(each)));
    return converted;
  }
}
