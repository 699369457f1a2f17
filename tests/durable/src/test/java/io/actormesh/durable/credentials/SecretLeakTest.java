package io.actormesh.durable.credentials;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.SecretValues;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants marked secrets in the settings, breaks them, and searches all output for the mark. */
@Tag("extended")
class SecretLeakTest {

  private static final String MARK = "zq7marked";
  private static final String PUNCTUATION = "?@/:#%&=+; \"'\\\n\t{}$,\u00e9";

  /** The secret settings, and the settings into which an operator may paste a secret. */
  private static final List<String> KEYS =
      List.of(
          ("ingress.auth ingress.auth.jwt ingress.auth.jwt.jwks ingress.auth.jwt.secret ingress.auth.jwt.secret-file ingress.auth.api-keys"
                  + " ingress.auth.api-keys.file ingress.auth.api-keys.keys ingress.auth.api-keys.keys.ci"
                  + " ingress.auth.api-keys.keys.ci.sha256 ingress.auth.api-keys.keys.ci.environment ingress.tls.key-file"
                  + " admin admin.token admin.token-file admin.key-file cluster.tls.key-file consul consul.token consul.token-file"
                  + " consul.key-file state state.url state.password state.password-file tracing.headers"
                  + " tracing.headers.Authorization external.billing.key-file remote-clusters.west.key-file")
              .split(" ", -1));

  private static final List<String> FILES =
      List.of(
          "ingress.auth.jwt.secret-file",
          "ingress.auth.jwt.jwks",
          "ingress.auth.api-keys.file",
          "admin.token-file",
          "consul.token-file",
          "state.password-file");

  private static final List<String> URLS =
      List.of(
          "state.url postgres://shop:%s@db:5432/shop",
          "state.url postgres://db?password=%s",
          "state.url postgres://db/shop?sslpassword=%s",
          "state.url jdbc:postgresql://db/shop?password=%s",
          "state.url jdbc:postgresql://shop:%s@db",
          "state.url jdbc:other://db/shop&password=%s",
          "state.url jdbc:mariadb://db/shop?password=%s",
          "state.url jdbc:other://db;password=%s",
          "state.url jdbc:oracle:thin:shop/%s@db",
          "consul.address http://mesh:%s@127.0.0.1:1",
          "tracing.endpoint ftp://127.0.0.1:1/?key=%s",
          "ingress.auth.jwt.jwks ftp://mesh:%s@127.0.0.1:1");

  @TempDir Path folder;

  private final SplittableRandom random = new SplittableRandom(2027);
  private final List<String> leaks = new ArrayList<>();

  /** Returns a secret that has the mark on both sides of any character that could split it. */
  private String secret(int round) {
    char separator = PUNCTUATION.charAt(round % PUNCTUATION.length());
    return round < PUNCTUATION.length()
        ? MARK + separator + MARK
        : MARK.repeat(1 + random.nextInt(40));
  }

  private void search(String input, Object output) {
    String.valueOf(output)
        .lines()
        .filter(line -> line.contains(MARK))
        .limit(1)
        .forEach(line -> leaks.add(input + " -> " + line));
  }

  private void validate(String input, Config settings) {
    try {
      search(input, Nodes.builder(settings, Map.of()).validate());
    } catch (ConfigurationException e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      search(input, trace);
    }
  }

  private void validate(String key, Object value) {
    validate(key + " = " + value, ConfigValueFactory.fromAnyRef(value).atPath("actormesh." + key));
  }

  private void searchLog(CapturedLogs log) {
    log.events()
        .forEach(
            event ->
                search(
                    event.getLoggerName(),
                    event.getFormattedMessage()
                        + ThrowableProxyUtil.asString(event.getThrowableProxy())));
  }

