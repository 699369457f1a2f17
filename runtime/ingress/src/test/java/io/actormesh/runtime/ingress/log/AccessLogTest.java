package io.actormesh.runtime.ingress.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.IngressFixture;
import io.actormesh.runtime.ingress.RawHttp;
import io.actormesh.runtime.ingress.Shop;
import io.actormesh.runtime.ingress.request.RequestRecords;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.OutputStats;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AccessLogTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Instant NOW = Instant.parse("2031-02-03T04:05:06.007Z");

  @RegisterExtension final CapturedLogs accessLog = CapturedLogs.of("actormesh.access");

  private final OutputStats stats =
      new CallMetrics(Ticker.system(), TelemetrySettings.DEFAULTS).output("access-log");

  @Test
  void logsOneLinePerRequestForEveryOutcome() throws Exception {
    AccessLog log = AccessLog.start(settings(1), new Random(1), stats);
    RequestRecords records =
        RequestRecords.of(log, null, InstantSource.fixed(NOW), Ticker.system());
    try (IngressFixture ingress =
        new IngressFixture(IngressFixture.settings(), Shop.EXPOSED, records)) {
      int ok = ingress.send(ingress.post("/shop/place?secret=hidden", "{}")).statusCode();
      int unknown = ingress.send(ingress.request("GET", "/nowhere/%22x")).statusCode();
      int method = ingress.send(ingress.request("DELETE", "/shop/order")).statusCode();
      int large = ingress.send(ingress.post("/shop/order", "x".repeat(2000))).statusCode();
      List<JsonNode> lines = lines(log, 4);
      assertThat(lines)
          .extracting(line -> line.get("status").asInt())
          .containsExactly(ok, unknown, method, large);
      assertThat(lines).extracting(line -> line.get("time").asText()).containsOnly(NOW.toString());
      assertThat(lines).extracting(line -> line.get("client").asText()).containsOnly("127.0.0.1");
      assertThat(lines).extracting(line -> line.get("request_id").asText()).containsOnly("r1");
      assertThat(lines.get(0).get("query").asText()).isEqualTo("secret");
      assertThat(lines.toString()).doesNotContain("hidden");
      assertThat(lines.get(1).get("outcome").asText()).isEqualTo("MESH-NOT-FOUND");
      assertThat(lines.get(1).get("total_ms").decimalValue().scale()).isLessThanOrEqualTo(3);
    }
    assertThat(log.close(Duration.ofSeconds(10)).toCompletableFuture().get(10, TimeUnit.SECONDS))
        .isNull();
  }

  @Test
  void logsAndCountsRequestWithFramingError() throws Exception {
    AccessLog log = AccessLog.start(settings(1), new Random(1), stats);
    RequestRecords records =
        RequestRecords.of(log, null, InstantSource.fixed(NOW), Ticker.system());
    try (IngressFixture ingress =
            new IngressFixture(IngressFixture.settings(), Shop.EXPOSED, records);
        RawHttp client = new RawHttp(ingress.ingress.port())) {
      client.send("POST /shop/greet?pin=hidden HTTP/1.1\r\nHo").send("st: a\n\r\n");

      assertThat(client.readUntilClosed()).startsWith("HTTP/1.1 400 ").contains("onnection: close");
      JsonNode line = lines(log, 1).get(0);
      assertThat(line.get("outcome").asText()).isEqualTo("MESH-BAD-REQUEST");
      assertThat(line.get("client").asText()).isEqualTo("127.0.0.1");
      assertThat(requestLine(line)).isEqualTo("POST /shop/greet pin HTTP/1.1");
      assertThat(ingress.observer.rejected).containsExactly("framing");
      assertThat(ingress.observer.completedRequests).containsExactly("(no route) 400");
    }
    assertThat(log.close(Duration.ofSeconds(10)).toCompletableFuture().get(10, TimeUnit.SECONDS))
        .isNull();
  }

  @Test
  void logsAndCountsRequestsRejectedByParser() throws Exception {
    Map<String, String> expectedByRequestLine = new LinkedHashMap<>();
    expectedByRequestLine.put(
        "FOO /orders/1?pin=hidden HTTP/1.1", "501 FOO /orders/1 pin HTTP/1.1");
    expectedByRequestLine.put(
        "GET /orders/%zz?pin=hidden HTTP/1.1", "400 GET /orders/%zz pin HTTP/1.1");
    expectedByRequestLine.put("GET /orders/1 HTTP/1.7", "505 GET /orders/1 - HTTP/1.7");
    String target = "/" + "o".repeat(9000);
    expectedByRequestLine.put(
        "GET " + target + " HTTP/1.1", "414 GET " + target.substring(0, 2048) + "… - HTTP/1.1");
    expectedByRequestLine.put("{\"pin\": \"hidden\", \"path\": \"/a\"}", "400 - - - -");
    AccessLog log = AccessLog.start(settings(0), new Random(1), stats);
    RequestRecords records =
        RequestRecords.of(log, null, InstantSource.fixed(NOW), Ticker.system());
    try (IngressFixture ingress =
        new IngressFixture(IngressFixture.settings(true), Shop.EXPOSED, records)) {
      List<String> responses = new ArrayList<>();
      for (String line : expectedByRequestLine.keySet()) {
        try (RawHttp client = new RawHttp(ingress.ingress.port())) {
          responses.add(client.send(line + "\r\nHost: a\r\n\r\n").response());
        }
      }
      List<JsonNode> lines = lines(log, expectedByRequestLine.size());
      assertThat(lines)
          .extracting(line -> line.get("status").asText() + " " + requestLine(line))
          .containsExactlyElementsOf(expectedByRequestLine.values());
      assertThat(lines).extracting(line -> line.get("client").asText()).containsOnly("127.0.0.1");
      assertThat(lines.toString()).doesNotContain("hidden");
      for (int i = 0; i < responses.size(); i++) {
        assertThat(responses.get(i))
            .contains("X-Request-Id: " + lines.get(i).get("request_id").asText() + "\r\n");
      }
      assertThat(ingress.observer.completedRequests)
          .hasSize(expectedByRequestLine.size())
          .contains("(no route) 414");
    }
    assertThat(log.close(Duration.ofSeconds(10)).toCompletableFuture().get(10, TimeUnit.SECONDS))
        .isNull();
  }

  @Test
  void entriesThatTheLoggerDiscardsAreReported() throws Exception {
    try (CapturedLogs discarded = CapturedLogs.of(AccessLog.LOGGER).withLevel(Level.WARN).start();
        CapturedLogs warnings = CapturedLogs.of(AccessLog.class).start()) {
      AccessLog log = AccessLog.start(settings(1), new Random(1), stats);
      RequestRecords records =
          RequestRecords.of(log, null, InstantSource.fixed(NOW), Ticker.system());
      try (IngressFixture ingress =
          new IngressFixture(IngressFixture.settings(), Shop.EXPOSED, records)) {
        var unused = ingress.send(ingress.request("GET", "/nowhere"));
        await().until(() -> stats.failures() == 1);
      }

      assertThat(stats.written()).isZero();
      assertThat(discarded.messages()).isEmpty();
      warnings.awaitMessage("actormesh.access", "INFO");
    }
  }

  private static String requestLine(JsonNode line) {
    return Stream.of("method", "path", "query", "protocol")
        .map(field -> line.has(field) ? line.get(field).asText() : "-")
        .collect(Collectors.joining(" "));
  }

  @Test
  void samplingDoesNotApplyToFailedOrSlowRequests() {
    AccessLog log = AccessLog.start(settings(0), new Random(1), stats);
    assertThat(log.shouldLog(false, 1_000_000)).isFalse();
    assertThat(log.shouldLog(true, 1_000_000)).isTrue();
    assertThat(log.shouldLog(false, 1_000_000_000)).isTrue();
    var unused = log.close(Duration.ZERO);
  }

  @Property(tries = 500, seed = "1")
  void formatsArbitraryInputAsOneJsonLine(
      @ForAll String path, @ForAll String agent, @ForAll String detail) throws IOException {
    AccessLogRecord record =
        new AccessLogRecord(
            0,
            "r",
            "t",
            new AccessLogRecord.Head("c", null, agent, "HTTP/1.1", "GET", path, null, null),
            200,
            "OK",
            List.of(),
            detail,
            null,
            AccessLogRecord.Called.NOTHING,
            new AccessLogRecord.Times(1, -1, -1, -1),
            -1,
            -1,
            null);
    String line = AccessLogFormat.of(record);
    assertThat(line.chars()).allMatch(c -> c >= ' ' && c < 128);
    JsonNode read = JSON.readTree(line);
    String expected = path.length() <= 2048 ? path : path.substring(0, 2048) + "…";
    assertThat(read.get("path").textValue()).isEqualTo(expected);
    assertThat(read.get("total_ms").decimalValue().toPlainString()).isEqualTo("0.001");
  }

  private static NodeSettings.AccessLog settings(double sample) {
    return new NodeSettings.AccessLog(true, sample, true, Duration.ofSeconds(1), 100);
  }

  private List<JsonNode> lines(AccessLog log, int expected) throws Exception {
    log.flush(Duration.ofSeconds(10)).toCompletableFuture().get(10, TimeUnit.SECONDS);
    List<String> lines = accessLog.messages();
    assertThat(lines).hasSize(expected);
    return lines.stream().map(AccessLogTest::read).toList();
  }

  private static JsonNode read(String line) {
    try {
      return JSON.readTree(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
