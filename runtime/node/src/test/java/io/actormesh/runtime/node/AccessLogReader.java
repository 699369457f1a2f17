package io.actormesh.runtime.node;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/** A reader for the JSON access log of a node. */
record AccessLogReader(CapturedLogs log) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Waits for the access log entry of a request and returns it. Fails if the request has more than
   * one entry.
   */
  JsonNode awaitEntry(String requestId) {
    List<JsonNode> lines =
        await()
            .atMost(Duration.ofSeconds(20))
            .until(() -> entries(requestId), found -> !found.isEmpty());
    if (lines.size() > 1) {
      throw new AssertionError("Multiple access log entries for one request: " + lines);
    }
    return lines.get(0);
  }

  /** Returns the entries that have been logged for a request so far. */
  List<JsonNode> entries(String requestId) {
    return entries().stream()
        .filter(line -> requestId.equals(line.path("request_id").asText()))
        .toList();
  }

  /** Returns all entries that have been logged so far. */
  List<JsonNode> entries() {
    return log.messages().stream().map(AccessLogReader::parse).toList();
  }

  private static JsonNode parse(String line) {
    try {
      return JSON.readTree(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
