package io.actormesh.runtime.ingress.route;

import java.util.List;
import java.util.Optional;

/**
 * The options of a route as the application declared them, before validation.
 *
 * @param status the status of replies whose type has no entry in {@code replyStatuses}
 * @param errorStatuses the statuses of declared errors
 * @param errorStatus the status for {@code StatusReply.error}
 * @param notFoundIfEmpty whether an empty reply, or an empty {@code replyComponent}, results in 404
 * @param replyComponent the component of the reply that is the response body
 * @param content the options for a response body other than the reply as JSON
 */
public record RouteDeclaration(
    RequestMapping request,
    Optional<Integer> status,
    List<ReplyStatus> replyStatuses,
    List<ReplyStatus> errorStatuses,
    Optional<Integer> errorStatus,
    boolean notFoundIfEmpty,
    Optional<String> replyComponent,
    List<ResponseHeader> responseHeaders,
    Content content,
    Optional<String> operationId) {

  public RouteDeclaration {
    replyStatuses = List.copyOf(replyStatuses);
    responseHeaders = List.copyOf(responseHeaders);
  }

  /** The status of the replies of a type and its subtypes. */
  public record ReplyStatus(Class<?> type, int status) {}

  /**
   * A response header.
   *
   * @param type the type of the replies that have the header, or empty for all successful replies
   */
  public record ResponseHeader(Optional<Class<?>> type, String name, String template) {}

  /** The arguments of {@code responseBody}, {@code produces} and {@code attachment}. */
  public record Content(
      Optional<String> component, Optional<String> mediaType, Optional<String> fileName) {
    boolean isDeclared() {
      return component.isPresent() || mediaType.isPresent() || fileName.isPresent();
    }
  }

  /** Returns whether any option changes the response to a reply other than an error. */
  boolean mapsReplies() {
    return status.isPresent()
        || !replyStatuses.isEmpty()
        || notFoundIfEmpty
        || content.isDeclared()
        || !responseHeaders.isEmpty();
  }
}
