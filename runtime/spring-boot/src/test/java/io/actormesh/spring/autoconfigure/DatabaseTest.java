package io.actormesh.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.assembly.StartedNode;
import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("full")
class DatabaseTest {

  private static final String SHARED = "--actormesh.state.url=spring.datasource";

  @TempDir Path folder;

  @Configuration(proxyBeanMethods = false)
  static class Services {
    @Bean
    MeshNodeCustomizer services() {
      return Counters::host;
    }

    /** Makes Spring create the node before the beans of the auto-configurations. */
    @Bean
    IntSupplier increment(ServiceClient<Counters.Increment> counters) {
      return () -> Counters.increment(counters, "a").value();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    DataSourceAutoConfiguration.class,
    JdbcTemplateAutoConfiguration.class,
    FlywayAutoConfiguration.class
  })
  static class Jdbc {}

  @Test
  void nodeUsesTheApplicationsDatabaseAfterItsMigrations() throws IOException {
    // Flyway rejects a schema in which the node has already created its tables.
    Files.writeString(folder.resolve("V1__pages.sql"), "create table page (name varchar(20))");

    try (var context =
        Applications.of(Services.class, Jdbc.class)
            .run(
                SHARED,
                "--spring.flyway.locations=filesystem:" + folder,
                "--spring.datasource.url=jdbc:h2:"
                    + folder.resolve("shop")
                    + ";CASE_INSENSITIVE_IDENTIFIERS=TRUE")) {
      assertThat(context.getBean(IntSupplier.class).getAsInt()).isEqualTo(1);
      assertThat(
              context.getBean(JdbcTemplate.class).queryForList("select * from \"durable_state\""))
          .hasSize(1);
      assertThat(warnings(context)).isEmpty();
    }
  }

  @Test
  void springsEmbeddedDatabaseIsReplacedAndAnH2FileWithoutTheOptionIsRejected() {
    try (var context = Applications.of(Services.class, Jdbc.class).run(SHARED)) {
      assertThat(context.getBean(IntSupplier.class).getAsInt()).isEqualTo(1);
    }

    assertThatThrownBy(
            () ->
                Applications.of(Services.class, Jdbc.class)
                    .run(SHARED, "--spring.datasource.url=jdbc:h2:" + folder.resolve("shop")))
        .rootCause()
        .hasMessageContaining("CASE_INSENSITIVE_IDENTIFIERS");
  }

  @Test
  void keywordWithoutADataSourceIsRejected() {
    assertThatThrownBy(() -> Applications.of(Services.class).run(SHARED))
        .rootCause()
        .hasMessageContainingAll("actormesh.state.url", "spring.datasource.url");
  }

  @Test
  void existingApplicationKeepsItsEmbeddedStoreAndIsToldAboutTheMismatch() {
    try (var context =
        Applications.of(Services.class, Jdbc.class)
            .profiles("prod")
            .run(
                "--actormesh.state.url=",
                "--actormesh.state.directory=" + folder,
                "--spring.flyway.enabled=false",
                "--spring.datasource.url=jdbc:h2:tcp://127.0.0.1:"
                    + UnusedPorts.next()
                    + "/shop;PASSWORD=secret")) {
      assertThat(context.getBean(IntSupplier.class).getAsInt()).isEqualTo(1);

      assertThat(String.join("\n", warnings(context)))
          .contains(
              "actormesh.profile: prod",
              folder.toString(),
              "/shop",
              "actormesh.state.url: spring.datasource")
          .doesNotContain("secret");
    }
  }

  private static List<String> warnings(ConfigurableApplicationContext context) {
    return new StartupReport(context, StartedNode.of(context.getBean(MeshNode.class)).managed())
        .warnings();
  }
}
