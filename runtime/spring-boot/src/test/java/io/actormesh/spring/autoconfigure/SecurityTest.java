package io.actormesh.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.assembly.StartedNode;
import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.testkit.MeshCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.http.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.autoconfigure.security.servlet.SecurityFilterAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.DispatcherServletAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactoryAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@Tag("extended")
@DirtiesContext
@SpringBootTest(
    classes = SecurityTest.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {
      "server.address=127.0.0.1",
      "actormesh.services.vault.access.rules[0].deny=identity:mallory",
      // The hash is that of the key "secret".
      "actormesh.ingress.auth.apiKeys.keys.ci.sha256=2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b",
      "actormesh.ingress.auth.apiKeys.keys.ci.roles=ADMIN"
    })
class SecurityTest {

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final Queue<MeshRequest> KEPT = new ConcurrentLinkedQueue<>();

  private final ConfigurableApplicationContext context;
  private final MeshCluster mesh;
  private final ServiceClient<Vault.Command> vault;
  @LocalServerPort private int port;

  @Autowired
  SecurityTest(
      ConfigurableApplicationContext context,
      MeshCluster mesh,
      ServiceClient<Vault.Command> vault) {
    this.context = context;
    this.mesh = mesh;
    this.vault = vault;
  }

  @Configuration(proxyBeanMethods = false)
  @EnableWebSecurity
  @EnableMethodSecurity
  @Import({Vault.Door.class, Controller.class})
  @ImportAutoConfiguration({
    MeshAutoConfiguration.class, ServletWebServerFactoryAutoConfiguration.class,
        DispatcherServletAutoConfiguration.class,
    WebMvcAutoConfiguration.class, JacksonAutoConfiguration.class,
        HttpMessageConvertersAutoConfiguration.class,
    SecurityFilterAutoConfiguration.class
  })
  static class Application {
    @Bean
    MeshNodeCustomizer services(Vault.Door door) {
      return node ->
          node.host(Vault.CONTRACT, () -> Vault.create(door))
              .hostWith(Vault.FRONT, Vault::front)
              .expose(Vault.CONTRACT);
    }

    @Bean
    SecurityFilterChain security(HttpSecurity http) throws Exception {
      return http.httpBasic(Customizer.withDefaults()).build();
    }

    @Bean
    UserDetailsService users() {
      return name ->
          User.withUsername(name)
              .password("{noop}password")
              .roles(name.equals("alice") ? "ADMIN" : "USER")
              .build();
    }
  }

  @RestController
  record Controller(ServiceClient<Vault.Command> vault, ServiceClient<Vault.Relay> front) {

    @GetMapping("/whoami")
    CompletionStage<Vault.Seen> whoami(MeshRequest request) {
      return vault.forRequest(request).ask(Vault.Whoami::new);
    }

    @GetMapping("/keep")
    void keep(MeshRequest request) {
      KEPT.add(request);
    }

    @GetMapping("/bound")
    CompletionStage<Vault.Seen> bound(MeshRequest request) {
      return CompletableFuture.completedFuture(vault)
          .thenComposeAsync(
              client -> client.forRequest(request).ask(Vault.Whoami::new),
              task -> new Thread(task).start());
    }

    @GetMapping("/open")
    int open(MeshRequest request) {
      return vault.forRequest(request).<Integer>ask(Vault.Open::new).join();
    }

    @GetMapping("/relay")
    CompletionStage<Integer> relay(MeshRequest request) {
      return front.forRequest(request).ask(Vault.Relay::new);
    }

    @GetMapping("/rent/{box}")
    CompletionStage<Done> rent(@PathVariable String box, MeshRequest request) {
      return vault.forRequest(request).askWithStatus(replyTo -> new Vault.Rent(box, replyTo));
    }
  }

  @AfterEach
  void clearUser() {
    SecurityContextHolder.clearContext();
  }

