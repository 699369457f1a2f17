package io.actormesh.demo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * A status event of an order, as returned by the shop.
 *
 * @param number the sequence number within the order, starting at 1
 */
record Status(int number, String step, String note) {

  private static final JsonMapper JSON = JsonMapper.builder().build();

  static Status of(String json) {
    JsonNode status = json(json);
    return new Status(
        status.path("number").asInt(), status.path("step").asText(), status.path("note").asText());
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("Invalid JSON: " + text, e);
    }
  }
}
