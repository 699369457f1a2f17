package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.Shape;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** The enforcement of the constraints of messages, which an optional module provides. */
public interface MessageValidator {

  Optional<MessageValidator> INSTALLED =
      ServiceLoader.load(MessageValidator.class, MessageValidator.class.getClassLoader())
          .findFirst();

  /** The check of the values of one shape. Thread-safe. */
  interface Check {
    /** Returns a description of the violations with their field names, or null if there is none. */
    @Nullable String violations(Object value);

    /** Returns a valid value, and throws a {@link FieldProblem} for any other. */
    default Object require(Object value) {
      String violations = violations(value);
      if (violations != null) {
        throw FieldProblem.unreadable(violations);
      }
      return value;
    }
  }

  /** Returns the check of a shape, or empty if it has no constraints. */
  Optional<Check> checkOf(Shape shape);

  /** Returns the check of a shape, or empty if it has no constraints or the module is absent. */
  static Optional<Check> of(Shape shape) {
    return INSTALLED.flatMap(validator -> validator.checkOf(shape));
  }
}
