package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the data that a route keeps its clients from reading or from setting in the body. It
 * examines the validated mappings instead of the options, so it covers every option that changes
 * them.
 */
public final class RouteRestrictions {

  private RouteRestrictions() {}

  /** Describes each component that the route reads from a header or a cookie. */
  public static List<String> bindings(Route<?> route) {
    return route.request().headers().stream()
        .map(header -> "'" + header.component() + "' to the " + header.label())
        .toList();
  }

  /** Returns whether the body of a response lacks a part of the reply. */
  public static boolean hidesReplyData(Operation<?> operation, ResponseMapping response) {
    return !hiddenReplyParts(operation, response).isEmpty();
  }

  /** Describes each part of the reply that is missing from the body of a response. */
  public static List<String> hiddenReplyParts(Operation<?> operation, ResponseMapping response) {
    Set<String> hidden = new LinkedHashSet<>();
    response.bodyPath().ifPresent(path -> path.siblings().forEach(n -> hidden.add("'" + n + "'")));
    Optional<Shape> sent =
        response
            .bodyPath()
            .map(ValuePath::shape)
            .or(operation::replyElement)
            .or(ResponseCase.of(operation)::body);
    for (ResponseCase each : response.cases()) {
      if (each.body().isEmpty() && each.type() != ResponseCase.EMPTY) {
        sent.ifPresent(shape -> hidden.addAll(contentOf(shape, each.type())));
      }
    }
    return List.copyOf(hidden);
  }

  /** Describes the data of a reply of the given type. The status reveals the type itself. */
  private static List<String> contentOf(Shape reply, Class<?> type) {
    if (reply instanceof UnionShape union) {
      List<String> content = new ArrayList<>();
      for (UnionShape.Member member : union.members()) {
        if (type.isAssignableFrom(member.shape().rawType())) {
          content.addAll(contentOf(member.shape(), type));
        }
      }
      return content;
    }
    List<String> names = ValuePath.names(reply);
    boolean empty =
        reply instanceof CompositeShape composite && !ValueMapping.of(composite).annotated();
    return names.isEmpty() && !empty
        ? List.of("the value")
        : names.stream().map(name -> "'" + name + "'").toList();
  }
}
