package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.UnknownSubclasses;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The validated mapping from the replies of a route to its responses. Immutable. */
public final class ResponseMapping {

  /** The mapping of a route without options. */
  public static final ResponseMapping DEFAULT =
      new ResponseMapping(List.of(), null, null, FailureCode.REJECTED.httpStatus());

  private final List<ResponseCase> cases;
  private final @Nullable ValuePath content;
  private final @Nullable ResponseContent body;
  private final int errorStatus;
  private final Map<Class<?>, ErrorCase> errors;
  private final boolean readsMessage;

  /**
   * Creates a mapping.
   *
   * @param content the path to the part of the reply that results in 404 if it is empty, or null
   */
  ResponseMapping(
      List<ResponseCase> cases,
      @Nullable ValuePath content,
      @Nullable ResponseContent body,
      int errorStatus) {
    this(cases, content, body, errorStatus, Map.of());
  }

  private ResponseMapping(
      List<ResponseCase> cases,
      @Nullable ValuePath content,
      @Nullable ResponseContent body,
      int errorStatus,
      Map<Class<?>, ErrorCase> errors) {
    this.errors = Map.copyOf(errors);
    this.cases = List.copyOf(cases);
    this.content = content;
    this.errorStatus = errorStatus;
    this.body = body;
    this.readsMessage = templates().anyMatch(HeaderTemplate::readsMessage);
  }

  private Stream<HeaderTemplate> templates() {
    return Stream.concat(
        cases.stream().flatMap(each -> each.headers().stream()),
        Stream.ofNullable(body)
            .flatMap(each -> Stream.of(each.mediaType(), each.fileName()))
            .flatMap(Optional::stream));
  }

  /** Returns the options for the body, or empty if it is the reply as JSON. */
  public Optional<ResponseContent> body() {
    return Optional.ofNullable(body);
  }

  /** Returns the path from the reply to the body, or empty if no option selects a part. */
  Optional<ValuePath> bodyPath() {
    return body().map(ResponseContent::path).or(() -> Optional.ofNullable(content));
  }

  /** Returns whether a response header is computed from the reply. */
  public boolean readsReply() {
    return templates().anyMatch(HeaderTemplate::readsReply);
  }

  /** Returns the responses by reply type, or an empty list if the route has default responses. */
  public List<ResponseCase> cases() {
    return cases;
  }

  /** Returns the status for {@code StatusReply.error}. */
  public int errorStatus() {
    return errorStatus;
  }

  /** Returns the declared errors that have a status, by class. */
  public Map<Class<?>, ErrorCase> errors() {
    return errors;
  }

  /** Returns a copy that uses the given cases for the errors that have none yet. */
  ResponseMapping withErrors(Map<Class<?>, ErrorCase> defaults) {
    Map<Class<?>, ErrorCase> all = new HashMap<>(defaults);
    all.putAll(errors);
    return new ResponseMapping(cases, content, body, errorStatus, all);
  }

  /** Returns whether a response header is computed from the request's message. */
  public boolean readsMessage() {
    return readsMessage;
  }

  /** Returns the part of the reply that determines the response, or null for a 404 response. */
  public @Nullable Object content(Object reply) {
    return content == null ? reply : content.get(reply);
  }

  /**
   * Returns the response for the {@linkplain #content content} of a reply.
   *
   * @throws InvalidRequestException if the type of the content is not part of the contract
   */
  public ResponseCase select(@Nullable Object value) {
    Class<?> type =
        value == null
            ? ResponseCase.EMPTY
            : value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    for (ResponseCase candidate : cases) {
      if (candidate.type() == type || candidate.type() == ResponseCase.ANY) {
        return candidate;
      }
    }
    return Optional.ofNullable(value)
        .flatMap(unknown -> UnknownSubclasses.replace(unknown, this::hasCase))
        .map(this::select)
        .orElseThrow(
            () ->
                new InvalidRequestException(
                    ProblemDetails.of(
                        FailureCode.REPLY_NOT_SERIALIZABLE,
                        type.getSimpleName() + " is not a reply type of the operation.")));
  }

  private boolean hasCase(Class<?> type) {
    return cases.stream().anyMatch(candidate -> candidate.type() == type);
  }
}
