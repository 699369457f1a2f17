package io.actormesh.runtime.ingress.openapi;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.ingress.route.RangeSupport;
import io.actormesh.runtime.ingress.route.RequestMapping;
import io.actormesh.runtime.ingress.route.ResponseMapping;
import java.util.List;
import java.util.Optional;

/**
 * A route to describe in the OpenAPI document.
 *
 * @param method the HTTP method, such as {@code GET}
 * @param path the path template without the query, such as {@code /orders/{id}}
 * @param service the name of the service
 * @param protocol the service's protocol
 * @param operation the operation that the route calls
 * @param pathParameters the names of the path parameters in order, each of which is a message
 *     component or the entity key
 * @param queryParameters the names of the components that are read from the query, in any order
 * @param takesBody whether the remaining components are read from the request body
 * @param lastEventId the component that receives the {@code Last-Event-ID} header, which overrides
 *     any value in the path, query or body; empty if there is no such component
 * @param request the components that are bound to the whole body, to headers and to cookies
 * @param response the declared statuses and response headers
 * @param id the declared operation ID
 * @param deduplicated whether the contract or a host deduplicates the requests
 */
public record ApiRoute(
    String method,
    String path,
    String service,
    Class<?> protocol,
    Operation<?> operation,
    List<String> pathParameters,
    List<String> queryParameters,
    boolean takesBody,
    Optional<String> lastEventId,
    RequestMapping request,
    ResponseMapping response,
    Optional<String> id,
    boolean deduplicated) {
  /** Creates an instance with defensive copies of the lists. */
  public ApiRoute {
    pathParameters = List.copyOf(pathParameters);
    queryParameters = queryParameters.stream().sorted().toList();
  }

  /** Creates a route that has no options. */
  public ApiRoute(
      String method,
      String path,
      String service,
      Class<?> protocol,
      Operation<?> operation,
      List<String> pathParameters,
      List<String> queryParameters,
      boolean takesBody,
      Optional<String> lastEventId) {
    this(
        method,
        path,
        service,
        protocol,
        operation,
        pathParameters,
        queryParameters,
        takesBody,
        lastEventId,
        RequestMapping.DEFAULT,
        ResponseMapping.DEFAULT,
        Optional.empty(),
        operation.deduplicated());
  }

  /** Returns whether the component is bound to a path or query parameter, a header or a cookie. */
  boolean binds(String component) {
    return pathParameters.contains(component)
        || queryParameters.contains(component)
        || request.bindsToHeader(component);
  }

  /** Returns whether a component is bound to the request header, ignoring the case of its name. */
  boolean bindsHeader(String name) {
    return request.headers().stream().anyMatch(h -> !h.cookie() && h.name().equalsIgnoreCase(name));
  }

  /** Returns whether the operation takes a stream, replies with a stream, or both. */
  boolean isStreaming() {
    return operation.streamsReply() || operation.streamsArgument();
  }

  /** Returns whether the reply is a stream of elements, as opposed to a file or a single value. */
  boolean sendsElements() {
    return operation.streamsReply() && response.body().isEmpty();
  }

  RangeSupport ranges() {
    return RangeSupport.of(method.equals("GET"), operation, request, response);
  }

  /** Returns whether the ingress evaluates the preconditions of requests. */
  boolean isConditional() {
    return method.equals("GET")
        && response.cases().stream()
            .flatMap(each -> each.headers().stream())
            .anyMatch(
                header ->
                    header.name().equalsIgnoreCase("ETag")
                        || header.name().equalsIgnoreCase("Last-Modified"));
  }

  /**
   * Returns the path with the parameter names removed. OpenAPI treats paths that differ only in
   * their parameter names as identical.
   */
  String shape() {
    return path.replaceAll("\\{[^}]*}", "{}");
  }
}
