package io.actormesh.runtime.admin;

import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.Query;

/** Strict parsing of query parameters. Invalid input throws {@link IllegalArgumentException}. */
final class QueryParameters {

  private static final int DEFAULT_LIMIT = 100;

  private QueryParameters() {}

  /** Returns the query of a request that has only parameters with the given names. */
  static Query of(HttpRequest request, List<String> names) {
    Query query = request.getUri().query();
    for (String name : query.toMap().keySet()) {
      if (!names.contains(name)) {
        String expected = names.isEmpty() ? "none" : "one of " + names;
        throw new IllegalArgumentException(
            "Unknown query parameter '" + name + "' (expected: " + expected + ")");
      }
    }
    return query;
  }

  /** Returns the page size, which is 100 by default. */
  static int limit(Query query) {
    return (int) Math.min(Integer.MAX_VALUE, number(query, "limit", DEFAULT_LIMIT));
  }

  static long number(Query query, String name, long defaultValue) {
    return query.get(name).isPresent() ? number(query, name) : defaultValue;
  }

  static long number(Query query, String name) {
    String text = query.getOrElse(name, "");
    if (!text.matches("[0-9]{1,18}")) {
      throw new IllegalArgumentException(name + ": '" + text + "' (expected: a whole number)");
    }
    return Long.parseLong(text);
  }
}
