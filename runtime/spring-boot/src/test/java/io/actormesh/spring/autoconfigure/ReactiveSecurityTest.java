package io.actormesh.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.spring.MeshNodeCustomizer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.reactor.ReactorAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.ReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.config.EnableWebFlux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

@Tag("extended")
@DirtiesContext
@SpringBootTest(
    classes = ReactiveSecurityTest.Application.class,
    properties = {
      "spring.main.web-application-type=reactive",
      "spring.reactor.context-propagation=auto"
    })
class ReactiveSecurityTest {

  @Configuration(proxyBeanMethods = false)
  @EnableWebFlux
  @EnableWebFluxSecurity
  @Import({Vault.Door.class, Controller.class})
  @ImportAutoConfiguration({MeshAutoConfiguration.class, ReactorAutoConfiguration.class})
  static class Application {
    @Bean
    MeshNodeCustomizer services(Vault.Door door) {
      return node -> node.host(Vault.CONTRACT, () -> Vault.create(door));
    }

    @Bean
    SecurityWebFilterChain security(ServerHttpSecurity http) {
      return http.httpBasic(Customizer.withDefaults()).build();
    }

    @Bean
    ReactiveUserDetailsService users() {
      return name ->
          Mono.just(User.withUsername(name).password("{noop}password").roles("USER").build());
    }
  }

  @RestController
  record Controller(ServiceClient<Vault.Command> vault) {

    /** Makes its call after the request has moved to another thread. */
    @GetMapping("/whoami")
    Mono<Vault.Seen> whoami() {
      return Mono.delay(Duration.ofMillis(1))
          .flatMap(tick -> Mono.fromCompletionStage(vault.<Vault.Seen>ask(Vault.Whoami::new)));
    }
  }

  @Test
  void callsCarryTheUserIfReactorPropagatesItAndAreReportedOtherwise(
      @Autowired ConfigurableApplicationContext context) {
    WebTestClient client =
        WebTestClient.bindToApplicationContext(context)
            .configureClient()
            .responseTimeout(Duration.ofMinutes(1))
            .build();
    StartupReport report = new StartupReport(context, context.getBean(MeshNode.class).managed());

    client
        .get()
        .uri("/whoami")
        .header("X-Request-Id", "r-1")
        .headers(headers -> headers.setBasicAuth("bob", "password"))
        .exchange()
        .expectBody(Vault.Seen.class)
        .isEqualTo(new Vault.Seen("bob", "bob", List.of("ROLE_USER"), "r-1", ""));
    client
        .get()
        .uri("/whoami")
        .header("X-Request-Id", "r-2")
        .exchange()
        .expectBody(Vault.Seen.class)
        .isEqualTo(new Vault.Seen("", "", List.of(), "r-2", ""));
    assertThat(report.warnings()).isEmpty();

    Hooks.disableAutomaticContextPropagation();
    assertThat(report.warnings())
        .singleElement()
        .asString()
        .contains("spring.reactor.context-propagation");
  }
}
