package io.actormesh.runtime.openapi;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Finds the descriptions of the fields of a plain class. This class runs inside the compiler, so it
 * must depend only on the JDK.
 */
final class ClassJavadoc {
  private static final Pattern GETTER = Pattern.compile("(?:get|is)(\\p{Lu}+)(\\w*)");
  private static final Pattern LIBRARY =
      Pattern.compile("(?:javax?|scala|kotlin|org\\.apache\\.pekko)\\..*");

  private ClassJavadoc() {}

  /**
   * Returns whether a contract could carry the class. This excludes behaviors, exceptions and
   * classes that only enclose other types, whose Javadoc would needlessly end up in the jar.
   */
  static boolean isDataClass(TypeElement type) {
    TypeElement parent = superclass(type).orElse(null);
    if (parent != null) {
      return !LIBRARY.matcher(parent.getQualifiedName()).matches() && !extendsLibraryClass(parent);
    }
    return !type.getInterfaces().isEmpty()
        || !type.getModifiers().contains(Modifier.FINAL)
        || ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
            .anyMatch(ClassJavadoc::isInstanceMember);
  }

  private static boolean extendsLibraryClass(TypeElement type) {
    return superclass(type).isPresent() && !isDataClass(type);
  }

  /** Returns the superclass, unless it is {@code Object}. */
  private static Optional<TypeElement> superclass(TypeElement type) {
    return type.getSuperclass() instanceof DeclaredType declared
            && declared.asElement() instanceof TypeElement parent
            && !parent.getQualifiedName().contentEquals("java.lang.Object")
        ? Optional.of(parent)
        : Optional.empty();
  }

  /**
   * Returns the descriptions by field name. The Javadoc of a field takes precedence over that of
   * its getter, and both take precedence over a constructor's {@code @param} tag.
   */
  static Map<String, String> ofFields(TypeElement type, Elements elements) {
    List<? extends Element> members = type.getEnclosedElements();
    Map<String, String> descriptions = new TreeMap<>();
    List<String> fields = new ArrayList<>();
    for (ExecutableElement constructor : ElementFilter.constructorsIn(members)) {
      text(constructor, elements).ifPresent(text -> descriptions.putAll(text.parameters()));
    }
    for (VariableElement field : ElementFilter.fieldsIn(members)) {
      fields.add(field.getSimpleName().toString());
    }
    for (ExecutableElement method : ElementFilter.methodsIn(members)) {
      String name = method.getSimpleName().toString();
      Matcher getter = GETTER.matcher(name);
      if (method.getParameters().isEmpty() && fields.contains(name)) {
        put(name, method, elements, descriptions);
      } else if (method.getParameters().isEmpty() && getter.matches()) {
        put(
            getter.group(1).toLowerCase(Locale.ROOT) + getter.group(2),
            method,
            elements,
            descriptions);
      }
    }
    for (VariableElement field : ElementFilter.fieldsIn(members)) {
      put(field.getSimpleName().toString(), field, elements, descriptions);
    }
    return descriptions;
  }

  private static void put(
      String name, Element member, Elements elements, Map<String, String> descriptions) {
    text(member, elements)
        .map(JavadocText::body)
        .filter(body -> !body.isEmpty())
        .ifPresent(body -> descriptions.put(name, body));
  }

  private static Optional<JavadocText> text(Element member, Elements elements) {
    return isInstanceMember(member)
        ? Optional.ofNullable(elements.getDocComment(member)).map(JavadocText::of)
        : Optional.empty();
  }

  private static boolean isInstanceMember(Element member) {
    return !member.getModifiers().contains(Modifier.STATIC);
  }
}
