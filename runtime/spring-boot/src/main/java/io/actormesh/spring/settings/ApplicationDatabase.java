package io.actormesh.spring.settings;

import static java.util.Objects.requireNonNullElse;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.DatabaseUrl;
import io.actormesh.runtime.node.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * The database of the application's {@link DataSource}. A node opens its own connections to it,
 * because it needs its own timeouts and must not wait for the application's pool.
 *
 * @param unapplied the properties of the pool that change its connections but are not in its URL
 */
public record ApplicationDatabase(DatabaseUrl url, List<String> unapplied) {

  /** The value of {@code actormesh.state.url} that selects the application's database. */
  public static final String KEYWORD = "spring.datasource";

  public static final String URL_KEY = "actormesh.state.url";

  private static final String H2_OPTION = "CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  private static final Logger LOG = LoggerFactory.getLogger(ApplicationDatabase.class);

  /** Returns the database of the only or primary data source, if it reveals its URL. */
  public static Optional<ApplicationDatabase> find(BeanFactory beans) {
    ClassLoader loader = ApplicationDatabase.class.getClassLoader();
    return ClassUtils.isPresent("org.springframework.boot.jdbc.DataSourceBuilder", loader)
            && ClassUtils.isPresent(
                "org.springframework.jdbc.datasource.SimpleDriverDataSource", loader)
        ? Optional.ofNullable(beans.getBeanProvider(DataSource.class).getIfUnique())
            .flatMap(Jdbc::read)
        : Optional.empty();
  }

  /**
   * Replaces the {@link #KEYWORD} with the URL and the credentials of the data source.
   *
   * @throws StartException if the application has no such data source
   */
  public static Config resolve(Config config, BeanFactory beans) {
    boolean overridden = !System.getenv().getOrDefault("MESH_STATE_URL", "").isBlank();
    if (overridden || !isSelected(config)) {
      return config;
    }
    ApplicationDatabase database = find(beans).orElseThrow(ApplicationDatabase::missing);
    if (database.isIncompatibleH2()) {
      return config.withValue(
          URL_KEY, ConfigValueFactory.fromAnyRef(database.substituteH2(), KEYWORD));
    }
    if (!database.unapplied.isEmpty()) {
      LOG.warn(
          "{} = {} uses the URL and the credentials of the data source, but not its {}. Move these"
              + " properties into the URL, as in ?currentSchema=shop&sslmode=require",
          URL_KEY,
          KEYWORD,
          database.unapplied);
    }
    ConfigOrigin origin = config.getValue(URL_KEY).origin();
    Config resolved =
        config.withValue(
            URL_KEY, ConfigValueFactory.fromAnyRef(database.url.jdbcUrl()).withOrigin(origin));
    Config state = config.getConfig("actormesh.state");
    return Stream.of("user", "password", "password-file")
            .allMatch(key -> !state.hasPath(key) || state.getString(key).isEmpty())
        ? resolved
            .withValue(
                "actormesh.state.user", ConfigValueFactory.fromAnyRef(database.url.user(), KEYWORD))
            .withValue(
                "actormesh.state.password",
                ConfigValueFactory.fromAnyRef(database.url.password(), KEYWORD))
        : resolved;
  }

  /** H2 applies this option only when it opens a database, which the application has done. */
  private boolean isIncompatibleH2() {
    return url.jdbcUrl().startsWith("jdbc:h2:")
        && !url.jdbcUrl().toUpperCase(Locale.ROOT).contains(H2_OPTION);
  }

  /** Returns the URL of a new in-memory database, if the application's is in memory too. */
  private String substituteH2() {
    String problem =
        "The node cannot use the application's database "
            + url
            + ", because its URL lacks ;"
            + H2_OPTION;
    if (!url.jdbcUrl().startsWith("jdbc:h2:mem:")) {
      throw new StartException(
          problem + ".", List.of("Append that option to spring.datasource.url."), null);
    }
    LOG.info("{}. It uses a separate in-memory database instead", problem);
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  /** Returns whether a configuration has the {@link #KEYWORD}. */
  public static boolean isSelected(Config config) {
    return config.hasPath(URL_KEY) && config.getValue(URL_KEY).unwrapped().equals(KEYWORD);
  }

  private static StartException missing() {
    return new StartException(
        URL_KEY + " is " + KEYWORD + ", but the application has no data source with a known URL.",
        List.of(
            "Add spring-boot-starter-jdbc and set spring.datasource.url, mark one of several data"
                + " sources as @Primary, or set "
                + URL_KEY
                + " to a JDBC URL."),
        null);
  }

  /** The use of Spring JDBC, which is optional. */
  private static final class Jdbc {

    private static final String PROPERTIES = "dataSourceProperties";

    static Optional<ApplicationDatabase> read(DataSource source) {
      SimpleDriverDataSource copy;
      try {
        copy = DataSourceBuilder.derivedFrom(source).type(SimpleDriverDataSource.class).build();
      } catch (RuntimeException unsupported) {
        LOG.debug("Failed to read the URL of {}", source.getClass(), unsupported);
        return Optional.empty();
      }
      BeanWrapper pool = new BeanWrapperImpl(source);
      List<String> unapplied = new ArrayList<>();
      for (String name : List.of("schema", "connectionInitSql")) {
        if (pool.isReadableProperty(name) && !ObjectUtils.isEmpty(pool.getPropertyValue(name))) {
          unapplied.add(name);
        }
      }
      Map<String, String> protective = new TreeMap<>();
      if (pool.isReadableProperty(PROPERTIES)
          && pool.getPropertyValue(PROPERTIES) instanceof Map<?, ?> properties) {
        properties.forEach(
            (name, value) -> protective.put(String.valueOf(name), String.valueOf(value)));
        protective.keySet().removeIf(name -> !DatabaseUrl.isSecurityParameter(name));
        if (protective.size() < properties.size()) {
          unapplied.add(PROPERTIES);
        }
      }
      return Optional.ofNullable(copy.getUrl())
          .map(
              url ->
                  new DatabaseUrl(
                      url,
                      requireNonNullElse(copy.getUsername(), ""),
                      requireNonNullElse(copy.getPassword(), "")))
          .map(
              url -> new ApplicationDatabase(url.withDefaults(protective), List.copyOf(unapplied)));
    }
  }
}
