package io.actormesh.runtime.codec.mapping;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The field, getters, setters and constructor parameter that belong to one property. Their
 * annotations are kept apart, because {@code JsonIgnore} on one member and {@code JsonProperty} on
 * another make a property read-only or write-only.
 */
final class PropertyMembers {
  private static final Pattern ACCESSOR = Pattern.compile("(get|is|set)(\\p{Lu}+)(\\w*)");
  private static final Pattern KOTLIN_SUFFIX = Pattern.compile("[-$].*");
  private static final List<String> NAMING = List.of("JsonGetter", "JsonSetter", "JsonProperty");

  final String name;
  final Optional<Field> field;
  final List<Method> getters;
  final List<Method> setters;
  final JacksonAnnotations all;
  private final JacksonAnnotations onField;
  private final JacksonAnnotations onGetters;
  private final JacksonAnnotations onSetters;
  private final JacksonAnnotations onParameter;

  /**
   * Finds the members of a property.
   *
   * @param declared the property's annotations from the contract, including the annotations of its
   *     constructor parameter
   */
  PropertyMembers(ClassMembers owner, String name, List<Annotation> declared) {
    this.name = name;
    this.field = owner.fields.stream().filter(each -> each.getName().equals(name)).findFirst();
    this.getters =
        owner.methods.stream()
            .filter(
                method -> isGetter(method) && (hasName(method) || sourceName(method).equals(name)))
            .filter(method -> !isAccessorOfOtherField(owner, method))
            .sorted(Comparator.comparing(method -> !hasName(method)))
            .toList();
    this.setters =
        owner.methods.stream()
            .filter(method -> method.getParameterCount() == 1)
            .filter(method -> method.getName().startsWith("set"))
            .filter(
                method -> hasName(method) || name.equals("is" + sourceName(method).substring(3)))
            .toList();
    this.onField = JacksonAnnotations.on(field.stream().toList());
    this.onGetters = JacksonAnnotations.on(getters);
    this.onSetters = JacksonAnnotations.on(setters);
    List<JacksonAnnotation> others = onGetters.then(onField).then(onSetters).all();
    this.onParameter =
        new JacksonAnnotations(
            JacksonAnnotations.of(declared).then(creatorParameters(owner)).all().stream()
                .filter(annotation -> !others.contains(annotation))
                .toList());
    this.all = onGetters.then(onField).then(onParameter).then(onSetters);
  }

  /**
   * Returns whether the method has the exact name of another property's field. For example, {@code
   * isPublished()} belongs to a field {@code isPublished}, and not to a field {@code published}.
   */
  private boolean isAccessorOfOtherField(ClassMembers owner, Method method) {
    String accessor = sourceName(method);
    return !accessor.equals(name)
        && owner.fields.stream()
            .filter(each -> !Modifier.isTransient(each.getModifiers()))
            .anyMatch(each -> each.getName().equals(accessor));
  }

  private JacksonAnnotations creatorParameters(ClassMembers owner) {
    return JacksonAnnotations.on(
        owner.creators.stream()
            .flatMap(creator -> Stream.of(creator.getParameters()))
            .filter(parameter -> parameter.getName().equals(name))
            .toList());
  }

  /** Returns whether the method has this property's name after a prefix such as {@code get}. */
  private boolean hasName(Method method) {
    String text = sourceName(method);
    int prefix =
        text.startsWith("is") ? 2 : text.startsWith("get") || text.startsWith("set") ? 3 : 0;
    if (prefix == 0 || (text.startsWith("set") && method.getParameterCount() == 0)) {
      return false;
    }
    String rest = text.substring(prefix);
    return rest.equals(name)
        || rest.equals(Character.toUpperCase(name.charAt(0)) + name.substring(1))
        || beanName(method).equals(Optional.of(name));
  }

  /** Removes the suffix that Kotlin appends for a value class or an internal property. */
  private static String sourceName(Method method) {
    return KOTLIN_SUFFIX.matcher(method.getName()).replaceFirst("");
  }

  static boolean isGetter(Method method) {
    return method.getParameterCount() == 0 && method.getReturnType() != void.class;
  }

  /** Returns the property name that Jackson derives from a JavaBeans accessor. */
  static Optional<String> beanName(Method method) {
    Matcher parts = ACCESSOR.matcher(method.getName());
    Class<?> result = method.getReturnType();
    boolean valid =
        parts.matches()
            && switch (parts.group(1)) {
              case "get" -> isGetter(method);
              case "is" -> isGetter(method) && (result == boolean.class || result == Boolean.class);
              default -> method.getParameterCount() == 1;
            };
    return valid
        ? Optional.of(parts.group(2).toLowerCase(Locale.ROOT) + parts.group(3))
        : Optional.empty();
  }

  /** Returns the JSON names that the annotations state, starting with the name for replies. */
  List<String> explicitNames() {
    return Stream.of(onGetters, onField, onParameter, onSetters)
        .flatMap(member -> NAMING.stream().flatMap(type -> member.find(type).stream()))
        .map(annotation -> annotation.text("value"))
        .filter(text -> !text.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns the {@code access} attribute of {@code JsonProperty}, or {@code AUTO}. */
  String access() {
    return Stream.of(onGetters, onField, onParameter, onSetters)
        .flatMap(member -> member.find("JsonProperty").stream())
        .map(annotation -> annotation.text("access"))
        .filter(access -> !access.equals("AUTO"))
        .findFirst()
        .orElse("AUTO");
  }

  boolean isRequired() {
    return Stream.of(onGetters, onField, onParameter, onSetters)
        .flatMap(member -> member.find("JsonProperty").stream())
        .anyMatch(annotation -> annotation.flag("required"));
  }

  private boolean isIgnored() {
    return Stream.of(onGetters, onField, onParameter, onSetters).anyMatch(PropertyMembers::ignores);
  }

  boolean hasIgnoredField() {
    return ignores(onField);
  }

  boolean isIgnoredInReplies() {
    return isIgnored() && !includes(onGetters);
  }

  boolean isIgnoredInRequests() {
    return isIgnored()
        && !includes(onSetters)
        && !includes(onParameter)
        && !(includes(onField) && !ignores(onSetters));
  }

  /** Returns whether an annotation makes the field or a getter visible, even if it is private. */
  boolean isExplicitlyReadable() {
    return includes(onGetters) || includes(onField) || access().startsWith("READ");
  }

  boolean isExplicit() {
    return NAMING.stream().anyMatch(all::has);
  }

  private static boolean includes(JacksonAnnotations member) {
    return NAMING.stream().anyMatch(member::has) && !ignores(member);
  }

  private static boolean ignores(JacksonAnnotations member) {
    return member.has("JsonIgnore") || member.has("JsonBackReference");
  }

  /** Returns the getters that {@code JsonProperty} or {@code JsonGetter} selects for replies. */
  Stream<Method> annotatedGetters() {
    return getters.stream().filter(method -> includes(JacksonAnnotations.on(List.of(method))));
  }

  /** Returns the method that supplies the value for replies, if there is one. */
  Optional<Method> getter() {
    return annotatedGetters().findFirst().or(this::visibleGetter);
  }

  private Optional<Method> visibleGetter() {
    boolean fieldVisible =
        field.filter(each -> !Modifier.isPrivate(each.getModifiers())).isPresent();
    return getters.stream()
        .filter(
            method ->
                !Modifier.isPrivate(method.getModifiers()) && (hasName(method) || !fieldVisible))
        .findFirst();
  }
}
