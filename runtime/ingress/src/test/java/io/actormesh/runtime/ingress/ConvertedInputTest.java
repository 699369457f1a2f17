package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the values that {@code unknown-input = convert} and {@code ignore} accept. */
class ConvertedInputTest {
  private static final String TIME = "\"2026-05-04T10:00:00Z\"";

  private static IngressFixture ingress;

  @BeforeAll
  static void start() throws Exception {
    ingress = new IngressFixture(IngressFixture.withConfig(""), Documents.EXPOSED);
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @BeforeEach
  void reset() {
    ingress.gateway.messages.clear();
    ingress.gateway.replyWith(Done.done());
  }

  private static <T> T received(Class<T> type) {
    assertThat(ingress.gateway.messages).hasSize(1);
    return type.cast(ingress.gateway.messages.get(0));
  }

  private static HttpResponse<String> visit(String field, String json) throws Exception {
    Map<String, String> fields = new HashMap<>(Map.of("id", "3", "paid", "true", "time", TIME));
    fields.put(field, json);
    return ingress.send(
        ingress.post(
            "/visits",
            fields.entrySet().stream()
                .map(entry -> "\"" + entry.getKey() + "\":" + entry.getValue())
                .collect(Collectors.joining(",", "{", "}"))));
  }

  private static void assertReceivedExactly() {
    assertThat(received(Documents.Visit.class))
        .extracting("id", "paid", "time")
        .containsExactly(3, true, Instant.parse("2026-05-04T10:00:00Z"));
  }

  @ParameterizedTest
  @CsvSource({
    "id, \"3\"",
    "id, 3.0",
    "id, \"3.0\"",
    "id, 0.3e1",
    "paid, \"true\"",
    "paid, \"True\"",
    "time, \"2026-05-04T10:00:00.000+0000\"",
    "time, \"2026-05-04T10:00Z\"",
    "time, \"2026-05-04 12:00:00+02\""
  })
  void exactValueIsConverted(String field, String json) throws Exception {
    assertThat(visit(field, json).body()).isEmpty();
    assertReceivedExactly();
  }

  @ParameterizedTest
  @CsvSource({
    "id, 3.5",
    "id, \"3.5\"",
    "id, \"\"",
    "id, \"0x3\"",
    "id, \"2147483648\"",
    "id, 1e999999999",
    "id, true",
    "paid, \"yes\"",
    "paid, 2",
    "time, \"2026-05-04 10:00:00\"",
    "time, \"2026-02-30T10:00Z\"",
    "time, 1777888800",
    "other, 1"
  })
  void inexactValueIsRejectedByItsField(String field, String json) throws Exception {
    HttpResponse<String> response = visit(field, json);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("$." + field);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"paid=True&time=2026-05-04T12:00:00+0200", "paid=1&time=2026-05-04+10:00Z"})
  void queryIsConvertedToo(String query) throws Exception {
    assertThat(ingress.send(ingress.request("GET", "/visits?id=3&" + query)).body()).isEmpty();
    assertReceivedExactly();
  }

  @Test
  void timesInRepliesHaveSecondsAsTheirFormatRequires() throws Exception {
    OffsetDateTime time = OffsetDateTime.parse("2026-05-04T10:00+02:00");
    ingress.gateway.replyWith(
        new Documents.Times(time, time.toOffsetTime(), time.toLocalDateTime(), time.toLocalTime()));
    assertThat(ingress.send(ingress.request("GET", "/schedule")).body())
        .contains(
            "\"2026-05-04T10:00:00+02:00\"",
            "\"10:00:00+02:00\"",
            "\"2026-05-04T10:00:00\"",
            "\"10:00:00\"");
  }

  @ParameterizedTest
  @CsvSource({"ignore, 204", "reject, 400"})
  void otherModesDifferInConversions(String mode, int status) throws Exception {
    try (var other =
        new IngressFixture(
            IngressFixture.withConfig("unknown-input = " + mode), Documents.EXPOSED)) {
      other.gateway.replyWith(Done.done());
      String json = "{\"id\":\"3\",\"paid\":true,\"time\":" + TIME + "}";
      assertThat(other.send(other.post("/visits", json)).statusCode()).isEqualTo(status);
    }
  }
}
