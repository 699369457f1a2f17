package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.Module;
import java.util.List;
import java.util.function.Function;

/**
 * A conversion between a type that contracts do not support natively and a form that they can
 * serialize, called the <em>carried form</em>. Register it with {@link
 * ServiceContract.Builder#converting}. This class is immutable.
 *
 * <p>The carried form is sent to other nodes and stored, so changing it is like changing the type
 * of a field. Pass values to a view query in their carried form. If Jackson or a serializer writes
 * the carried form, a generated {@code .proto} file declares it as opaque text or bytes.
 *
 * <p>A conversion applies to fields, not to a message itself. It covers the service's stored types
 * and views too. Pass the contract to an event consumer's {@code reading}, and the conversions to
 * {@code Topic.of}.
 */
public final class TypeConversion {

  final Class<?> type;
  final boolean coversSubtypes;
  final boolean needsTypeArguments;
  final Function<ResolvedType, CarriedForm> form;

  TypeConversion(
      Class<?> type,
      boolean coversSubtypes,
      boolean needsTypeArguments,
      Function<ResolvedType, CarriedForm> form) {
    this.type = requireNonNull(type, "type");
    this.coversSubtypes = coversSubtypes;
    this.needsTypeArguments = needsTypeArguments;
    this.form = form;
  }

  /**
   * Returns a conversion that carries the values of a declared type as those of another type. The
   * functions must be thread-safe, and neither receive nor return null.
   *
   * <pre>{@code
   * TypeConversion.of(Money.class, String.class, Money::toString, Money::parse)
   * TypeConversion.of(ImmutableList.class, List.class, list -> list, ImmutableList::copyOf)
   * }</pre>
   *
   * @param form a supported type. If it is generic, it receives the type arguments of {@code type}
   * @param fromForm restores a value; an exception rejects the input
   */
  public static <T, F> TypeConversion of(
      Class<T> type, Class<F> form, Function<T, F> toForm, Function<F, T> fromForm) {
    requireNonNull(toForm, "toForm");
    requireNonNull(fromForm, "fromForm");
    int parameters = form.getTypeParameters().length;
    if (form.isPrimitive() || type.isPrimitive()) {
      throw new IllegalArgumentException(
          "Cannot convert "
              + type.getName()
              + " to "
              + form.getName()
              + " (expected: no primitive types). Use a wrapper class, such as Long");
    }
    if (parameters > 0 && parameters != type.getTypeParameters().length) {
      throw new IllegalArgumentException(
          "form: "
              + form.getName()
              + " (expected: no type parameters, or as many as "
              + type.getName()
              + "). Wrap it in a record");
    }
    return new TypeConversion(
        type,
        false,
        parameters > 0,
        declared ->
            new CarriedForm(
                new ResolvedType(form, parameters > 0 ? declared.arguments() : List.of()),
                value -> toForm.apply(type.cast(value)),
                value -> fromForm.apply(form.cast(value)),
                null));
  }

  /**
   * Returns a conversion that carries a type and its subtypes as the JSON that Jackson 2 writes
   * with the given modules. Type information that names a class is not allowed. Jackson chooses the
   * implementation of an interface, so declare the specific one. Each value is read back once when
   * it is written.
   */
  public static TypeConversion jackson(Class<?> type, Module... modules) {
    return new TypeConversion(type, true, true, new JacksonForms(modules)::of);
  }

  /**
   * Returns a conversion that carries a type and its subtypes with the serializer that the
   * application binds to them in {@code pekko.actor.serialization-bindings}. Operations that
   * contain such a type cannot be exposed to HTTP or gRPC clients. Java serialization is refused.
   */
  public static TypeConversion pekkoSerializer(Class<?> type) {
    return new TypeConversion(type, true, false, PekkoForms::of);
  }
}
