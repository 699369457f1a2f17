package io.actormesh.runtime.ingress.request;

import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.client.layer.RequestedFaults;
import java.util.HashSet;
import java.util.Set;

/**
 * The lowercase names of the request headers that are propagated with calls.
 *
 * @param entries the headers that become baggage entries
 * @param rules the other headers that rules refer to
 * @param apiKey the header that contains the ingress's API key
 */
public record PropagatedNames(Set<String> entries, Set<String> rules, String apiKey) {

  public static final PropagatedNames NONE = new PropagatedNames(Set.of(), Set.of(), "");

  public PropagatedNames {
    entries = Set.copyOf(entries);
    Set<String> others = new HashSet<>(rules);
    others.removeAll(entries);
    // These headers affect every service, so a rule of one service must not let clients set them.
    others.remove(RequestedFaults.HEADER);
    others.remove(MirrorRule.HEADER);
    rules = Set.copyOf(others);
  }

  boolean isEmpty() {
    return entries.isEmpty() && rules.isEmpty();
  }

  boolean contains(String name) {
    return entries.contains(name) || rules.contains(name);
  }
}
