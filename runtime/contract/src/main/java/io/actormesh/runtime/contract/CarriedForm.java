package io.actormesh.runtime.contract;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The type as which the values of a declared type are carried.
 *
 * @param json the JSON of the values, or null if it is the JSON of {@code type}
 */
record CarriedForm(
    ResolvedType type,
    UnaryOperator<Object> to,
    UnaryOperator<Object> from,
    @Nullable JsonForm json) {

  CarriedForm(
      Class<?> type,
      UnaryOperator<Object> to,
      UnaryOperator<Object> from,
      @Nullable JsonForm json) {
    this(new ResolvedType(type, List.of()), to, from, json);
  }
}
