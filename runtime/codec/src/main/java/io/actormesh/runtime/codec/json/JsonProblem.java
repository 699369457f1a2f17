package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.failure.FieldError;
import java.util.List;

/** Thrown when a JSON request is invalid for its operation. Identifies the field and the reason. */
public final class JsonProblem extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String path;
  private final String problem;
  private final transient List<FieldError> fieldErrors;

  /**
   * Creates an exception for an invalid part of a request.
   *
   * @param path the JSON path of the field, such as {@code $.lines[2].quantity}, or {@code $} for
   *     the entire body
   * @param problem a description of the error that does not include the field's value
   */
  public JsonProblem(String path, String problem, List<FieldError> fieldErrors) {
    super(path + ": " + problem, null, false, false);
    this.path = path;
    this.fieldErrors = fieldErrors;
    this.problem = problem;
  }

  /**
   * Returns the JSON path of the invalid field. For a path or query parameter, this is the path of
   * the field that the parameter sets.
   */
  public String path() {
    return path;
  }

  /** Returns all invalid fields that were found. */
  public List<FieldError> fieldErrors() {
    return fieldErrors;
  }

  /** Returns a short description of the error. */
  public String problem() {
    return problem;
  }
}
