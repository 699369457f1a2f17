package io.actormesh.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class ProtectiveSettingsTest {

  private static NodeSettings load(Map<String, Object> variables) {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("test", variables));
    Config config = new SpringSettings(environment, List.of()).load(true);
    Findings findings = new Findings();
    NodeSettings settings = NodeSettings.load(config, Map.of(), findings);
    findings.throwIfAny();
    return settings;
  }

  @ParameterizedTest
  @CsvSource({
    "ACTORMESH_INGRESS_AUTH_JWT_SECRET, '', jwt.secret",
    "ACTORMESH_INGRESS_AUTH_JWT_SECRT, a, Did you mean ACTORMESH_INGRESS_AUTH_JWT_SECRET?",
    "ACTORMESH_ADMIN_TOKN, a, Did you mean ACTORMESH_ADMIN_TOKEN?",
    "ACTORMESH_INGRESS_TLS_CERT, a, matches no setting",
    "actormesh.ingress.auth.api-keys.file, ' ', api-keys.file"
  })
  void slipStopsTheStart(String name, String value, String expected) {
    assertThatThrownBy(() -> load(Map.of(name, value)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(expected);
  }

  @Test
  void requiredClaimKeepsItsSpelling() {
    NodeSettings settings =
        load(
            Map.of(
                "actormesh.ingress.auth.jwt.secret",
                "a".repeat(32),
                "actormesh.ingress.auth.jwt.required-claims.org.token_use",
                "access"));

    assertThat(settings.ingress().security().auth().jwt().orElseThrow().requiredClaims())
        .isEqualTo(Map.of("org.token_use", List.of("access")));
  }

  @Test
  void securityPropertiesOfThePoolApplyToTheNode() {
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl("jdbc:postgresql://db/shop");
      pool.setDriverClassName("org.h2.Driver");
      pool.addDataSourceProperty("sslmode", "verify-full");

      ApplicationDatabase database =
          ApplicationDatabase.find(new StaticListableBeanFactory(Map.of("pool", pool)))
              .orElseThrow();
      assertThat(database.url().jdbcUrl())
          .isEqualTo("jdbc:postgresql://db/shop?sslmode=verify-full");
      assertThat(database.unapplied()).isEmpty();
    }
  }
}
