package io.actormesh.router.traffic;

import io.actormesh.router.Endpoint.EndpointInfo;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A label selector for endpoints. An absent label has the value {@code ""}. The labels {@code
 * version} and {@code zone} refer to the version and zone of the endpoint's node.
 *
 * @param values the accepted values for each label; an empty map matches every endpoint
 */
public record Selector(Map<String, Set<String>> values) {

  /** A selector that matches every endpoint. */
  public static final Selector ALL = new Selector(Map.of());

  private static final String VERSION = "version";
  private static final String ZONE = "zone";

  public Selector {
    values =
        values.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, entry -> Set.copyOf(entry.getValue())));
  }

  /** Returns a selector for the endpoints that have the given label value. */
  public static Selector of(String label, String value) {
    return new Selector(Map.of(label, Set.of(value)));
  }

  /** Returns whether the endpoint matches this selector. */
  public boolean matches(EndpointInfo endpoint) {
    return matches(endpoint.zone(), endpoint.version(), endpoint.labels());
  }

  /**
   * Returns whether a node or endpoint with the given zone, version and labels matches this
   * selector.
   */
  public boolean matches(String zone, String version, Map<String, String> labels) {
    for (Map.Entry<String, Set<String>> entry : values.entrySet()) {
      String value =
          switch (entry.getKey()) {
            case VERSION -> version;
            case ZONE -> zone;
            default -> labels.getOrDefault(entry.getKey(), "");
          };
      if (!entry.getValue().contains(value)) {
        return false;
      }
    }
    return true;
  }
}
