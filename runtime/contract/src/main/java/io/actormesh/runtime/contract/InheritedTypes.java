package io.actormesh.runtime.contract;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.stream.Stream;

/** Replaces the type variables of a superclass with the arguments that a subclass passes. */
final class InheritedTypes {
  private InheritedTypes() {}

  /** Returns the type as the given subclass sees it. */
  static Type in(Class<?> subclass, Type type) {
    if (type instanceof TypeVariable<?> variable) {
      for (Class<?> current = subclass; current != null; current = current.getSuperclass()) {
        if (current.getGenericSuperclass() instanceof ParameterizedType parent
            && parent.getRawType().equals(variable.getGenericDeclaration())) {
          int position =
              List.<Type>of(variable.getGenericDeclaration().getTypeParameters()).indexOf(variable);
          return in(subclass, parent.getActualTypeArguments()[position]);
        }
      }
    } else if (type instanceof ParameterizedType generic) {
      List<Type> declared =
          Stream.of(generic.getActualTypeArguments()).map(TypeResolver::boundOf).toList();
      List<Type> actual = declared.stream().map(each -> in(subclass, each)).toList();
      return actual.equals(declared) ? type : new Substituted(generic, actual);
    }
    return type;
  }

  private record Substituted(ParameterizedType declared, List<Type> arguments)
      implements ParameterizedType {
    @Override
    public Type[] getActualTypeArguments() {
      return arguments.toArray(Type[]::new);
    }

    @Override
    public Type getRawType() {
      return declared.getRawType();
    }

    @Override
    public Type getOwnerType() {
      return declared.getOwnerType();
    }
  }
}
