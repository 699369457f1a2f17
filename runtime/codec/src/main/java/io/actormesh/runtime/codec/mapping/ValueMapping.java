package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The representation of a record or class as a single JSON value instead of an object.
 *
 * @param annotated whether a member has the annotation {@code JsonValue}
 * @param value the conversion for replies; empty if there is no annotation or if the type of the
 *     member has no JSON form
 * @param creator the conversion for requests; empty if requests contain an object
 */
public record ValueMapping(
    boolean annotated, Optional<Conversion> value, Optional<Conversion> creator) {

  static final ValueMapping NONE = new ValueMapping(false, Optional.empty(), Optional.empty());

  /** A field or method with the annotation {@code JsonValue}. */
  record Accessor(String name, Type type, Function<Object, @Nullable Object> reader) {}

  /** Returns the mapping of a value. It does not apply to the message of an operation. */
  public static ValueMapping of(CompositeShape shape) {
    if (shape.isWrapper()) {
      Shape form = shape.components().get(0).shape();
      return new ValueMapping(
          true,
          Optional.of(new Conversion(form, value -> shape.value(value, 0))),
          singleComponent(shape, form));
    }
    if (shape.rawType().isEnum()) {
      return NONE;
    }
    ClassMembers members = ClassMembers.of(shape.rawType());
    Optional<Accessor> accessor = accessors(members).stream().findFirst();
    Optional<Conversion> value =
        accessor.flatMap(found -> conversion(members, shape, found.type(), found.reader()));
    Optional<Conversion> creator =
        delegatingCreator(members, accessor.isPresent())
            .or(() -> accessor.flatMap(found -> constructorFor(shape.rawType(), found.type())))
            .flatMap(
                found ->
                    conversion(
                        members,
                        shape,
                        found.getParameters()[0].getParameterizedType(),
                        Invocations.creator(found)))
            .or(() -> value.flatMap(found -> singleComponent(shape, found.shape())));
    return new ValueMapping(accessor.isPresent(), value, creator);
  }

  private static Optional<Conversion> conversion(
      ClassMembers members,
      CompositeShape owner,
      Type type,
      Function<Object, @Nullable Object> function) {
    return members
        .shapeOf(type, owner)
        .filter(shape -> shape.rawType() != owner.rawType())
        .map(shape -> new Conversion(shape, function));
  }

  /** Returns the annotated methods or, if there are none, the annotated fields. */
  static List<Accessor> accessors(ClassMembers members) {
    Map<String, Accessor> found = new LinkedHashMap<>();
    for (Method method : members.methods) {
      if (PropertyMembers.isGetter(method) && members.annotationsOf(method).has("JsonValue")) {
        found.putIfAbsent(
            method.getName(),
            new Accessor(
                method.getName(), method.getGenericReturnType(), Invocations.reader(method)));
      }
    }
    if (found.isEmpty()) {
      for (Field field : members.fields) {
        if (JacksonAnnotations.on(List.of(field)).has("JsonValue")) {
          found.putIfAbsent(
              field.getName(),
              new Accessor(field.getName(), field.getGenericType(), Invocations.reader(field)));
        }
      }
    }
    return List.copyOf(found.values());
  }

  /**
   * Returns the creator that receives the whole JSON value.
   *
   * @param implied whether a creator without a mode and without a property name qualifies
   */
  static Optional<Executable> delegatingCreator(ClassMembers members, boolean implied) {
    return members.creators.stream()
        .filter(creator -> creator.getParameterCount() == 1)
        .filter(
            creator -> {
              String mode = ClassMembers.creatorMode(creator);
              return mode.equals("DELEGATING")
                  || (implied
                      && mode.equals("DEFAULT")
                      && !JacksonAnnotations.on(List.of(creator.getParameters()))
                          .has("JsonProperty"));
            })
        .findFirst();
  }

  private static Optional<Executable> constructorFor(Class<?> type, Type parameter) {
    return Stream.<Executable>of(type.getDeclaredConstructors())
        .filter(each -> each.getParameterCount() == 1 && !each.isSynthetic())
        .filter(each -> !Modifier.isPrivate(each.getModifiers()) || type.isRecord())
        .filter(each -> each.getParameters()[0].getParameterizedType().equals(parameter))
        .findFirst();
  }

  private static Optional<Conversion> singleComponent(CompositeShape owner, Shape value) {
    return owner.components().size() == 1 && owner.components().get(0).shape().equals(value)
        ? Optional.of(new Conversion(value, content -> owner.create(new Object[] {content})))
        : Optional.empty();
  }
}
