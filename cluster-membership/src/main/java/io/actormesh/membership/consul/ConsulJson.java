package io.actormesh.membership.consul;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.membership.consul.ConsulException.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes and reads the JSON of Consul's API. */
final class ConsulJson {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private ConsulJson() {}

  /**
   * Returns the request body that registers an entry with a TTL check in the given initial state.
   */
  static String registration(ConsulEntry entry, CheckState state, ConsulSettings settings) {
    ObjectNode body = MAPPER.createObjectNode();
    body.put("ID", entry.id()).put("Name", entry.service());
    body.put("Address", entry.address()).put("Port", entry.port());
    entry.tags().forEach(body.putArray("Tags")::add);
    entry.meta().forEach(body.putObject("Meta")::put);
    body.putObject("Check")
        .put("CheckID", entry.checkId())
        .put("Name", "Status reported by the node")
        .put("TTL", settings.checkTtl().toMillis() + "ms")
        .put("Status", state.consulStatus())
        .put("Notes", state.note())
        .put("DeregisterCriticalServiceAfter", settings.deregisterAfter().toSeconds() + "s");
    return body.toString();
  }

  static String update(CheckState state) {
    return MAPPER
        .createObjectNode()
        .put("Status", state.consulStatus())
        .put("Output", state.note())
        .toString();
  }

  /**
   * Returns the request body that checks whether the token may read the given service and the
   * nodes.
   */
  static String authorizationRequest(String service) {
    ArrayNode body = MAPPER.createArrayNode();
    body.addObject().put("Resource", "service").put("Access", "read").put("Segment", service);
    body.addObject().put("Resource", "node").put("Access", "read").put("Segment", "");
    return body.toString();
  }

  /**
   * Returns the permissions that an authorization response denies, in the terms of Consul's ACL
   * rules.
   */
  static List<String> deniedPermissions(String body) {
    List<String> denied = new ArrayList<>();
    for (JsonNode result : read(body)) {
      if (!result.path("Allow").asBoolean(true)) {
        denied.add(
            result.path("Resource").asText()
                + ":"
                + result.path("Access").asText()
                + " of \""
                + result.path("Segment").asText()
                + '"');
      }
    }
    return denied;
  }

  /** Parses the instances of a service, without those that have a critical check. */
  static List<ConsulInstance> instances(String body) {
    JsonNode items = read(body);
    if (!items.isArray()) {
      throw invalid("expected an array of instances");
    }
    List<ConsulInstance> instances = new ArrayList<>();
    for (JsonNode item : items) {
      Set<String> statuses = new HashSet<>();
      item.path("Checks").forEach(check -> statuses.add(check.path("Status").asText()));
      statuses.remove("passing");
      boolean warning = statuses.remove("warning");
      if (statuses.isEmpty()) {
        instances.add(
            new ConsulInstance(
                entry(item),
                warning,
                item.path("Service")
                    .path("Weights")
                    .path(warning ? "Warning" : "Passing")
                    .asInt(1)));
      }
    }
    return instances;
  }

  /**
   * Parses one instance. The service address takes precedence over the address of the agent's node.
   */
  private static ConsulEntry entry(JsonNode item) {
    JsonNode service = item.path("Service");
    String serviceAddress = service.path("Address").asText();
    List<String> tags = new ArrayList<>();
    service.path("Tags").forEach(tag -> tags.add(tag.asText()));
    Map<String, String> meta = new HashMap<>();
    service
        .path("Meta")
        .properties()
        .forEach(property -> meta.put(property.getKey(), property.getValue().asText()));
    return new ConsulEntry(
        service.path("ID").asText(),
        service.path("Service").asText(),
        serviceAddress.isEmpty() ? item.path("Node").path("Address").asText() : serviceAddress,
        service.path("Port").asInt(),
        tags,
        meta);
  }

  private static JsonNode read(String body) {
    try {
      return MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      throw invalid(e.getOriginalMessage());
    }
  }

  private static ConsulException invalid(String problem) {
    return new ConsulException(
        Kind.REJECTED,
        "Invalid JSON in Consul's response: " + problem,
        "Check that actormesh.consul.address points to a Consul agent.");
  }
}
