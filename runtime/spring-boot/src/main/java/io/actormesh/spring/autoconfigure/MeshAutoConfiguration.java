package io.actormesh.spring.autoconfigure;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.runtime.context.Framework;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.assembly.StartedNode;
import io.actormesh.runtime.telemetry.prometheus.MicrometerBridge;
import io.actormesh.runtime.time.Timers;
import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.spring.request.SpringFramework;
import io.actormesh.spring.settings.ApplicationDatabase;
import io.actormesh.spring.settings.SpringSettings;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.ServletContext;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;

/** The node, its clients, and its integration with Actuator and Spring's web servers. */
@AutoConfiguration
@Import(MeshWebAutoConfiguration.class)
public final class MeshAutoConfiguration {

  private static final Logger LOG = LoggerFactory.getLogger(MeshAutoConfiguration.class);

  /** Starts the node, which {@link NodeLifecycle} later makes ready and drains. */
  @Bean
  @Primary
  @Lazy(false)
  @ConditionalOnMissingBean
  @DependsOnDatabaseInitialization
  MeshNode meshNode(
      ConfigurableApplicationContext context,
      List<MeshNodeCustomizer> customizers,
      SpringContainer container,
      SpringFramework framework,
      ObjectProvider<NodeLauncher> launchers) {
    Framework.install(framework);
    DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
    Consumer<MeshNodeBuilder> declarations =
        node -> customizers.forEach(each -> each.customize(node));
    MeshNodeBuilder builder = MeshNode.builder();
    declarations.accept(builder);
    String training = context.getEnvironment().getProperty(LoadedSettings.TRAINING);
    builder.trainIfRequested(
        ConfigFactory.parseMap(
            training == null ? Map.of() : Map.of(LoadedSettings.TRAINING, training)));
    ClientBeans.define(beans, builder.contracts());

    NodeLauncher launcher = launchers.getIfAvailable(() -> new NodeLauncher() {});
    Config config =
        new SpringSettings(context.getEnvironment(), builder.contracts()).load(builder.hasRoutes());
    config = ShardingLogLevel.apply(config, beans);
    launcher.configure(
        builder, ApplicationDatabase.resolve(launcher.adjust(config), beans), declarations);
    return container.start(builder);
  }

  @Bean
  static BeanDefinitionRegistryPostProcessor meshClients() {
    return new ClientBeans();
  }

  @Bean
  NodeCallers meshCallers(ConfigurableApplicationContext context) {
    return new NodeCallers(context);
  }

  @Bean
  SpringContainer meshContainer(ConfigurableApplicationContext context, NodeCallers callers) {
    return new SpringContainer(context.getBeanFactory(), callers);
  }

  @Bean
  SpringFramework meshFramework(BeanFactory beans) {
    return new SpringFramework(beans);
  }

  @Bean(NodeLifecycle.BEAN_NAME)
  @Lazy(false)
  NodeLifecycle meshLifecycle(
      ConfigurableApplicationContext context,
      MeshNode node,
      SpringContainer container,
      NodeCallers callers) {
    return new NodeLifecycle(context, node, container, callers, Timers.system());
  }

  /**
   * Completes the integration when all beans exist, also for a node that the application defines.
   */
  @Bean
  @Lazy(false)
  SmartInitializingSingleton meshIntegration(
      ConfigurableApplicationContext context, MeshNode node, SpringFramework framework) {
    return () -> {
      framework.onBeansCreated(StartedNode.of(node).managed(), context.getBeanFactory());
      Framework.install(framework);
      new StartupReport(context, StartedNode.of(node).managed()).warnings().forEach(LOG::warn);
    };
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
  @ConditionalOnClass(name = "org.apache.catalina.connector.Connector")
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class Tomcat {
    @Bean
    TomcatResponses meshTomcatResponses(ObjectProvider<ServletContext> servletContext) {
      return new TomcatResponses(servletContext);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.eclipse.jetty.server.Server")
  @ConditionalOnWebApplication
  static class Jetty {
    @Bean
    JettyResponses meshJettyResponses(ConfigurableApplicationContext context) {
      return new JettyResponses(context);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "reactor.netty.http.server.HttpServer")
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static class Netty {
    @Bean
    NettyResponses meshNettyResponses(ConfigurableApplicationContext context) {
      return new NettyResponses(context);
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
