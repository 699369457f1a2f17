package io.actormesh.runtime.codec;

import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import io.actormesh.runtime.codec.mapping.DeclaredConstraints;
import io.actormesh.runtime.codec.mapping.MappingProblem;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.FieldError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The enforcement of the constraints of messages, which an optional module provides. */
public interface MessageValidator {

  /** The validator of the optional module or, without it, one that enforces nothing. */
  MessageValidator DEFAULT =
      ServiceLoader.load(MessageValidator.class, MessageValidator.class.getClassLoader())
          .findFirst()
          .orElse(
              operation ->
                  new Enforcement(
                      Optional.empty(),
                      Optional.empty(),
                      Map.of(),
                      DeclaredConstraints.withoutProvider(operation)));

  /** The check of messages or stream elements. Thread-safe. */
  interface Check {
    /** Returns a description of the violations with their field names, or null if there is none. */
    default @Nullable String violations(Object value) {
      List<FieldError> errors = errors(value);
      return errors.isEmpty() ? null : describe(errors);
    }

    /** Returns the violations. */
    List<FieldError> errors(Object value);

    static String describe(List<FieldError> errors) {
      return errors.stream().map(FieldError::toString).collect(Collectors.joining("; "));
    }

    /** Returns a valid value, and throws a {@link FieldProblem} for any other. */
    default Object require(Object value) {
      String violations = violations(value);
      if (violations != null) {
        throw FieldProblem.unreadable(violations);
      }
      return value;
    }
  }

  /**
   * The validation of the requests of one operation.
   *
   * @param message the check of the message, or empty if it has no enforced constraints
   * @param element the check of each element of the streamed argument
   * @param enforced for each class in the request, the constraints that are enforced wherever the
   *     class occurs
   * @param problems the declared constraints that are not enforced
   */
  record Enforcement(
      Optional<Check> message,
      Optional<Check> element,
      Map<Class<?>, List<DeclaredConstraint>> enforced,
      List<MappingProblem> problems) {}

  /** Returns the validation of an operation. */
  Enforcement enforcementOf(Operation<?> operation);

  /** Returns the check of an operation's stream elements, which may accept every element. */
  default Check elementCheck(Operation<?> operation) {
    return enforcementOf(operation).element().orElse(any -> List.of());
  }

  /** Returns a validator whose constraint validators a dependency injection container creates. */
  default MessageValidator withFactory(Function<Class<?>, Object> factory) {
    return this;
  }
}
