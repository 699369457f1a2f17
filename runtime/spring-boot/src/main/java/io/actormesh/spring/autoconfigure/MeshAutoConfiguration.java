package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.telemetry.prometheus.MicrometerBridge;
import io.actormesh.spring.MeshNodeCustomizer;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;

/** The node, its clients, and its integration with Actuator and Spring's web servers. */
@AutoConfiguration
public final class MeshAutoConfiguration {

  /**
   * Starts the node. Spring closes it, and thereby drains it, after the web server and the beans
   * that use it, and before the beans that the customizers use.
   */
  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  MeshNode meshNode(ConfigurableEnvironment environment, List<MeshNodeCustomizer> customizers) {
    MeshNodeBuilder builder = MeshNode.builder();
    customizers.forEach(each -> each.customize(builder));
    return builder.config(new SpringSettings(environment).load(builder.hasRoutes())).start();
  }

  @Bean
  static BeanFactoryPostProcessor meshClients() {
    return new ClientBeans();
  }

  /**
   * Binds the metrics last, because a service can depend on the registry and the node on the
   * service.
   */
  @Bean
  @Lazy(false)
  MicrometerBridge meshMetrics(MeshNode node, ObjectProvider<MeterRegistry> registries) {
    MicrometerBridge bridge = new MicrometerBridge(node.metrics());
    registries.ifUnique(bridge::bindTo);
    return bridge;
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.http.ProblemDetail")
  @ConditionalOnWebApplication
  static class Web {
    @Bean
    MeshFailureAdvice meshFailureAdvice() {
      return new MeshFailureAdvice();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class Boot4Health {
    @Bean
    @ConditionalOnMissingBean(name = "meshHealthIndicator")
    HealthIndicator meshHealthIndicator(MeshNode node) {
      return () -> {
        List<String> reasons = node.notReadyReasons();
        return (reasons.isEmpty()
                ? Health.up()
                : Health.outOfService().withDetail("reasons", reasons))
            .build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  static class Boot3Health {
    @Bean
    @ConditionalOnMissingBean(name = "meshHealthIndicator")
    org.springframework.boot.actuate.health.HealthIndicator meshHealthIndicator(MeshNode node) {
      return () -> {
        List<String> reasons = node.notReadyReasons();
        var health = org.springframework.boot.actuate.health.Health.up();
        return (reasons.isEmpty() ? health : health.outOfService().withDetail("reasons", reasons))
            .build();
      };
    }
  }
}
