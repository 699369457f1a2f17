package io.actormesh.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UncontactedServer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Trains a Spring Boot application in its own JVM. */
@Tag("release")
@StartsJvms
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class SpringTrainingTest {

  @Test
  void trainsWithoutDatabaseSecretsOrRunners() throws Exception {
    try (UncontactedServer server = new UncontactedServer()) {
      String output =
          Program.java("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
              .arguments(
                  Application.class.getName(),
                  "--actormesh.training=true",
                  "--actormesh.profile=prod",
                  "--actormesh.discovery.seeds=" + server.address(),
                  "--actormesh.state.url=jdbc:postgresql://" + server.address() + "/shop",
                  "--actormesh.state.password=${MISSING_PASSWORD}")
              .timeout(Duration.ofMinutes(5))
              .run()
              .assertSuccess();

      assertThat(output)
          .contains("The training run is complete. Contracts: [page-counter]")
          .doesNotContain("The runner has run");
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Application {
    public static void main(String[] args) {
      Applications.of(Application.class).registerShutdownHook(true).run(args);
    }

    @Bean
    MeshNodeCustomizer counters() {
      return Counters::host;
    }

    @Bean
    ApplicationRunner runner() {
      return arguments -> System.out.println("The runner has run");
    }
  }
}
