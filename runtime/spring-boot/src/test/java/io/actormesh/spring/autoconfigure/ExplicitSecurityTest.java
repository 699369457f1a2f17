package io.actormesh.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.spring.MeshNodeCustomizer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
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
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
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
    classes = ExplicitSecurityTest.Application.class,
    properties = {"spring.main.web-application-type=reactive", "actormesh.context=explicit"})
class ExplicitSecurityTest {
  private static final List<String> USERS = List.of("ann", "bob", "cy", "di");
  private static final Sinks.One<String> LOADED = Sinks.one();

  record Whoami(ActorRef<String> replyTo) {}

  @Configuration(proxyBeanMethods = false)
  @EnableWebFlux
  @EnableWebFluxSecurity
  @Import(Controller.class)
  @ImportAutoConfiguration(MeshAutoConfiguration.class)
  static class Application {
    @Bean
    MeshNodeCustomizer services() {
      return node ->
          node.host(
              ServiceContract.of("users", Whoami.class),
              () -> Behaviors.receiveMessage(ExplicitSecurityTest::handle));
    }

    @Bean
    SecurityWebFilterChain security(ServerHttpSecurity http) {
      return http.httpBasic(Customizer.withDefaults()).build();
    }

    @Bean
    ReactiveUserDetailsService users() {
      return name ->
          Mono.just(User.withUsername(name).password("{noop}password").roles(name).build());
    }
  }

  @RestController
  record Controller(ServiceClient<Whoami> users) {
    /** Continues on the thread that has loaded a value for all requests. */
    @GetMapping("/whoami")
    Mono<String> whoami(MeshRequest request) {
      return LOADED
          .asMono()
          .flatMap(
              value ->
                  Mono.fromCompletionStage(users.forRequest(request).<String>ask(Whoami::new)));
    }
  }

  private static Behavior<Whoami> handle(Whoami call) {
    call.replyTo()
        .tell(
            MeshRequest.of(call.replyTo()).runAs(ExplicitSecurityTest::user) + ", then " + user());
    return Behaviors.same();
  }

  private static String user() {
    Authentication user = SecurityContextHolder.getContext().getAuthentication();
    return user == null ? "nobody" : user.getName() + user.getAuthorities();
  }

  @Test
  void requestsThatShareAMonoKeepTheirUsersWhichExistOnlyInRunAs(
      @Autowired ConfigurableApplicationContext context) {
    WebTestClient client =
        WebTestClient.bindToApplicationContext(context)
            .configureClient()
            .responseTimeout(Duration.ofMinutes(1))
            .build();
    List<CompletableFuture<Void>> requests =
        USERS.stream()
            .map(
                user ->
                    CompletableFuture.runAsync(
                        () ->
                            client
                                .get()
                                .uri("/whoami")
                                .headers(headers -> headers.setBasicAuth(user, "password"))
                                .exchange()
                                .expectBody(String.class)
                                .isEqualTo(user + "[ROLE_" + user + "], then nobody"),
                        task -> new Thread(task).start()))
            .toList();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> LOADED.currentSubscriberCount() == USERS.size());

    LOADED.tryEmitValue("value").orThrow();

    assertThat(requests)
        .allSatisfy(request -> assertThat(request).succeedsWithin(Duration.ofMinutes(1)));
  }
}
