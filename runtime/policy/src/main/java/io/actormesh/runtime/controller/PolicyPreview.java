package io.actormesh.runtime.controller;

import io.actormesh.runtime.policy.EffectivePolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The effects that a policy change would have.
 *
 * @param problems the reasons why the change cannot be applied; a reason that only some nodes
 *     reported is prefixed with their names
 * @param warnings the warnings about valid settings that are probably mistakes
 * @param differences the values that would change
 * @param missing the nodes that did not respond, by name, each with the reason
 */
public record PolicyPreview(
    List<String> problems,
    List<String> warnings,
    List<Difference> differences,
    Map<String, String> missing) {

  /**
   * The warning that a node reports if a change has no effect on it. Nodes compare this text with
   * the warnings of other nodes, so it must be identical in all releases.
   */
  static final String NO_EFFECT = "It changes nothing: all services run by these values already.";

  /** The text that users see in place of {@link #NO_EFFECT}. */
  private static final String NO_EFFECT_WARNING =
      "The change has no effect: all services already use these values.";

  public PolicyPreview {
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
    differences = List.copyOf(differences);
    missing = Map.copyOf(missing);
  }

  /**
   * A value that would change.
   *
   * @param service the service that the value applies to
   * @param key the key within the service's settings, such as {@code operations.greet.deadline}
   * @param now the current value
   * @param then the value after the change
   * @param nodes the names of the nodes on which the value would change; a node that neither hosts
   *     nor calls the service might not be listed
   */
  public record Difference(
      String service, String key, Object now, Object then, List<String> nodes) {

    public Difference {
      now = canonical(now);
      then = canonical(then);
      nodes = List.copyOf(nodes);
    }

    /** Undoes the transport, which yields Scala collections and the smallest integer type. */
    private static Object canonical(Object value) {
      if (value instanceof scala.collection.Map<?, ?> entries) {
        return canonical(CollectionConverters.asJava(entries));
      }
      if (value instanceof scala.collection.Seq<?> items) {
        return canonical(CollectionConverters.asJava(items));
      }
      if (value instanceof Map<?, ?> entries) {
        Map<Object, Object> copy = new LinkedHashMap<>();
        entries.forEach((name, entry) -> copy.put(name, canonical(entry)));
        return copy;
      }
      if (value instanceof Collection<?> items) {
        return items.stream().map(Difference::canonical).toList();
      }
      return value instanceof Long number && number == number.intValue()
          ? (Object) number.intValue()
          : value;
    }

    Difference forOperation(String operation) {
      return new Difference(service, "operations." + operation + "." + key, now, then, nodes);
    }

    Difference onNode(String node) {
      return new Difference(service, key, now, then, List.of(node));
    }

    /** Returns this difference with the nodes of {@code other} added. */
    Difference merge(Difference other) {
      return new Difference(
          service, key, now, then, Stream.concat(nodes.stream(), other.nodes.stream()).toList());
    }
  }

  /**
   * Merges the warnings of several nodes. The no-effect warning is kept only if every node reported
   * it.
   */
  static List<String> warnings(Collection<List<String>> warningsByNode) {
    Set<String> all = new LinkedHashSet<>();
    warningsByNode.forEach(all::addAll);
    if (!warningsByNode.stream().allMatch(each -> each.contains(NO_EFFECT))) {
      all.remove(NO_EFFECT);
    }
    return all.stream().map(text -> text.equals(NO_EFFECT) ? NO_EFFECT_WARNING : text).toList();
  }

  /** Returns the preview for settings that cannot be parsed. */
  static PolicyPreview unreadable(IllegalArgumentException failure) {
    return new PolicyPreview(
        List.of(String.valueOf(failure.getMessage())), List.of(), List.of(), Map.of());
  }

  /**
   * Returns the differences between two policies of a service. A service-level difference is not
   * repeated for the operations that inherit it.
   */
  static List<Difference> between(EffectivePolicy current, EffectivePolicy proposed) {
    List<Difference> serviceDifferences = diffValues(current, current.values(), proposed.values());
    List<Difference> differences = new ArrayList<>(serviceDifferences);
    // An external service has only the operations that its settings name, so either side may lack
    // one.
    Set<String> operations = new LinkedHashSet<>(proposed.operations().keySet());
    operations.addAll(current.operations().keySet());
    for (String name : operations) {
      diffValues(
              current,
              current.operations().getOrDefault(name, current.values()),
              proposed.operations().getOrDefault(name, proposed.values()))
          .stream()
          .filter(each -> !serviceDifferences.contains(each))
          .forEach(each -> differences.add(each.forOperation(name)));
    }
    return differences;
  }

  private static List<Difference> diffValues(
      EffectivePolicy policy,
      Map<String, EffectivePolicy.Value> current,
      Map<String, EffectivePolicy.Value> proposed) {
    List<Difference> differences = new ArrayList<>();
    proposed.forEach(
        (key, value) -> {
          EffectivePolicy.Value before = current.get(key);
          if (before != null && !before.value().equals(value.value())) {
            differences.add(
                new Difference(policy.service(), key, before.value(), value.value(), List.of()));
          }
        });
    return differences;
  }
}
