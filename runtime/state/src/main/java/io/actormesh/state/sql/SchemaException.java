package io.actormesh.state.sql;

import java.sql.SQLException;

/**
 * Thrown if the database's schema does not support a request. Callers treat it like an invalid
 * request, because no retry can succeed until an operator has changed the schema.
 */
public final class SchemaException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  public SchemaException(String message) {
    super(message);
  }

  public SchemaException(String message, SQLException cause) {
    super(message, cause);
  }
}
