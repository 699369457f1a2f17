package io.actormesh.spring.testing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.codec.LocalSerialization;
import io.actormesh.spring.settings.ApplicationDatabase;
import io.actormesh.spring.settings.SpringSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * The settings that isolate the node of a test context. They replace those of the application's
 * main configuration files, but none that the test, a profile or the environment sets.
 *
 * @param keepPorts whether the test has asked for the configured ports
 */
record TestSettings(boolean keepPorts, ClassLoader loader) {

  private static final Logger LOG = LoggerFactory.getLogger(TestSettings.class);

  private static final String ISOLATION =
      """
      actormesh {
        profile = dev
        warm-up = ""
        cluster { host = "127.0.0.1", bind-host = "", arbiter = none }
        cluster { secret = none, secret-file = none }
        ingress.bind-host = ""
        admin.bind-host = ""
        discovery { method = self, seeds = [], forms-new = on }
        consul.publish = off
        policies.directory = none
        state.replay-check = always
        drain.quiet-period = 100 ms
      }
      pekko.coordinated-shutdown.exit-jvm = off
      """;

  private static final String PORTS =
      """
      actormesh {
        cluster { port = 0, bind-port = "" }
        link { port = 0, bind-port = "" }
        admin.port = 0
      }
      """;

  private static final String INGRESS_PORT = "actormesh.ingress.port";

  /** Matches the origin of a file that applies to all profiles, and captures its resource name. */
  private static final Pattern MAIN_FILE =
      Pattern.compile(
          "((?:config/)?application\\.(?:ya?ml|properties|conf|json))(?!.*document #[1-9])");

  /** Matches the origin of any of Spring's configuration files, and captures its name. */
  private static final Pattern SPRING_FILE =
      Pattern.compile("^Config resource '[^\\[]*\\[([^]]+)]");

  /** Matches the output directories of test resources in Maven and in Gradle. */
  private static final Pattern TEST_RESOURCE = Pattern.compile("/(test-classes|resources/test)/");

  Config apply(Config application) {
    Config isolation = ConfigFactory.parseString(keepPorts ? ISOLATION : ISOLATION + PORTS);
    if (!keepPorts
        && application.hasPath(INGRESS_PORT)
        && !application.getString(INGRESS_PORT).isEmpty()) {
      isolation = isolation.withValue(INGRESS_PORT, ConfigValueFactory.fromAnyRef(0));
    }
    boolean emptyStore = needsEmptyStore(application);
    Config result = emptyStore ? application : protectDatabase(application);
    if (emptyStore) {
      isolation = isolation.withFallback(emptyStore());
    }
    List<String> replaced = new ArrayList<>();
    for (Map.Entry<String, ConfigValue> entry : isolation.entrySet()) {
      String key = entry.getKey();
      if (!isSetByTest(application, key)) {
        if (application.hasPath(key) && MAIN_FILE.matcher(originOf(application, key)).find()) {
          replaced.add(key);
        }
        result = result.withValue(key, entry.getValue());
      }
    }
    if (!replaced.isEmpty()) {
      LOG.info(
          "To isolate this test's node, these settings of the application are replaced: {}",
          new TreeSet<>(replaced));
    }
    return result.withFallback(LocalSerialization.TEST_DEFAULT);
  }

  private boolean needsEmptyStore(Config application) {
    return ClassUtils.isPresent("org.h2.Driver", loader)
        && !ApplicationDatabase.isSelected(application)
        && !isSetByTest(application, ApplicationDatabase.URL_KEY)
        && !isSetByTest(application, "actormesh.state.directory");
  }

  private static Config emptyStore() {
    return ConfigFactory.parseMap(
            Map.of(
                "url",
                "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
                "user",
                "",
                "password",
                "",
                "password-file",
                "",
                "create-tables",
                "on"),
            "Spring test context")
        .atPath("actormesh.state");
  }

  /**
   * Marks a database from a file outside of the tests, so that the test kit refuses to reset it.
   */
  private Config protectDatabase(Config application) {
    String key = ApplicationDatabase.URL_KEY;
    Matcher file = SPRING_FILE.matcher(originOf(application, key));
    return file.find() && !isTestResource(file.group(1))
        ? application.withValue(
            key, application.getValue(key).withOrigin(ConfigOriginFactory.newFile(file.group(1))))
        : application;
  }

  private boolean isTestResource(String name) {
    return TEST_RESOURCE.matcher(String.valueOf(loader.getResource(name))).find();
  }

  private boolean isSetByTest(Config application, String key) {
    if (!application.hasPath(key)) {
      return false;
    }
    String origin = originOf(application, key);
    Matcher file = MAIN_FILE.matcher(origin);
    if (file.find()) {
      return isTestResource(file.group(1));
    }
    return !origin.contains("reference.conf") && !origin.equals(SpringSettings.DEFAULTS_ORIGIN);
  }

  private static String originOf(Config config, String key) {
    return config.getValue(key).origin().description();
  }
}
