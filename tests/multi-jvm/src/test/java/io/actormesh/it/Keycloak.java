package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A Keycloak server in development mode, which listens only on the loopback address. */
@Needs("keycloak")
final class Keycloak implements AutoCloseable {

  private static final String ADMIN_PASSWORD = "admin-password";
  private static final String JVM_OPTIONS = "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Path home;
  private final String url;
  private final RunningProgram process;

  private Keycloak(Path home, String url, RunningProgram process) {
    this.home = home;
    this.url = url;
    this.process = process;
  }

  /** Starts a server with an empty database. Skips the test if Keycloak is not installed. */
  static Keycloak start(Path directory) {
    Path installed = InstalledServers.cache().resolve("keycloak-26.7.3");
    Prerequisites.require(Files.isDirectory(installed), "Keycloak");
    // The server rewrites its own jars, and stores its database beside them.
    Path home = directory.resolve("keycloak");
    Program.of("cp", "-R", installed.toString(), home.toString()).run().assertSuccess();
    int port = UnusedPorts.next();
    RunningProgram process =
        Program.of(home.resolve("bin/kc.sh"), "start-dev", "--cache=local")
            .arguments("--http-host=127.0.0.1", "--http-port=" + port)
            .withoutEnv("KC_")
            .env("KC_BOOTSTRAP_ADMIN_USERNAME", "admin")
            .env("KC_BOOTSTRAP_ADMIN_PASSWORD", ADMIN_PASSWORD)
            .env("JAVA_HOME", System.getProperty("java.home"))
            .env("JAVA_OPTS", JVM_OPTIONS)
            // Keycloak would otherwise look for SSSD on the machine's D-Bus.
            .env("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=" + directory.resolve("no-bus"))
            .timeout(TIMEOUT)
            .start();
    process.awaitOutput("(?s)(?=.*Bootstrap completed).*Listening on");
    return new Keycloak(home, "http://127.0.0.1:" + port, process);
  }

  String url() {
    return url;
  }

  /**
   * Runs a script with {@code kcadm.sh} on its path, and returns its standard output. The variables
   * {@code KEYCLOAK} and {@code KC_CLI_PASSWORD} describe this server.
   */
  String shell(String script, Map<String, String> variables) {
    return Program.of("sh", "-euc", script)
        .prependPath(home.resolve("bin"))
        .env(variables)
        .env("KEYCLOAK", url)
        .env("KC_CLI_PASSWORD", ADMIN_PASSWORD)
        .env("JAVA_HOME", System.getProperty("java.home"))
        // kcadm.sh stores its session in the home directory.
        .env("KC_OPTS", JVM_OPTIONS + " -Duser.home=" + home)
        .separateErrors()
        .timeout(TIMEOUT)
        .run()
        .assertSuccess();
  }

  /** Posts a form to an OpenID Connect endpoint of a realm, such as {@code token}. */
  JsonNode post(String realm, String endpoint, Map<String, String> form)
      throws IOException, InterruptedException {
    String body =
        form.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(joining("&"));
    return send(
        request("/realms/" + realm + "/protocol/openid-connect/" + endpoint)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(body)));
  }

  /** Calls the admin API, with a path that is relative to {@code /admin/realms}. */
  JsonNode admin(String method, String path, String json) throws IOException, InterruptedException {
    Map<String, String> login =
        Map.of(
            "grant_type", "password",
            "client_id", "admin-cli",
            "username", "admin",
            "password", ADMIN_PASSWORD);
    String token = post("master", "token", login).path("access_token").asText();
    return send(
        request("/admin/realms" + path)
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(json)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT);
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s: %s", response, response.body()).isBetween(200, 204);
    return JSON.readTree(response.body());
  }

  @Override
  public void close() {
    process.kill();
  }
}