  @Test
  void rejectedSettingsRevealNoSecret() throws Exception {
    try (CapturedLogs log = CapturedLogs.root().withLevel(Level.DEBUG).start()) {
      for (String key : KEYS) {
        String secret = secret(random.nextInt(2 * PUNCTUATION.length()));
        for (Object value :
            List.of(
                MARK,
                secret,
                List.of(secret),
                Map.of("value", secret),
                "-----BEGIN PRIVATE KEY-----\n" + MARK)) {
          validate(key, value);
        }
      }
      for (String key : FILES) {
        for (String content :
            List.of(
                MARK,
                MARK + " " + MARK,
                "a b " + secret(random.nextInt(99)) + " c",
                "{\"keys\": " + MARK)) {
          validate(
              key, Files.writeString(Files.createTempFile(folder, "", ""), content).toString());
        }
      }
      for (int round = 0; round <= PUNCTUATION.length(); round++) {
        for (String url : URLS) {
          String[] parts = url.split(" ", 2);
          validate(parts[0], parts[1].replace("%s", secret(round)));
        }
      }
      searchLog(log);
    }
    assertThat(leaks).isEmpty();
  }

  @Tag("full")
  @Test
  void runningNodeWithFailingDependenciesRevealsNoSecret() throws Exception {
    String secret = MARK.repeat(4);
    String closed = "127.0.0.1:" + UnusedPorts.next();
    Path tokens = Files.writeString(folder.resolve("tokens"), "ops write " + secret);
    Path keys = Files.writeString(folder.resolve("keys"), "ci " + "a".repeat(64));
    try (PostgresServer server = PostgresServer.start();
        CapturedLogs log = CapturedLogs.root().withLevel(Level.DEBUG).start()) {
      server.requirePassword("app");
      String settings =
          """
          state.url = "postgres://app:SECRET?SECRET@127.0.0.1:PORT/postgres?sslpassword=SECRET"
          policies.directory = none
          admin.token-file = "TOKENS"
          ingress.auth.api-keys { file = "KEYS", reload = 100 ms }
          ingress.auth.jwt { jwks = "http://mesh:SECRET@CLOSED/keys?key=SECRET", issuer = a, audience = [b] }
          consul { address = "http://CLOSED", token = SECRET, publish = on }
          tracing { enabled = on, endpoint = "http://mesh:SECRET@CLOSED/?key=SECRET", headers.Authorization = SECRET, sample-ratio = 1 }
          external.billing.endpoints = [{ address = "CLOSED" }]
          ingress.proxy = [{ prefix = "/billing", service = billing, request-headers.set.Authorization = SECRET }]
          """
              .replace("SECRET", secret)
              .replace("PORT", String.valueOf(server.port()))
              .replace("CLOSED", closed)
              .replace("TOKENS", tokens.toString())
              .replace("KEYS", keys.toString());
      MeshNode node = Nodes.builder(Nodes.settings(settings), Map.of()).start();
      try {
        Files.writeString(tokens, "ops " + secret);
        Files.writeString(keys, "ci " + secret);
        search("proxy", get(node.httpPort().orElseThrow(), "/billing", ""));
        await()
            .atMost(60, SECONDS)
            .untilAsserted(
                () ->
                    assertThat(ViewAdmin.get(node, "/health/ready"))
                        .contains("tokens:1", "keys:1", "password authentication", "key set"));
        for (String path : List.of("/health/ready", "/health/startup", "/metrics")) {
          search(path, ViewAdmin.get(node, path));
        }
        search("header", get(node.adminPort(), "/mesh/v1/nodes", "Bearer \"" + secret + "@\""));
        for (String page :
            "check nodes services services/billing policies policies/billing failures timeline traffic graph top routes/explain?path=/billing"
                .split(" ", -1)) {
          search(page, get(node.adminPort(), "/mesh/v1/" + page, "Bearer " + secret));
        }
      } finally {
        node.kill().toCompletableFuture().get(30, SECONDS);
      }
      searchLog(log);
    }
    assertThat(leaks).isEmpty();
  }

  private static String get(int port, String path, String authorization) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    if (!authorization.isEmpty()) {
      request.header("Authorization", authorization);
    }
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    return response.headers() + response.body();
  }

  @Test
  void syntaxErrorRevealsNoSecret() {
    for (int round = 0; round < PUNCTUATION.length(); round++) {
      String text = "actormesh.state.password = " + secret(round) + "\nactormesh.state.user = shop";
      try {
        validate(text, ConfigFactory.parseString(text));
      } catch (ConfigException e) {
        search(text, SecretValues.messageOf(e));
      }
    }
    assertThat(leaks).isEmpty();
  }
}
