package io.actormesh.runtime.failure;

/**
 * An invalid field of a request.
 *
 * @param field the path of JSON names, such as {@code lines[2].quantity}, or an empty string for
 *     the whole message
 * @param message the problem, such as {@code must not be blank}
 */
public record FieldError(String field, String message) {
  @Override
  public String toString() {
    return field.isEmpty() ? message : field + ": " + message;
  }
}
