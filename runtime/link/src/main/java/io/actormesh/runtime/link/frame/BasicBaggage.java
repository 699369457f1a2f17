package io.actormesh.runtime.link.frame;

import io.actormesh.router.HeaderDigest;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.RuleHeader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts baggage to and from the entries that every release accepts, which are within the limits
 * of {@link Baggage#with}.
 */
public final class BasicBaggage {

  /**
   * The number of entries up to which rule headers are added if not all of them fit. An earlier
   * release fails a nested call that adds an entry to full baggage.
   */
  private static final int MAX_ENTRIES_IF_INCOMPLETE = Baggage.MAX_ENTRIES - 4;

  private BasicBaggage() {}

  /**
   * Returns the entries and then the rule headers, as far as they fit. A value that is not valid is
   * replaced by its digest, so that it still works as a key.
   */
  public static Map<String, String> entries(Baggage baggage) {
    Map<String, String> entries = baggage.toMap();
    if (baggage.isBasic()) {
      return entries;
    }
    Map<String, String> basic = new LinkedHashMap<>();
    String mirror = entries.get(MirrorRule.HEADER);
    if (mirror != null) {
      // Without this entry, the nested calls of a mirrored call would count as real calls.
      add(basic, MirrorRule.HEADER, mirror, Baggage.MAX_ENTRIES);
    }
    entries.forEach((name, value) -> add(basic, name, value, Baggage.MAX_ENTRIES));
    boolean complete = basic.size() + baggage.ruleHeaders().size() <= Baggage.MAX_ENTRIES;
    int limit = complete ? Baggage.MAX_ENTRIES : MAX_ENTRIES_IF_INCOMPLETE;
    new TreeMap<>(baggage.ruleHeaders())
        .forEach((name, header) -> add(basic, name, header.value(), limit));
    return basic;
  }

  private static void add(Map<String, String> basic, String name, String value, int limit) {
    if (basic.size() < limit && Baggage.isValidName(name)) {
      basic.putIfAbsent(name, Baggage.isValidValue(value) ? value : HeaderDigest.of(value));
    }
  }

  /**
   * Returns the baggage with a received entry added. A digest becomes a rule header, so that no
   * service takes it for the value.
   *
   * @throws IllegalArgumentException if the entry exceeds the limits
   */
  public static Baggage withReceived(Baggage baggage, String name, String value) {
    if (!HeaderDigest.isDigest(value)) {
      return baggage.with(name, value);
    }
    Map<String, RuleHeader> headers = new HashMap<>(baggage.ruleHeaders());
    headers.put(name, new RuleHeader(value, true));
    return baggage.withRuleHeaders(headers);
  }
}
