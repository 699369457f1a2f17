package io.actormesh.runtime.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A type with all type variables resolved. */
record ResolvedType(Class<?> raw, List<ResolvedType> arguments) {

  int depth() {
    return 1 + arguments.stream().mapToInt(ResolvedType::depth).max().orElse(0);
  }

  /** Returns the classes of the arguments, including nested arguments, in source order. */
  List<Class<?>> flatArguments() {
    List<Class<?>> classes = new ArrayList<>();
    for (ResolvedType argument : arguments) {
      classes.add(argument.raw);
      classes.addAll(argument.flatArguments());
    }
    return List.copyOf(classes);
  }

  String qualifiedName() {
    return raw.getName() + arguments.stream().map(ResolvedType::qualifiedName).toList();
  }

  @Override
  public String toString() {
    return arguments.isEmpty()
        ? raw.getSimpleName()
        : arguments.stream()
            .map(ResolvedType::toString)
            .collect(Collectors.joining(", ", raw.getSimpleName() + "<", ">"));
  }
}
