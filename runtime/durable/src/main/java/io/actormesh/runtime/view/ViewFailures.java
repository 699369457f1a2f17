package io.actormesh.runtime.view;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;

/**
 * The failures of queries. An HTTP route may pass them to its client, so they contain neither
 * stored values nor the messages of the database.
 */
final class ViewFailures {

  private ViewFailures() {}

  static MeshFailure unavailable(String message) {
    return of(FailureCode.VIEW_UNAVAILABLE, message);
  }

  static MeshFailure forbidden(String message) {
    return of(FailureCode.FORBIDDEN, message);
  }

  static MeshFailure behind(String message) {
    return of(FailureCode.VIEW_BEHIND, message);
  }

  static MeshFailure invalidLimit(int limit) {
    return of(
        FailureCode.BAD_REQUEST,
        "limit: " + limit + " (expected: 1 to " + ViewQuery.MAX_LIMIT + ")");
  }

  static MeshFailure invalid(String message) {
    return of(FailureCode.BAD_REQUEST, message);
  }

  static MeshFailure distantDate(String field) {
    return invalid(field + ": the date is out of range (expected: a year from 1 to 9999)");
  }

  static void requireAtMost(int limit, long actual, String subject) {
    if (actual > limit) {
      throw invalid(
          subject + " is " + actual + " (expected: at most " + limit + "). Split the query");
    }
  }

  static MeshFailure invalidCursor() {
    return of(
        FailureCode.BAD_REQUEST,
        "cursor: invalid value (expected: the cursor of a page of the same query, or an empty"
            + " string for the first page)");
  }

  private static MeshFailure of(FailureCode code, String message) {
    return MeshFailure.of(FailureDetail.of(code, "", "", message));
  }
}