  @Test
  void controllersCallsCarryItsUserTraceAndRequestId() {
    HttpResponse<String> response =
        get(
            "/whoami",
            "bob",
            "X-Request-Id",
            "r-1",
            "traceparent",
            "00-" + TRACE_ID + "-00f067aa0ba902b7-01");

    assertThat(response.body())
        .isEqualTo(
            "{\"identity\":\"bob\",\"user\":\"bob\",\"authorities\":[\"ROLE_USER\"],\"requestId\":\"r-1\",\"traceId\":\""
                + TRACE_ID
                + "\"}");
  }

  @Test
  void requestParameterCarriesTheUserToAnyThread() {
    assertThat(get("/bound", "bob").body()).contains("\"identity\":\"bob\"", "ROLE_USER");
    assertThat(get("/bound", "mallory").statusCode()).isEqualTo(403);
  }

  @Test
  void userOfTheThreadNeverAppliesToACall() {
    logIn("alice", "ROLE_ADMIN");

    assertThatIllegalStateException()
        .isThrownBy(() -> vault.<Vault.Seen>ask(Vault.Whoami::new).join())
        .withMessageContaining("not bound to a request");
    assertThat(vault.asService().<Vault.Seen>ask(Vault.Whoami::new).join())
        .returns("", Vault.Seen::identity)
        .returns(List.of(), Vault.Seen::authorities);
  }

  @Test
  void handlerHasNoUserOutsideOfRunAs() {
    assertThat(vault.forRequest(requestOf("bob")).<Boolean>ask(Vault.HasThreadUser::new).join())
        .isFalse();
  }

  @Test
  void clientCannotChooseItsIdentityOrForgeARequestId() {
    HttpResponse<String> response =
        get(
            "/whoami",
            "",
            "Mesh-Identity",
            "alice",
            "X-Forwarded-User",
            "alice",
            "X-Request-Id",
            "<b>");

    String assigned = response.headers().firstValue("X-Request-Id").orElseThrow();
    assertThat(assigned).matches("[0-9a-f]{16}");
    assertThat(response.body()).contains("\"identity\":\"\",\"user\":\"\"", assigned);
  }

  @Test
  void accessRulesApplyToTheUser() {
    assertThat(get("/whoami", "mallory"))
        .returns(403, HttpResponse::statusCode)
        .extracting(HttpResponse::body)
        .asString()
        .contains("\"started\":\"no\"", "The caller is not allowed");
  }

  @Test
  void denialByMethodSecurityIs403AndLeavesTheActorRunning() {
    int opened = Integer.parseInt(get("/open", "alice").body());

    for (String user : List.of("bob", "")) {
      assertThat(get("/open", user).statusCode()).isEqualTo(403);
      assertThat(get("/relay", user).body())
          .contains("403", "MESH-FORBIDDEN", "\"started\":\"yes\"");
    }
    assertThat(get("/relay", "alice").body()).isEqualTo(Integer.toString(opened + 1));
  }

  @Test
  void handlerOnAnotherNodeSeesTheUser() {
    MeshNode other = mesh.start();
    other.withdraw("vault").toCompletableFuture().join();
    ServiceClient<Vault.Command> remote = other.client(Vault.CONTRACT);

    assertThat(
            remote
                .forRequest(requestOf("alice"))
                .<Vault.Seen>ask(Vault.Whoami::new)
                .join()
                .authorities())
        .containsExactly("ROLE_ADMIN");
    assertThatThrownBy(
            () -> remote.forRequest(requestOf("bob")).<Integer>ask(Vault.Open::new).join())
        .cause()
        .isInstanceOfSatisfying(
            MeshFailure.class,
            failure -> assertThat(failure.code()).isEqualTo(FailureCode.FORBIDDEN));
  }

  @Test
  void authoritiesDoNotPassToAnotherIdentity() {
    logIn("alice", "ROLE_ADMIN");

    Vault.Seen seen =
        mesh.as("bob").client(Vault.CONTRACT).<Vault.Seen>ask(Vault.Whoami::new).join();

    assertThat(seen.user()).isEqualTo("bob");
    assertThat(seen.authorities()).isEmpty();
  }

