package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.Operation;
import java.util.Optional;

/**
 * The handling of {@code Range} on one route.
 *
 * @param enabled whether the ingress serves ranges of the route's responses
 * @param offset the component that receives the position at which the service starts its stream
 */
public record RangeSupport(boolean enabled, Optional<String> offset) {

  /** Returns the handling for a route. A service that binds the header's text serves the ranges. */
  public static RangeSupport of(
      boolean isGet, Operation<?> operation, RequestMapping request, ResponseMapping response) {
    boolean hasLength =
        isGet
            && response.body().filter(body -> body.kind() != ResponseContent.Kind.JSON).isPresent()
            && response.cases().stream()
                .anyMatch(
                    each ->
                        each.status() == 200
                            && (!operation.streamsReply() || each.hasHeader("Content-Length")));
    Optional<String> bound =
        request.headers().stream()
            .filter(header -> !header.cookie() && header.name().equalsIgnoreCase("Range"))
            .map(HeaderParameter::component)
            .findAny();
    Optional<String> offset =
        bound.filter(name -> hasLength && operation.streamsReply() && isOffset(operation, name));
    return new RangeSupport(hasLength && bound.equals(offset), offset);
  }

  /** Returns whether a component has the type of an offset. */
  static boolean isOffset(Operation<?> operation, String name) {
    return operation.message().components().stream()
        .anyMatch(component -> component.name().equals(name) && component.type() == long.class);
  }
}
