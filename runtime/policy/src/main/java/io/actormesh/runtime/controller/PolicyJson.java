package io.actormesh.runtime.controller;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/**
 * Reads and writes stored policies as JSON.
 *
 * <p>Version 1 has no {@code format} field. Later releases can add fields without changing the
 * version, because nodes preserve unknown fields. A format that a reader of version 1 must reject
 * has to declare {@code "format": 2}. {@code runtime/state/stored-formats.md} lists all versions.
 */
final class PolicyJson {

  static final int VERSION = 1;

  private static final String FORMAT = "format";
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private PolicyJson() {}

  /**
   * Reads a policy. The encoding (UTF-8, UTF-16 or UTF-32) is detected automatically.
   *
   * @throws IOException if the content is corrupt or has a later format version; the message
   *     describes the problem
   */
  static StoredPolicy read(byte[] content) throws IOException {
    JsonNode tree = parseTree(content);
    if (!tree.isObject()) {
      throw new IOException(
          content.length == 0 ? "the content is empty" : "the content is not a JSON object");
    }
    JsonNode format = tree.path(FORMAT);
    if (!format.isMissingNode() && format.asInt() != VERSION) {
      throw new IOException(
          "unsupported format version "
              + format.asText()
              + "; this release supports version "
              + VERSION);
    }
    requireField(tree, "name", tree.path("name").isTextual());
    requireField(
        tree, "revisions", tree.path("revisions").isArray() && !tree.path("revisions").isEmpty());
    for (JsonNode revision : tree.path("revisions")) {
      requireField(revision, "revision", revision.path("revision").canConvertToLong());
      requireField(revision, "text", revision.path("text").isTextual());
      requireField(revision, "author", revision.path("author").isTextual());
    }
    return JSON.treeToValue(tree, StoredPolicy.class);
  }

  private static JsonNode parseTree(byte[] content) throws IOException {
    try {
      return JSON.readTree(content);
    } catch (JsonProcessingException failure) {
      JsonLocation location = failure.getLocation();
      throw new IOException(
          "invalid JSON at line " + location.getLineNr() + ", column " + location.getColumnNr(),
          failure);
    }
  }

  private static void requireField(JsonNode node, String field, boolean valid) throws IOException {
    if (!valid) {
      throw new IOException(
          "the field " + field + " is " + (node.has(field) ? "invalid" : "missing"));
    }
  }

  static byte[] write(StoredPolicy policy) {
    try {
      return JSON.writeValueAsBytes(policy);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Failed to serialize a policy", e);
    }
  }
}