  @Test
  void unstashedMessageDoesNotSeeTheUserThatReleasedIt() {
    CompletableFuture<Vault.Seen> held = vault.forRequest(requestOf("bob")).ask(Vault.Hold::new);

    ServiceClient<Vault.Command> ofAlice = vault.forRequest(requestOf("alice"));
    await().until(() -> ofAlice.<Integer>ask(Vault.Release::new).join() == 1);

    assertThat(held.join().user()).isEqualTo("bob");
  }

  @Test
  void invalidNamesGetDistinctIdentities() {
    Set<String> identities = new HashSet<>();
    for (String name : List.of("bob", " bob", "b".repeat(300), "b".repeat(301))) {
      identities.add(
          vault.forRequest(requestOf(name)).<Vault.Seen>ask(Vault.Whoami::new).join().identity());
    }

    assertThat(identities).hasSize(4);
  }

  @Test
  void runAsHasTheOriginalAuthenticationAndRestoresThatOfTheThread() {
    MeshRequest request = requestOf("bob");
    Authentication own = logIn("alice");

    assertThat(request.runAs(Vault::currentUser).orElseThrow())
        .extracting(Authentication::getPrincipal)
        .isInstanceOfSatisfying(
            User.class, user -> assertThat(user.getUsername()).isEqualTo("bob"));
    assertThat(Vault.currentUser()).containsSame(own);
  }

  @Test
  void callbackDoesNotKeepTheUserOfRunAs() {
    MeshRequest request = requestOf("bob");

    CompletableFuture<Boolean> hasUser =
        request.runAs(
            () ->
                vault
                    .forRequest(request)
                    .<Vault.Seen>ask(Vault.Whoami::new)
                    .thenApply(seen -> Vault.currentUser().isPresent()));

    assertThat(hasUser.join()).isFalse();
  }

  @Test
  void rolesOfTheIngressApplyToMethodSecurity() {
    assertThat(post("/vault/open", "{}", "X-API-Key", "secret").statusCode()).isEqualTo(200);
    assertThat(post("/vault/open", "{}", "Mesh-Identity", "alice").statusCode()).isEqualTo(403);
    assertThat(post("/vault/open", "{}", "X-Forwarded-User", "alice").statusCode()).isEqualTo(401);
  }

  @Test
  void exposedServiceThatBypassesSpringSecurityIsReported() {
    assertThat(new StartupReport(context, StartedNode.of(mesh.node(0)).managed()).warnings())
        .singleElement()
        .asString()
        .contains("Spring Security", "the service vault", "actormesh.ingress.auth");
  }

  @Test
  void springCreatesTheValidatorsAndSelectsTheStatusOfADeclaredError() {
    assertThat(get("/rent/b2", "bob").body()).contains("400", "is unknown");
    assertThat(get("/rent/b1", "bob").body()).contains("402", "Pay first");
    assertThat(post("/vault/rent", "{\"box\":\"b2\"}", "X-API-Key", "secret").statusCode())
        .isEqualTo(400);
    assertThat(post("/vault/rent", "{\"box\":\"b1\"}", "X-API-Key", "secret").statusCode())
        .isEqualTo(402);
    assertThat(send(HttpRequest.newBuilder(mesh.uri("/openapi.json"))).body())
        .contains("Problem402");
  }

  /** Returns the request that a controller has received from a user. */
  private MeshRequest requestOf(String user) {
    assertThat(get("/keep", user).statusCode()).isEqualTo(200);
    return KEPT.remove();
  }

  @CanIgnoreReturnValue
  private static Authentication logIn(String name, String... authorities) {
    Authentication user = new TestingAuthenticationToken(name, "", authorities);
    SecurityContextHolder.getContext().setAuthentication(user);
    return user;
  }

  private HttpResponse<String> get(String path, String user, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    if (!user.isEmpty()) {
      request.header(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString((user + ":password").getBytes(UTF_8)));
    }
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  private HttpResponse<String> post(String path, String body, String... headers) {
    return send(
        HttpRequest.newBuilder(mesh.uri(path))
            .header("Content-Type", "application/json")
            .headers(headers)
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }
}
