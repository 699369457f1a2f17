package io.actormesh.spring.autoconfigure;

import io.actormesh.spring.request.ReactiveArguments;
import io.actormesh.spring.request.ServletArguments;
import io.actormesh.spring.request.SpringFramework;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The parameters of controllers, and the responses to failed calls. They also apply in test slices,
 * which start no node.
 */
@AutoConfiguration
@ConditionalOnClass(name = "org.springframework.http.ProblemDetail")
@ConditionalOnWebApplication
public final class MeshWebAutoConfiguration {

  @Bean
  MeshFailureAdvice meshFailureAdvice() {
    return new MeshFailureAdvice();
  }

  private static SpringFramework frameworkOf(BeanFactory beans) {
    return beans
        .getBeanProvider(SpringFramework.class)
        .getIfAvailable(() -> new SpringFramework(beans));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.web.servlet.config.annotation.WebMvcConfigurer")
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class Servlet {
    @Bean
    ServletArguments meshServletArguments(BeanFactory beans) {
      return new ServletArguments(frameworkOf(beans));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.web.reactive.config.WebFluxConfigurer")
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static class Reactive {
    @Bean
    ReactiveArguments meshReactiveArguments(BeanFactory beans) {
      return new ReactiveArguments(frameworkOf(beans));
    }
  }
}
