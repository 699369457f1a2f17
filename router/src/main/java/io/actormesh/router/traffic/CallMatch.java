package io.actormesh.router.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.HeaderDigest;
import io.actormesh.router.RoutedCall;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A predicate on the attributes and the caller of a call. An absent attribute has the value {@code
 * ""}, and the wildcard {@value #PRESENT} matches any non-empty value. If node groups are
 * specified, the calling node must belong to at least one of them. Immutable. Matching does not
 * allocate, except to convert a numeric value to a string.
 */
public final class CallMatch {

  /** The wildcard that matches any non-empty value. */
  public static final String PRESENT = "*";

  /** A predicate that matches every call. */
  public static final CallMatch ALL = new CallMatch(Map.of());

  private final Map<CallAttribute, Set<String>> values;
  private final Set<String> groups;
  private final CallAttribute[] attributes;
  private final Set<?>[] acceptedValues;
  private final String[] callerGroups;

  /** Creates a predicate that accepts any caller. An empty map matches every call. */
  public CallMatch(Map<CallAttribute, Set<String>> values) {
    this(values, Set.of());
  }

  /**
   * Creates a predicate on attributes and callers.
   *
   * @param values the accepted values for each attribute; an empty map accepts all calls
   * @param groups the accepted node groups, in the format of {@link RoutedCall#from}; an empty set
   *     accepts all callers
   */
  public CallMatch(Map<CallAttribute, Set<String>> values, Set<String> groups) {
    this.values =
        values.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, entry -> Set.copyOf(entry.getValue())));
    this.attributes = this.values.keySet().toArray(CallAttribute[]::new);
    this.acceptedValues = new Set<?>[attributes.length];
    for (int i = 0; i < acceptedValues.length; i++) {
      Set<String> accepted = this.values.getOrDefault(attributes[i], Set.of());
      acceptedValues[i] = forms(attributes[i], accepted);
    }
    this.groups = Set.copyOf(groups);
    this.callerGroups = this.groups.toArray(String[]::new);
  }

  /**
   * Returns the forms in which a call can carry the given values. HTTP headers are decoded as
   * ISO-8859-1 although most clients send UTF-8, and either form may be replaced by its digest.
   */
  static Set<String> forms(CallAttribute attribute, Set<String> values) {
    if (attribute.kind() != CallAttribute.Kind.HEADER) {
      return values;
    }
    return values.stream()
        .flatMap(value -> Stream.of(value, new String(value.getBytes(UTF_8), ISO_8859_1)))
        .flatMap(value -> Stream.of(value, HeaderDigest.of(value)))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the accepted values for each attribute. */
  public Map<CallAttribute, Set<String>> values() {
    return values;
  }

  /** Returns the accepted node groups, or an empty set if all callers are accepted. */
  public Set<String> groups() {
    return groups;
  }

  /** Returns whether the call matches. */
  public boolean matches(RoutedCall call) {
    for (int i = 0; i < attributes.length; i++) {
      String value = stringValue(attributes[i].of(call));
      if (!acceptedValues[i].contains(value)
          && (value.isEmpty() || !acceptedValues[i].contains(PRESENT))) {
        return false;
      }
    }
    return callerGroups.length == 0 || isFromAnyGroup(callerGroups, call);
  }

  private static boolean isFromAnyGroup(String[] groups, RoutedCall call) {
    for (String group : groups) {
      if (call.from(group)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether every call that matches {@code other} also matches this predicate. */
  public boolean covers(CallMatch other) {
    boolean coversCallers =
        groups.isEmpty() || (!other.groups.isEmpty() && groups.containsAll(other.groups));
    return coversCallers
        && values.entrySet().stream()
            .allMatch(
                entry -> {
                  Set<String> otherValues = other.values.get(entry.getKey());
                  return otherValues != null && covers(entry.getValue(), otherValues);
                });
  }

  private static boolean covers(Set<String> accepted, Set<String> otherAccepted) {
    return accepted.containsAll(otherAccepted)
        || (accepted.contains(PRESENT) && !otherAccepted.contains(""));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CallMatch match
        && match.values.equals(values)
        && match.groups.equals(groups);
  }

  @Override
  public int hashCode() {
    return 31 * values.hashCode() + groups.hashCode();
  }

  @Override
  public String toString() {
    return groups.isEmpty() ? values.toString() : values + " from " + groups;
  }

  static String stringValue(@Nullable Object value) {
    if (value instanceof String text) {
      return text;
    }
    if (value == null) {
      return "";
    }
    return value instanceof Enum<?> constant ? constant.name() : value.toString();
  }
}
