package io.actormesh.runtime.codec.mapping;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The annotations of a class that apply to all of its properties. */
final class ClassRules {
  private final ClassMembers members;
  private final Optional<JacksonAnnotation> ignored;
  private final Optional<List<String>> included;
  private final UnaryOperator<String> naming;

  ClassRules(ClassMembers members) {
    this.members = members;
    this.ignored = members.annotations.find("JsonIgnoreProperties");
    this.included =
        members
            .annotations
            .find("JsonIncludeProperties")
            .map(annotation -> annotation.texts("value"));
    this.naming =
        members
            .annotations
            .find("JsonNaming")
            .flatMap(ClassRules::naming)
            .orElse(UnaryOperator.identity());
  }

  /**
   * Returns the function of a naming strategy, or empty if it does not extend {@code NamingBase}.
   * The method is found by name, because each version of Jackson has its own base class.
   */
  static Optional<UnaryOperator<String>> naming(JacksonAnnotation annotation) {
    Class<?> type = (Class<?>) annotation.get("value");
    Optional<Method> translate =
        ClassMembers.of(type).methods.stream()
            .filter(method -> method.getName().equals("translate"))
            .filter(method -> List.of(method.getParameterTypes()).equals(List.of(String.class)))
            .filter(Method::trySetAccessible)
            .findFirst();
    return translate.flatMap(
        method ->
            Invocations.newInstance(type)
                .map(strategy -> name -> translate(method, strategy, name)));
  }

  private static String translate(Method method, Object strategy, String name) {
    try {
      return (String) requireNonNull(method.invoke(strategy, name));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "The naming strategy " + strategy.getClass().getName() + " failed for " + name, e);
    }
  }

  /** Returns the JSON name of a property that has no explicit name. */
  String translate(String javaName) {
    return naming.apply(javaName);
  }

  /** Returns whether a property with any of the given names is excluded from replies. */
  boolean excludesFromReplies(Set<String> names) {
    return excludes(names, "allowGetters");
  }

  /** Returns whether a property with any of the given names is excluded from requests. */
  boolean excludesFromRequests(Set<String> names) {
    return excludes(names, "allowSetters");
  }

  private boolean excludes(Set<String> names, String exception) {
    boolean listed =
        ignored
            .filter(annotation -> !annotation.flag(exception))
            .filter(annotation -> annotation.texts("value").stream().anyMatch(names::contains))
            .isPresent();
    return listed || included.filter(all -> all.stream().noneMatch(names::contains)).isPresent();
  }

  List<String> ignoredNames() {
    return ignored.map(annotation -> annotation.texts("value")).orElse(List.of());
  }

  boolean ignoresUnknownFields() {
    return included.isPresent()
        || ignored.filter(annotation -> annotation.flag("ignoreUnknown")).isPresent();
  }

  /** Returns whether {@code JsonAutoDetect} makes private fields visible. */
  boolean detectsAllFields() {
    return visibility("fieldVisibility").equals("ANY");
  }

  /** Returns whether a getter without annotations is a property. */
  boolean detects(Method getter) {
    String attribute =
        getter.getName().startsWith("is") ? "isGetterVisibility" : "getterVisibility";
    return !visibility(attribute).equals("NONE");
  }

  private String visibility(String attribute) {
    return members
        .annotations
        .find("JsonAutoDetect")
        .map(annotation -> annotation.text(attribute))
        .orElse("DEFAULT");
  }

  /** Returns the order that {@code JsonPropertyOrder} declares. Unlisted fields are equal. */
  Comparator<JsonField> order() {
    Optional<JacksonAnnotation> annotation = members.annotations.find("JsonPropertyOrder");
    List<String> first = annotation.map(found -> found.texts("value")).orElse(List.of());
    Comparator<JsonField> listed =
        Comparator.comparingInt(
            field -> {
              int position = Math.max(first.indexOf(field.name()), first.indexOf(field.javaName()));
              return position < 0 ? first.size() : position;
            });
    return annotation.filter(found -> found.flag("alphabetic")).isPresent()
        ? listed.thenComparing(JsonField::name)
        : listed;
  }
}
