package io.actormesh.membership.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodTest {

  private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");

  private static final String POD =
      """
      {"metadata": {"name": "greeter-1"},
       "spec": {"containers": [
         {"name": "proxy"},
         {"name": "greeter", "ports": [{"containerPort": 8080}, {"name": "contact", "containerPort": 7627}]}]},
       "status": {"phase": "Running", "podIP": "10.1.2.3", "containerStatuses": [
         {"name": "proxy", "state": {"running": {}}}, {"name": "greeter", "state": {"running": {}}}]}}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "it | it | ``",
        "Running | Pending | is Pending",
        "10.1.2.3 | `` | has no IP address yet",
        "{\"name\": \"greeter-1\" | {\"deletionTimestamp\": \"2026-01-01T00:00:00Z\" | is being"
            + " deleted",
        "{\"name\": \"greeter-1\" | {\"deletionTimestamp\": \"2026-06-01T00:00:30Z\" | ``",
        "\"contact\" | \"admin\" | has no port named contact",
        "\"greeter\", \"state\": {\"running\" | \"greeter\", \"state\": {\"waiting\" | has no"
            + " running container named greeter",
      })
  void reportsWhyPodIsUnusable(String target, String replacement, String reason)
      throws JsonProcessingException {
    Pod pod = Pod.of(new JsonMapper().readTree(POD.replace(target, replacement)));

    assertThat(pod.unusableReason(Optional.of("contact"), Optional.of("greeter"), NOW).orElse(""))
        .isEqualTo(reason);
    assertThat(pod.ports("http")).isEmpty();
  }

  @Test
  void onlyTheStateOfTheContainerWithThePortProvesAnEnd() throws JsonProcessingException {
    assertThat(
            hasStopped(
                "\"greeter\", \"state\": {\"running", "\"greeter\", \"state\": {\"terminated"))
        .isTrue();
    assertThat(
            hasStopped("\"proxy\", \"state\": {\"running", "\"proxy\", \"state\": {\"terminated"))
        .isFalse();
    assertThat(hasStopped("Running", "Failed")).isFalse();
  }

  private static boolean hasStopped(String target, String replacement)
      throws JsonProcessingException {
    return Pod.of(new JsonMapper().readTree(POD.replace(target, replacement)))
        .hasStopped(Optional.of("contact"), Optional.empty());
  }
}
