package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The declared body and statuses of an application's error function.
 *
 * @param body the shape of the JSON body, or empty if it is unknown
 * @param statuses all statuses that the function returns, or none if it keeps the default ones
 */
public record MappedErrors(Optional<Shape> body, List<Integer> statuses) {
  public static final MappedErrors UNDECLARED = new MappedErrors(Optional.empty(), List.of());

  /** Validates a declaration. */
  public static MappedErrors of(Class<?> type, int... statuses) {
    Shape shape =
        Shapes.of(type)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "body: "
                            + type.getName()
                            + " (expected: a record whose components have the types of messages)"));
    if (IntStream.of(statuses).anyMatch(status -> status < 400 || status > 599)) {
      throw new IllegalArgumentException(
          "statuses: " + Arrays.toString(statuses) + " (expected: 400 to 599)");
    }
    return new MappedErrors(
        Optional.of(shape), IntStream.of(statuses).sorted().distinct().boxed().toList());
  }

  /** Returns the responses by status that replace the problem documents of a route. */
  Map<String, ObjectNode> describe(Map<String, ObjectNode> problems, Schemas schemas) {
    Map<String, ObjectNode> responses = new TreeMap<>(statuses.isEmpty() ? problems : Map.of());
    statuses.forEach(
        status ->
            responses.put(
                status.toString(),
                ReplyWriter.response("The request has failed.", JsonTrees.object())));
    if (body.isEmpty()) {
      // The function may keep a problem document, or return any other status and body.
      responses.put("default", ReplyWriter.response("The request has failed.", JsonTrees.object()));
    }
    for (ObjectNode response : responses.values()) {
      ObjectNode content =
          body.isPresent() ? response.putObject("content") : response.withObjectProperty("content");
      content
          .putObject(body.isPresent() ? ReplyWriter.JSON : "*/*")
          .set("schema", body.map(schemas::of).orElseGet(JsonTrees::object));
    }
    return responses;
  }
}
