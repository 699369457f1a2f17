package io.actormesh.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.spring.MeshNodeCustomizer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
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
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

@Tag("extended")
@DirtiesContext
@SpringBootTest(
    classes = ReactiveSecurityTest.Application.class,
    properties = "spring.main.web-application-type=reactive")
class ReactiveSecurityTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Sinks.One<String> LOADED = Sinks.one();

  private final WebTestClient client;

  @Autowired
  ReactiveSecurityTest(ConfigurableApplicationContext context) {
    client =
        WebTestClient.bindToApplicationContext(context)
            .configureClient()
            .responseTimeout(TIMEOUT)
            .build();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableWebFlux
  @EnableWebFluxSecurity
  @Import({Vault.Door.class, Controller.class})
  @ImportAutoConfiguration(MeshAutoConfiguration.class)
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
    Mono<Vault.Seen> whoami(MeshRequest request) {
      return Mono.delay(Duration.ofMillis(1)).flatMap(tick -> ask(request));
    }

    /** Continues on the thread that has loaded a value for all requests. */
    @GetMapping("/shared")
    Mono<String> shared(MeshRequest request) {
      return LOADED.asMono().flatMap(value -> ask(request)).map(Vault.Seen::user);
    }

    private Mono<Vault.Seen> ask(MeshRequest request) {
      return Mono.fromCompletionStage(vault.forRequest(request).<Vault.Seen>ask(Vault.Whoami::new));
    }
  }

  @Test
  void callsCarryTheUserAndTheRequestId() {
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
  }

  @Test
  void requestsThatShareAMonoKeepTheirUsers() {
    List<CompletableFuture<Void>> requests =
        Stream.of("ann", "bob", "cy", "di")
            .map(
                user ->
                    CompletableFuture.runAsync(
                        () -> expectOwnUser(user), task -> new Thread(task).start()))
            .toList();
    await().atMost(TIMEOUT).until(() -> LOADED.currentSubscriberCount() == requests.size());

    LOADED.tryEmitValue("value").orThrow();

    assertThat(requests).allSatisfy(request -> assertThat(request).succeedsWithin(TIMEOUT));
  }

  private void expectOwnUser(String user) {
    client
        .get()
        .uri("/shared")
        .headers(headers -> headers.setBasicAuth(user, "password"))
        .exchange()
        .expectBody(String.class)
        .isEqualTo(user);
  }
}
