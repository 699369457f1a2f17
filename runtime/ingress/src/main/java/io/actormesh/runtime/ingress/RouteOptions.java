package io.actormesh.runtime.ingress;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.RequestMapping;
import io.actormesh.runtime.ingress.route.RouteDeclaration;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ReplyStatus;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ResponseHeader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The options of one route: the sources of its message components, and the statuses and headers of
 * its responses.
 *
 * <pre>{@code
 * http.post("/users", CreateUser.class, route -> route
 *         .body("user")
 *         .status(201)
 *         .status(NameTaken.class, 409)
 *         .responseHeader("Location", "/users/{request.user.name}"))
 *     .get("/users/{name}", GetUser.class, route -> route.notFoundIfEmpty("user"))
 * }</pre>
 *
 * <p>The service has already processed the request when it replies, so statuses and headers that
 * make clients retry, such as 429, 5xx and {@code Retry-After}, cannot be declared. If the reply is
 * a stream, only the statuses of errors can be set. Options do not apply to the operation's default
 * route. Invalid options are reported in a {@link RouteException}. Not thread-safe.
 */
public final class RouteOptions {

  private final ContractFindings findings;
  private final Set<String> called = new HashSet<>();
  private final List<HeaderParameter> requestHeaders = new ArrayList<>();
  private final List<ReplyStatus> replyStatuses = new ArrayList<>();
  private final List<ReplyStatus> errorStatuses = new ArrayList<>();
  private final List<ResponseHeader> responseHeaders = new ArrayList<>();
  private Optional<String> entityKey = Optional.empty();
  private Optional<String> body = Optional.empty();
  private Optional<Integer> status = Optional.empty();
  private Optional<Integer> errorStatus = Optional.empty();
  private boolean notFoundIfEmpty;
  private Optional<String> replyComponent = Optional.empty();

  RouteOptions(ContractFindings findings) {
    this.findings = findings;
  }

  /**
   * Passes a path parameter as the entity key, for a service that is hosted with {@code
   * Placement.keyed()}. The parameter does not have to be a component of the message. If a
   * component has the same name, it also receives the value.
   *
   * <p>All routes of such a service need this option. The service has no default routes, because
   * their paths contain no key.
   */
  @CanIgnoreReturnValue
  public RouteOptions entityKey(String parameter) {
    checkFirstCall("entityKey");
    entityKey = Optional.of(parameter);
    return this;
  }

  /**
   * Binds the whole JSON body to one component. Components that are not bound to the path, a header
   * or a cookie are then read from the query.
   */
  @CanIgnoreReturnValue
  public RouteOptions body(String component) {
    checkFirstCall("body");
    body = Optional.of(component);
    return this;
  }

  /**
   * Binds a request header to a component. The header is required unless the component is optional.
   * A list or set receives the comma-separated values of all headers with this name.
   */
  @CanIgnoreReturnValue
  public RouteOptions requestHeader(String name, String component) {
    requestHeaders.add(new HeaderParameter(name, component, false));
    return this;
  }

  /** Binds a cookie to a component. The cookie is required unless the component is optional. */
  @CanIgnoreReturnValue
  public RouteOptions cookie(String name, String component) {
    requestHeaders.add(new HeaderParameter(name, component, true));
    return this;
  }

  /**
   * Sets the status of a successful response to a 2xx status or a redirect. A response with status
   * 204, 205 or 304 has no body.
   */
  @CanIgnoreReturnValue
  public RouteOptions status(int status) {
    checkFirstCall("status");
    this.status = Optional.of(status);
    return this;
  }

  /**
   * Sets the status for one of the types that implement the operation's reply type, or for all
   * subtypes of {@code replyType}. The route then writes the fields of every reply directly to the
   * body, without the enclosing object that names the type. A reply without fields has no body.
   *
   * <p>For a declared error, this method overrides {@link RouteBuilder#status}.
   */
  @CanIgnoreReturnValue
  public RouteOptions status(Class<?> replyType, int status) {
    (Throwable.class.isAssignableFrom(replyType) ? errorStatuses : replyStatuses)
        .add(new ReplyStatus(replyType, status));
    return this;
  }

  /**
   * Sets the 4xx status for {@code StatusReply.error}. The default is 422. The body is a problem
   * document that contains the error message.
   */
  @CanIgnoreReturnValue
  public RouteOptions errorStatus(int status) {
    checkFirstCall("errorStatus");
    errorStatus = Optional.of(status);
    return this;
  }

  /** Responds with 404 and no body if the reply is an empty {@code Optional}. */
  @CanIgnoreReturnValue
  public RouteOptions notFoundIfEmpty() {
    checkFirstCall("notFoundIfEmpty");
    notFoundIfEmpty = true;
    return this;
  }

  /**
   * Responds with 404 and no body if a component of the reply is null or an empty {@code Optional}.
   * Otherwise, the value of that component is the response body.
   */
  @CanIgnoreReturnValue
  public RouteOptions notFoundIfEmpty(String component) {
    replyComponent = Optional.of(component);
    return notFoundIfEmpty();
  }

  /**
   * Adds a header to the responses whose status is below 400.
   *
   * <p>The template can contain placeholders for the reply, the request's message and their
   * components, such as {@code {reply}}, {@code {reply.id}} and {@code {request.user.name}}. The
   * placeholder {@code {key}} is the {@linkplain #entityKey entity key}. Values are
   * percent-encoded. With a plus sign, as in {@code {+reply.url}}, only control characters and
   * non-ASCII characters are encoded. The header is omitted if a value is null or empty.
   */
  @CanIgnoreReturnValue
  public RouteOptions responseHeader(String name, String template) {
    responseHeaders.add(new ResponseHeader(Optional.empty(), name, template));
    return this;
  }

  /**
   * Adds a header to the responses for replies of the given type, regardless of their status. See
   * {@link #responseHeader(String, String)} for the template syntax.
   */
  @CanIgnoreReturnValue
  public RouteOptions responseHeader(Class<?> replyType, String name, String template) {
    responseHeaders.add(new ResponseHeader(Optional.of(replyType), name, template));
    return this;
  }

  RouteDeclaration declaration() {
    return new RouteDeclaration(
        new RequestMapping(entityKey, body, requestHeaders),
        status,
        replyStatuses,
        errorStatuses,
        errorStatus,
        notFoundIfEmpty,
        replyComponent,
        responseHeaders);
  }

  private void checkFirstCall(String option) {
    if (!called.add(option)) {
      findings.add(option + "() is called more than once", "Keep only one of the calls");
    }
  }
}
