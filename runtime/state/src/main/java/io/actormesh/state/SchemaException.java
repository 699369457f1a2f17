package io.actormesh.state;

import java.sql.SQLException;

/**
 * Thrown if the database's schema does not support a request. Callers treat it like an invalid
 * request, because no retry can succeed until an operator has changed the schema.
 */
final class SchemaException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  SchemaException(String message) {
    super(message);
  }

  SchemaException(String message, SQLException cause) {
    super(message, cause);
  }
}
