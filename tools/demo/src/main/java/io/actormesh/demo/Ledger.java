package io.actormesh.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;

/**
 * The stock movements of a warehouse.
 *
 * @param warehouse the name of the warehouse, which changes with each restart
 * @param taken the number of reserved units, by order ID
 * @param putBack the number of units returned to stock, by order ID
 */
record Ledger(String warehouse, Map<String, Integer> taken, Map<String, Integer> putBack) {

  static Ledger of(JsonNode page) {
    return new Ledger(
        page.path("warehouse").asText(), units(page.path("taken")), units(page.path("putBack")));
  }

  static int sum(Map<String, Integer> units) {
    return units.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static Map<String, Integer> units(JsonNode byOrder) {
    Map<String, Integer> units = new HashMap<>();
    byOrder.properties().forEach(entry -> units.put(entry.getKey(), entry.getValue().asInt()));
    return units;
  }
}
