package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identity and the candidate names of a message or enum.
 *
 * @param key a text that is equal for equal types, in every build of the application
 * @param name the preferred name
 * @param qualifiedName the name to use if another type prefers the same name
 * @param source the class whose Javadoc describes the type, or null
 */
record TypeLabel(String key, String name, String qualifiedName, @Nullable Class<?> source) {

  /** Returns the label of a type that has no Java class. */
  static TypeLabel synthetic(String key, String name) {
    return new TypeLabel(key, name, name, null);
  }

  /** Returns the label of a record, class, union or enum, or of a wrapper for another shape. */
  static TypeLabel of(Shape shape) {
    if (shape instanceof CompositeShape composite) {
      // An enum that is a member of a union has both a message and a protobuf enum.
      String suffix = shape.rawType().isEnum() ? "Member" : "";
      return ofClass("message ", shape.rawType(), composite.typeArguments(), suffix);
    }
    if (shape instanceof UnionShape union) {
      // A concrete class with subclasses is both a union and one of its members.
      boolean isOwnMember =
          union.members().stream().anyMatch(member -> member.shape().rawType() == shape.rawType());
      return ofClass("union ", shape.rawType(), union.typeArguments(), isOwnMember ? "Union" : "");
    }
    if (shape instanceof Shape.Constants) {
      return ofClass("enum ", shape.rawType(), List.of(), "");
    }
    if (shape instanceof Shape.Maybe maybe) {
      return of(maybe.value()).prefixed("Optional");
    }
    if (shape instanceof Shape.Items items) {
      return of(items.element()).prefixed(items.rawType().getSimpleName() + "Of");
    }
    if (shape instanceof Shape.Entries entries) {
      TypeLabel key = of(entries.key());
      TypeLabel map = of(entries.value()).prefixed("MapOf" + key.name + "To");
      return new TypeLabel(key.key + " " + map.key, map.name, map.qualifiedName, null);
    }
    String name = ((Shape.Scalar) shape).name();
    return synthetic(name, Identifiers.pascalCase(name));
  }

  private static TypeLabel ofClass(
      String kind, Class<?> type, List<Class<?>> arguments, String suffix) {
    StringBuilder key = new StringBuilder(kind).append(type.getName());
    StringBuilder name = new StringBuilder(simpleName(type));
    name.append(arguments.isEmpty() ? "" : "Of");
    for (Class<?> argument : arguments) {
      key.append(' ').append(argument.getName());
      name.append(simpleName(argument));
    }
    name.append(suffix);
    Class<?> outer = type.getEnclosingClass();
    String packageName = type.getPackageName();
    String qualifier =
        outer == null
            ? Identifiers.pascalCase(packageName.substring(packageName.lastIndexOf('.') + 1))
            : simpleName(outer);
    return new TypeLabel(key.toString(), name.toString(), qualifier + name, type);
  }

  private static String simpleName(Class<?> type) {
    return Identifiers.pascalCase(type.getSimpleName().replace("[]", "Array"));
  }

  private TypeLabel prefixed(String prefix) {
    return new TypeLabel(prefix + " " + key, prefix + name, prefix + qualifiedName, null);
  }

  TypeLabel suffixed(String suffix) {
    return new TypeLabel(suffix + " " + key, name + suffix, qualifiedName + suffix, null);
  }
}
