package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.client.HttpServiceClient;
import io.actormesh.client.MeshClient;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Program;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands and settings of {@code docs/how-to/secure-the-ingress.md} against a real
 * Keycloak.
 */
@Tag("release")
class KeycloakTest {

  private static final ServiceContract<Command> ORDERS =
      ServiceContract.of("orders", Command.class);

  private static final String RULES =
      """
      actormesh.ingress.access.rules = [
        { allow = ["scope:orders:write"], routes = ["orders/place"] }
        { allow = ["role:clerk"], routes = ["orders/review"] }
        { deny = [anyone], routes = ["orders/place", "orders/review"] }
      ]
      """;

  private static final String SECRET = "client-secret";
  private static final String PASSWORD = "password-of-ann";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static final List<MeshNode> nodes = new ArrayList<>();
  private static Keycloak keycloak;
  private static URI ingress;

  sealed interface Command {}

  /** Requires no role or scope. Like the next two operations, it returns the caller's identity. */
  record Browse(ActorRef<String> replyTo) implements Command {}

  record Place(ActorRef<String> replyTo) implements Command {}

  record Review(ActorRef<String> replyTo) implements Command {}

  /** Requests a stream that stays open after its first element. */
  record Watch(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  @BeforeAll
  static void followRecipe(@TempDir Path directory) throws Exception {
    keycloak = Keycloak.start(directory);
    ingress = URI.create("http://127.0.0.1:" + UnusedPorts.next());
    runCommands("kcadm.sh");
    keycloak.admin(
        "POST",
        "/shop/users",
        """
        {"username": "ann", "enabled": true, "email": "ann@example.org", "firstName": "Ann",
         "lastName": "Lee", "credentials": [{"type": "password", "value": "%s"}]}
        """
            .formatted(PASSWORD));
    startNode(ingress.getPort(), "");
    // Waits for the keys, because some tests do not retry after 503.
    assertThat(call(ingress, "browse", batchToken()).statusCode()).isEqualTo(200);
  }

  @AfterAll
  static void stop() throws Exception {
    try {
      for (MeshNode node : nodes) {
        node.kill().toCompletableFuture().get(1, MINUTES);
      }
    } finally {
      if (keycloak != null) {
        keycloak.close();
      }
    }
  }

  @Test
  void batchJobCallsWithItsRoleAndScope() throws Exception {
    String token = batchToken();

    assertThat(call(ingress, "place", token).body()).contains(userId("service-account-shop-batch"));
    assertThat(call(ingress, "review", token).statusCode()).isEqualTo(200);
  }

  @Test
  void callerWithoutRoleOrScopeIsForbidden() throws Exception {
    createClient("shop", "kiosk", "\"defaultClientScopes\": [\"basic\", \"shop-api\"]");
    String token = clientToken("shop", "kiosk");

    assertThat(call(ingress, "browse", token).statusCode()).isEqualTo(200);
    assertThat(call(ingress, "place", token).statusCode()).isEqualTo(403);
    assertThat(call(ingress, "review", token).statusCode()).isEqualTo(403);
  }

  @Test
  void tokenWithoutAudienceMapperIsRejectedWithSafeAdvice() throws Exception {
    createClient("shop", "wiki", "\"defaultClientScopes\": [\"basic\", \"roles\"]");

    try (CapturedLogs logs = CapturedLogs.of("io.actormesh").start()) {
      assertThat(call(ingress, "browse", clientToken("shop", "wiki")).statusCode()).isEqualTo(401);
      logs.awaitMessage("account", "shop-api", "audience mapper");
    }
  }

  @Test
  void onlyAccessTokenIsAcceptedWhenAudienceIsClientId() throws Exception {
    CompletableFuture<String> logoutToken = new CompletableFuture<>();
    HttpServer application =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    application.createContext(
        "/",
        exchange -> {
          String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          logoutToken.complete(form.replace("logout_token=", ""));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    application.start();
    JsonNode tokens;
    try {
      createClient(
          "shop",
          "web",
          """
          "directAccessGrantsEnabled": true, %s,
          "attributes": {"backchannel.logout.url": "http://127.0.0.1:%d/"}
          """
              .formatted(audienceMapper("web"), application.getAddress().getPort()));
      tokens =
          keycloak.post(
              "shop",
              "token",
              Map.of(
                  "grant_type", "password",
                  "client_id", "web",
                  "client_secret", SECRET,
                  "username", "ann",
                  "password", PASSWORD,
                  "scope", "openid"));
      keycloak.admin("POST", "/shop/users/" + userId("ann") + "/logout", "");
      logoutToken.get(2, MINUTES);
    } finally {
      application.stop(0);
    }
    String audience = "actormesh.ingress.auth.jwt.audience = [web]\n";
    URI strict = startNode(0, audience);
    URI lenient = startNode(0, audience + "actormesh.ingress.auth.jwt.allow-id-tokens = on");

    String idToken = tokens.required("id_token").asText();
    assertThat(call(strict, "browse", idToken).statusCode()).isEqualTo(401);
    assertThat(call(lenient, "browse", idToken).statusCode()).isEqualTo(200);
    for (URI node : List.of(strict, lenient)) {
      assertThat(call(node, "browse", tokens.required("access_token").asText()).statusCode())
          .isEqualTo(200);
      assertThat(call(node, "browse", tokens.required("refresh_token").asText()).statusCode())
          .isEqualTo(401);
      assertThat(call(node, "browse", logoutToken.join()).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void staleClientCausesNoRejectionOfRotatedKey() throws Exception {
    keycloak.admin("POST", "", "{\"realm\": \"rotating\", \"enabled\": true}");
    createClient("rotating", "job", audienceMapper("shop-api"));
    String issuer = keycloak.url() + "/realms/rotating";
    URI node = startNode(0, "actormesh.ingress.auth.jwt.issuer = \"" + issuer + "\"");
    String stale = clientToken("rotating", "job");
    assertThat(call(node, "browse", stale).statusCode()).isEqualTo(200);

    for (int rotation = 0; rotation < 3; rotation++) {
      replaceSigningKey("rotating");
      assertThat(call(node, "browse", clientToken("rotating", "job")).statusCode()).isEqualTo(200);
      // These requests exceed the number of downloads that jwt.cooldown allows.
      for (int request = 0; request < 5; request++) {
        assertThat(call(node, "browse", stale).statusCode()).isEqualTo(401);
      }
    }
  }

  @Test
  void javaClientCallsWithClientCredentialsToken() throws Exception {
    String token = batchToken();
    HttpServiceClient<Command> orders =
        MeshClient.builder(ingress).token(() -> token).build().client(ORDERS).withDeadline(TIMEOUT);

    assertThat(orders.<String>ask(Place::new).join())
        .isEqualTo(userId("service-account-shop-batch"));
  }

  @Test
  void userLogsInOnDocsPage() throws Exception {
    try (Browser browser = Browser.open();
        Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(ingress + "/docs");
      page.locator("#scopes").fill("openid orders:write");
      page.locator("#login").click();
      page.locator("#username").fill("ann");
      page.locator("#password").fill(PASSWORD);
      page.locator("#kc-login").click();
      assertThat(page.locator("#login-status")).hasText("Logged in");

      Locator place = page.locator("#orders_place");
      place.locator("> summary").click();
      place.locator("button[type=submit]").click();

      assertThat(place.locator("pre.body")).containsText(userId("ann"));
      Browser.screenshot(page, "docs-login");
      assertThat(browser.hosts()).containsExactly("127.0.0.1");
    }
  }

  @Test
  void streamEndsWhenTokenExpires() throws Exception {
    createClient(
        "shop",
        "ticker",
        """
        "defaultClientScopes": ["basic", "shop-api"], "attributes": {"access.token.lifespan": "2"}
        """);
    // The default clock skew leaves 30 s to open the stream.
    String token = clientToken("shop", "ticker");

    // The node aborts the response after the problem, so the exit code is not 0.
    String stream =
        Program.of("curl", "-s", "-d", "{}", ingress + "/orders/watch")
            .arguments("-H", "Content-Type: application/json")
            .arguments("-H", "Authorization: Bearer " + token)
            .run()
            .output();

    assertThat(stream).containsSubsequence("opened", "mesh:problem", "MESH-EXPIRED-CREDENTIALS");
    await().atMost(TIMEOUT).until(() -> call(ingress, "browse", token).statusCode() == 401);
  }

  /** Returns the concatenated code blocks about Keycloak that start with the given text. */
  private static String blocks(String start) throws IOException {
    String page = Files.readString(ModuleFiles.path("../../docs/how-to/secure-the-ingress.md"));
    return Pattern.compile("(?ms)^```\\w+\\n(.*?)^```$")
        .matcher(page.substring(page.indexOf("## Authentication with Keycloak")))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.startsWith(start))
        .collect(joining());
  }

  private static String runCommands(String program) throws IOException {
    return keycloak.shell(
        blocks(program), Map.of("INGRESS", ingress.toString(), "BATCH_SECRET", SECRET));
  }

  private static String batchToken() throws IOException {
    return new ObjectMapper().readTree(runCommands("curl")).required("access_token").asText();
  }

  /** Starts a node with the page's settings and the given overrides, and returns its ingress. */
  private static URI startNode(int port, String overrides) throws IOException {
    Config settings =
        ConfigFactory.parseString(blocks("actormesh.") + RULES + overrides)
            .resolveWith(ConfigFactory.parseMap(Map.of("KEYCLOAK", keycloak.url())));
    MeshNode node =
        MeshNode.builder()
            .config(settings)
            .host(ORDERS, KeycloakTest::orders)
            .expose(ORDERS)
            .environment(
                Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "" + port, "MESH_ADMIN_PORT", "0"))
            .start();
    nodes.add(node);
    await().atMost(TIMEOUT).until(node::ready);
    return URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow());
  }

  private static Behavior<Command> orders() {
    return Behaviors.receive(Command.class)
        .onMessage(Browse.class, browse -> replyWithIdentity(browse.replyTo()))
        .onMessage(Place.class, place -> replyWithIdentity(place.replyTo()))
        .onMessage(Review.class, review -> replyWithIdentity(review.replyTo()))
        .onMessage(
            Watch.class,
            watch -> {
              watch.replyTo().tell(Source.single("opened").concat(Source.never()));
              return Behaviors.same();
            })
        .build();
  }

  private static Behavior<Command> replyWithIdentity(ActorRef<String> replyTo) {
    replyTo.tell(MeshRequest.of(replyTo).context().map(CallContext::identity).orElse("anonymous"));
    return Behaviors.same();
  }

  /** Calls an operation. Retries after 503, which means that the node is fetching the keys. */
  private static HttpResponse<String> call(URI node, String operation, String token) {
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve("/orders/" + operation))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{}"))
            .build();
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> HTTP.send(request, BodyHandlers.ofString()),
            response -> response.statusCode() != 503);
  }

  /** Creates a confidential client with a service account and further JSON members. */
  private static void createClient(String realm, String id, String members) throws Exception {
    keycloak.admin(
        "POST",
        "/" + realm + "/clients",
        """
        {"clientId": "%s", "secret": "%s", "serviceAccountsEnabled": true, %s}
        """
            .formatted(id, SECRET, members));
  }

  private static String audienceMapper(String audience) {
    return """
        "protocolMappers": [{
          "name": "audience", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
          "config": {"included.custom.audience": "%s", "access.token.claim": "true"}}]
        """
        .formatted(audience);
  }

  private static String clientToken(String realm, String id) throws Exception {
    Map<String, String> form =
        Map.of("grant_type", "client_credentials", "client_id", id, "client_secret", SECRET);
    return keycloak.post(realm, "token", form).required("access_token").asText();
  }

  private static String userId(String name) throws Exception {
    JsonNode users = keycloak.admin("GET", "/shop/users?exact=true&username=" + name, "");
    return users.required(0).required("id").asText();
  }

  /** Generates a new RSA signing key, and deletes the previous one. */
  private static void replaceSigningKey(String realm) throws Exception {
    String components = "/" + realm + "/components";
    JsonNode previous = keycloak.admin("GET", components + "?name=rsa-generated", "");
    keycloak.admin(
        "POST",
        components,
        """
        {"name": "rsa-generated", "providerId": "rsa-generated",
         "providerType": "org.keycloak.keys.KeyProvider", "config": {"priority": ["100"]}}
        """);
    keycloak.admin("DELETE", components + "/" + previous.required(0).required("id").asText(), "");
  }
}
