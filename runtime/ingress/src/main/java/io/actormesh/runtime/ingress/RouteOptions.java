package io.actormesh.runtime.ingress;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.RequestContent;
import io.actormesh.runtime.ingress.route.RequestMapping;
import io.actormesh.runtime.ingress.route.RouteDeclaration;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ReplyStatus;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ResponseHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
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
 * a stream, only the statuses of errors can be set, unless the route {@linkplain #produces sends it
 * as a file}. The limits of a form or a raw body apply to all routes of the operation. An operation
 * cannot have a {@linkplain RouteBuilder#withDefaultRoutes() default route} if a route binds a
 * header or a cookie, or omits a part of the reply. Invalid options are reported in a {@link
 * RouteException}. Not thread-safe.
 *
 * <p>A route whose reply is a stream supports {@link #entityKey}, {@link #body}, {@link
 * #requestHeader}, {@link #cookie} and {@link #errorStatus}. If the stream is a file, the route
 * also supports {@link #status(int)}, {@link #responseHeader(String, String)}, {@link
 * #responseBody} and {@link #attachment}. An operation that takes a stream never supports {@link
 * #body}, but supports all other options if it sends one reply.
 *
 * <p>A WebSocket reads bound headers and cookies from its handshake. Its messages have no status or
 * headers, and contain replies in their default JSON form. A route that omits a part of the reply
 * therefore rejects the handshake with 400.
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
  private final Set<String> commaSeparated = new HashSet<>();
  private final Map<String, String> fileNames = new HashMap<>();
  private final Map<String, String> fileTypes = new HashMap<>();
  private boolean form;
  private Optional<String> rawBody = Optional.empty();
  private List<String> acceptedTypes = List.of();
  private OptionalLong maxBody = OptionalLong.empty();
  private Optional<String> responseBody = Optional.empty();
  private Optional<String> mediaType = Optional.empty();
  private Optional<String> attachment = Optional.empty();
  private Optional<String> operationId = Optional.empty();
  private Optional<String> replyComponent = Optional.empty();

  RouteOptions(ContractFindings findings) {
    this.findings = findings;
  }

  /**
   * Passes a path parameter as the entity key, for a service that is hosted with {@code
   * Placement.keyed()}. The parameter does not have to be a component of the message. If a
   * component has the same name, it also receives the value.
   *
   * <p>All routes of such a service need this option. The service cannot have default routes,
   * because their paths contain no key.
   *
   * <p>The key is the percent-decoded path segment, so {@code 007} and {@code 7} are different
   * keys. An invalid key is rejected with 400.
   *
   * <p>A node that declares the service does not start if the routes lack this option, or if they
   * have it and the placement is not {@code Placement.keyed()}. A node that only exposes the
   * service cannot check the placement.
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
   * Reads the remaining components from a URL-encoded or multipart form instead of JSON. Scalars
   * and their lists bind like query parameters. A {@link FormFile}, or an {@code Optional} or a
   * {@code List} of it, receives the files with its name, and so does a {@code byte[]} or a {@code
   * Source<byte[], NotUsed>}. Any other component is a field or a part that contains JSON. The
   * parts may arrive in any order.
   *
   * <p>A checkbox binds to a {@code boolean}, which is true for {@code on}, {@code true}, {@code 1}
   * or {@code yes}, and false for {@code off}, {@code false}, {@code 0}, {@code no} or nothing. A
   * hidden field of the same name can precede or follow it. An empty number, date or {@code select}
   * is an empty {@code Optional}, and an empty text input is the empty string. A {@code
   * datetime-local} input binds to a {@code LocalDateTime}, because the browser sends no offset. A
   * list of records is one JSON array, or one part for each element.
   *
   * <p>A part is a file if it has a file name, or a media type other than text, JSON or XML. An
   * empty part without a file name counts as no file. Other text for a file gets 400, such as the
   * {@code undefined} that {@code FormData.append} sends for a missing file.
   *
   * <p>A {@code byte[]} stays in memory and is part of the message, so {@code max-payload} also
   * limits it. A {@code Source} is one required file, which is spooled first if a later field could
   * change the message. To avoid that, send every field before the file, and bind lists and
   * checkboxes to the query. Read the stream once, and reply afterward. The rest of the body then
   * has {@code ingress.body-timeout}, and a stream that is still being read fails. If the reply is
   * also a stream, the upload has no minimum rate once the call has started.
   *
   * <p>Unknown fields are ignored. The ingress logs the first 32 names of a route once, unless the
   * message lists them in {@code @JsonIgnoreProperties}, has {@code ignoreUnknown = true}, or
   * {@code ingress.unknown-input} is {@code ignore}. These fields get 400, because input would be
   * lost:
   *
   * <ul>
   *   <li>An unknown file.
   *   <li>A path into a component, such as {@code place.city} or {@code topics[x]}. The names
   *       {@code topics.x} and {@code topics.y} are ignored instead, because an image button sends
   *       them.
   *   <li>A component that the route reads from a header, or from its URL with a different value.
   *   <li>With {@code unknown-input = reject}, any unknown field in a request without a browser's
   *       {@code Origin} header.
   * </ul>
   *
   * <p>A text field is UTF-8, or has the charset of its {@code Content-Type}. Invalid text, a name
   * that is not UTF-8, an encoded part and nested parts get 400. Clients that are built on Netty
   * therefore need {@code EncoderMode.HTML5} to send several files. Any boundary is accepted, and
   * lines may end with LF, except that a boundary after a bare LF is content if its part began with
   * CRLF. A {@code filename*} (RFC 8187) replaces {@code filename}, unless it cannot be decoded or
   * has a control character, in which case a part without {@code filename} gets 400. Bean
   * Validation also applies to files and JSON parts.
   */
  @CanIgnoreReturnValue
  public RouteOptions form() {
    checkFirstCall("form");
    form = true;
    return this;
  }

  /**
   * Binds the unparsed body to a component of type {@link FormFile}, {@code byte[]}, {@code String}
   * or {@code Source<byte[], NotUsed>}. Components without another binding are read from the query.
   *
   * <p>The media types also apply to the operation's other routes and to gRPC, which respond with
   * 415 or {@code INVALID_ARGUMENT}. An empty type counts as {@code application/octet-stream}.
   *
   * @param mediaTypes the accepted types, such as {@code image/png} or {@code image/*}
   */
  @CanIgnoreReturnValue
  public RouteOptions rawBody(String component, String... mediaTypes) {
    checkFirstCall("rawBody");
    rawBody = Optional.of(component);
    acceptedTypes = List.of(mediaTypes);
    return this;
  }

  /**
   * Binds the name of a form's file to a component. The client chooses the name, so do not use it
   * as a path.
   *
   * <p>This is needed only for a component that is a stream or a byte array. A {@link FormFile} has
   * its own {@linkplain FormFile#name name}.
   *
   * @param file the component that receives the content of the file
   */
  @CanIgnoreReturnValue
  public RouteOptions fileName(String file, String component) {
    checkFirstCall("fileName(" + file + ")");
    fileNames.put(file, component);
    return this;
  }

  /**
   * Binds the media type of a form's file, or of a raw body, to a component.
   *
   * <p>This is needed only for a component that is a stream or a byte array. A {@link FormFile} has
   * its own {@linkplain FormFile#mediaType media type}.
   *
   * <p>A type that Pekko HTTP can parse is normalized, so {@code IMAGE/PNG;charset=UTF-8} becomes
   * {@code image/png}.
   *
   * @param file the component that receives the content
   */
  @CanIgnoreReturnValue
  public RouteOptions fileType(String file, String component) {
    checkFirstCall("fileType(" + file + ")");
    fileTypes.put(file, component);
    return this;
  }

  /**
   * Sets the size limit of a form or a raw body with files, for all parts together. The default is
   * {@code ingress.max-body}.
   *
   * <p>The smallest limit of an operation also applies to its routes that declare none, to its
   * WebSockets and to its gRPC method.
   *
   * <p>On those routes and protocols, it limits the total size of the decoded files, form texts or
   * stream elements. It never raises their {@code ingress.max-body}, which also applies to a stream
   * without this option. The result is 413, the close code 1009, or {@code RESOURCE_EXHAUSTED}.
   */
  @CanIgnoreReturnValue
  public RouteOptions maxBody(long bytes) {
    checkFirstCall("maxBody");
    maxBody = OptionalLong.of(bytes);
    return this;
  }

  /**
   * Splits the query parameter or form field of a list or set at its commas, as in {@code
   * ?tags=a,b}.
   */
  @CanIgnoreReturnValue
  public RouteOptions commaSeparated(String component) {
    commaSeparated.add(component);
    return this;
  }

  /**
   * Binds a request header to a component. The header is required unless the component is optional.
   * A list or set receives the comma-separated values of all headers with this name.
   *
   * <p>If a streamed file declares its {@code Content-Length}, a {@code long} that is bound to
   * {@code Range} receives the position at which the service must start the stream.
   *
   * <p>The component can have the same types as a path parameter. Values are not percent-decoded,
   * and an instant accepts HTTP dates. A request is rejected with 400 if it lacks a required
   * header, sends the component in the body or query, or repeats a header that is not bound to a
   * list or set. {@code Content-Type}, {@code Content-Length}, {@code Transfer-Encoding}, {@code
   * Host}, {@code X-Mesh-Explain} and {@code Mesh-Fault-Authorization} cannot be bound.
   *
   * <p>The ingress does not write the values to problem documents or the access log. It does write
   * the messages of {@code StatusReply.error} and of exceptions from a message's constructor, so do
   * not put credentials in those messages.
   *
   * <p>The responses of a GET route list the bound headers in {@code Vary}, except for
   * preconditions such as {@code If-None-Match}.
   *
   * <p>If a file ends before the position in {@code Range}, the service replies with an empty
   * stream. If the range does not apply, the service is called again with 0. A suffix range such as
   * {@code bytes=-500} also starts at 0. If {@code Range} is bound to a {@code String}, the service
   * serves the ranges itself.
   */
  @CanIgnoreReturnValue
  public RouteOptions requestHeader(String name, String component) {
    requestHeaders.add(new HeaderParameter(name, component, false));
    return this;
  }

  /**
   * Binds a cookie to a component. The cookie is required unless the component is optional.
   *
   * <p>The rules of {@link #requestHeader} apply, except that the component cannot be a list or
   * set, and that the first value of a repeated cookie is used. A request from another origin gets
   * 403 unless {@code ingress.cors.origins} lists it or its method is safe, so other sites cannot
   * use a bound cookie.
   */
  @CanIgnoreReturnValue
  public RouteOptions cookie(String name, String component) {
    requestHeaders.add(new HeaderParameter(name, component, true));
    return this;
  }

  /**
   * Sets the status of a successful response to a 2xx status or a redirect. A response with status
   * 204, 205 or 304 has no body.
   *
   * <p>No route can declare a status that makes clients retry: 407, 408, 417, 421, 425, 429, 449
   * and all 5xx statuses. For the same reason, 303 is the only 3xx status for methods other than
   * GET. A redirect requires a {@code Location} header.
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
   *
   * <p>Subtypes without their own status have the status of a successful response. The restrictions
   * of {@link #status(int)} on retries, redirects and bodies also apply. Metrics and the access log
   * show the declared status. A reply is not a failed call, so its {@code outcome} in the access
   * log is {@code OK} even if its status is 404 or 409.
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
   *
   * <p>A streamed file can declare its {@code Content-Length}, which lets clients request ranges.
   * The response is aborted if the stream has another length.
   *
   * <p>The template is printable ASCII, and each placeholder must lead to an enum or a value type.
   * Without a plus sign, all characters except letters, digits and {@code ._~-} are encoded, or in
   * {@code Set-Cookie} only those that a cookie value cannot contain. Use the plus sign only for
   * trusted values, which can then set a URL's host or a cookie's attributes. An instant is written
   * as an HTTP date in {@code Last-Modified}, {@code Expires}, {@code Sunset}, {@code
   * Memento-Datetime} and a cookie's {@code Expires}.
   *
   * <p>The header is also omitted if the reply's subtype does not have the component. If it exceeds
   * 8,192 characters, the request fails with {@code MESH-REPLY-TOO-LARGE}. Problem documents and
   * the 404 for an empty reply have no declared headers.
   *
   * <p>A route cannot declare {@code Retry-After}, {@code Refresh}, connection headers, or headers
   * that the ingress sets, such as {@code Content-Type}, {@code X-Request-Id}, the CORS headers
   * and, except for a streamed file, {@code Content-Length}.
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

  /**
   * Sends a component of the reply, or of each element of a file, as the body. The other components
   * remain available to headers.
   *
   * @param component the name of the component, or a path such as {@code image.data}
   */
  @CanIgnoreReturnValue
  public RouteOptions responseBody(String component) {
    checkFirstCall("responseBody");
    responseBody = Optional.of(component);
    return this;
  }

  /**
   * Sets the media type of successful responses, and sends a {@code String} or a {@code byte[]}
   * unchanged instead of as JSON. A stream of such values becomes one file.
   *
   * <p>The media type keeps its parameters. A value that is not one media type becomes {@code
   * application/octet-stream}, and is logged once. An empty stream also has that type if the
   * template refers to its first element. Text is UTF-8 unless the media type has a charset.
   *
   * <p>A media type from a placeholder may have come from an upload, so the response has {@code
   * X-Content-Type-Options: nosniff} and a sandbox as its {@code Content-Security-Policy}.
   *
   * @param template the media type, with the placeholders of {@link #responseHeader(String,
   *     String)}. In a stream, {@code reply} is the first element
   */
  @CanIgnoreReturnValue
  public RouteOptions produces(String template) {
    checkFirstCall("produces");
    mediaType = Optional.of(template);
    return this;
  }

  /**
   * Makes browsers save the response as a file, by setting {@code Content-Disposition}.
   *
   * <p>Any name is encoded according to RFC 6266.
   *
   * @param template the name of the file, with the same placeholders as in {@link #produces}
   */
  @CanIgnoreReturnValue
  public RouteOptions attachment(String template) {
    checkFirstCall("attachment");
    attachment = Optional.of(template);
    return this;
  }

  /**
   * Sets the ID of the route in the OpenAPI document, from which generators derive the name of a
   * method.
   */
  @CanIgnoreReturnValue
  public RouteOptions operationId(String id) {
    checkFirstCall("operationId");
    if (id.isBlank()) {
      findings.add("the operation ID is blank", "Pass a name such as addOwner");
    }
    operationId = Optional.of(id);
    return this;
  }

  private Optional<RequestContent> content() {
    if (form && rawBody.isPresent()) {
      findings.add("both form() and rawBody() are declared", "Keep only one of the calls");
    } else if (!form && rawBody.isEmpty()) {
      if (!fileNames.isEmpty() || !fileTypes.isEmpty() || maxBody.isPresent()) {
        findings.add(
            "fileName(), fileType() and maxBody() have no effect on a JSON body",
            "Add form() or rawBody()");
      }
      return Optional.empty();
    }
    return Optional.of(new RequestContent(rawBody, acceptedTypes, fileNames, fileTypes, maxBody));
  }

  RouteDeclaration declaration() {
    return new RouteDeclaration(
        new RequestMapping(entityKey, body, requestHeaders, commaSeparated, content()),
        status,
        replyStatuses,
        errorStatuses,
        errorStatus,
        notFoundIfEmpty,
        replyComponent,
        responseHeaders,
        new RouteDeclaration.Content(responseBody, mediaType, attachment),
        operationId);
  }

  private void checkFirstCall(String option) {
    if (!called.add(option)) {
      findings.add(
          option + (option.endsWith(")") ? "" : "()") + " is called more than once",
          "Keep only one of the calls");
    }
  }
}
