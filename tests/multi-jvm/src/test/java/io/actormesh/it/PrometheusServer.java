package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A Prometheus on the loopback interface that scrapes a changing set of nodes every second. */
@Needs("promtool")
final class PrometheusServer implements AutoCloseable {

  private final int port = UnusedPorts.next();
  private final Path folder;
  private final RunningProgram process;

  PrometheusServer(Path folder, Path rules) throws IOException {
    this.folder = folder;
    scrape(List.of());
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yaml"),
            """
        global: { scrape_interval: 1s, evaluation_interval: 1s }
        rule_files: ["%s"]
        scrape_configs:
          - job_name: shop
            file_sd_configs: [{ files: [targets.json], refresh_interval: 1s }]
        """
                .formatted(rules.toAbsolutePath().normalize()));
    process =
        Program.of(executable("prometheus"), "--config.file=" + config)
            .arguments("--storage.tsdb.path=" + folder.resolve("data"))
            .arguments("--web.listen-address=127.0.0.1:" + port)
            .log(folder.resolve("prometheus.log"))
            .start();
  }

  /** Returns the path of {@code prometheus} or {@code promtool}, or skips the test. */
  static String executable(String name) {
    Optional<Path> program = InstalledServers.findExecutable(name, "prometheus/usr/bin");
    Prerequisites.require(program.isPresent(), name);
    return program.orElseThrow().toString();
  }

  /** Replaces the targets with the given admin ports. */
  void scrape(List<Integer> ports) throws IOException {
    String targets =
        ports.stream()
            .map(each -> "\"127.0.0.1:" + each + "\"")
            .collect(Collectors.joining(", ", "[{\"targets\": [", "]}]"));
    Files.move(
        Files.writeString(folder.resolve("next"), targets),
        folder.resolve("targets.json"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  /** Returns the series that a query selects now. Fails if the query is invalid. */
  JsonNode query(String expression) throws IOException {
    return get("query?query=" + URLEncoder.encode(expression, UTF_8)).path("result");
  }

  JsonNode get(String path) throws IOException {
    JsonNode response = Http.json(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path));
    assertThat(response.path("status").asText()).as("%s: %s", path, response).isEqualTo("success");
    return response.path("data");
  }

  @Override
  public void close() {
    process.kill();
  }
}
