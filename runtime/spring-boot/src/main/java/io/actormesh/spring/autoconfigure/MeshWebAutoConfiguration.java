package io.actormesh.spring.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/** The responses to failed calls. They also apply in test slices, which start no node. */
@AutoConfiguration
@ConditionalOnClass(name = "org.springframework.http.ProblemDetail")
@ConditionalOnWebApplication
public final class MeshWebAutoConfiguration {

  @Bean
  MeshFailureAdvice meshFailureAdvice() {
    return new MeshFailureAdvice();
  }
}
