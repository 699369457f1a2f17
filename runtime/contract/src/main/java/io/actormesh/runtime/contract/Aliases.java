package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the other names by which another release of an application may know a field or an enum
 * constant. Users of Jackson rename with {@code JsonAlias} or {@code JsonProperty}, so these count
 * like a {@link FormerName}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Aliases {
  private static final String JACKSON = "com.fasterxml.jackson.annotation.";

  /** Values are written under Java names, so no other text can have been a name. */
  private static final Pattern JAVA_NAME =
      Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*");

  private Aliases() {}

  /** Returns the aliases of each component, without the names that another component has. */
  public static List<List<String>> ofComponents(CompositeShape shape) {
    Set<String> taken = new HashSet<>();
    shape.components().forEach(component -> taken.add(component.name()));
    List<List<String>> aliases = new ArrayList<>();
    for (int i = 0; i < shape.components().size(); i++) {
      aliases.add(ofComponent(shape, i).stream().filter(taken::add).toList());
    }
    return aliases;
  }

  /** Returns the aliases of a component, which may include the names of other components. */
  public static List<String> ofComponent(CompositeShape shape, int component) {
    return names(shape.declaration(component).annotations()).toList();
  }

  /** Returns the aliases of an enum constant, which may include the names of other constants. */
  public static List<String> ofConstant(Enum<?> constant) {
    return Arrays.stream(constant.getDeclaringClass().getFields())
        .filter(field -> field.getName().equals(constant.name()))
        .flatMap(field -> names(Annotations.of(field)))
        .toList();
  }

  /** Returns the names in {@code JsonIgnoreProperties}, which declares that a field was removed. */
  public static List<String> removedFields(CompositeShape shape) {
    return Annotations.texts(Annotations.of(shape.rawType()), JACKSON + "JsonIgnoreProperties")
        .toList();
  }

  /**
   * Returns whether {@code JsonIgnoreProperties} declares that any unknown field may be dropped.
   */
  public static boolean ignoresUnknown(CompositeShape shape) {
    return Annotations.attribute(
            Annotations.of(shape.rawType()), JACKSON + "JsonIgnoreProperties", "ignoreUnknown")
        .filter(Boolean.TRUE::equals)
        .isPresent();
  }

  private static Stream<String> names(List<Annotation> annotations) {
    Stream<String> declared =
        Stream.of(FormerName.class.getName(), Annotations.JSON_PROPERTY, JACKSON + "JsonAlias")
            .flatMap(type -> Annotations.texts(annotations, type))
            .filter(JAVA_NAME.asMatchPredicate());
    // Jackson does not write the name of such a field, so any two versions of it must match.
    return Annotations.contain(annotations, Annotations.JSON_VALUE)
        ? Stream.concat(declared, Stream.of("value"))
        : declared;
  }
}
