package io.actormesh.runtime.ingress;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FieldError;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A failed HTTP request, for the function of {@code MeshNodeBuilder.errorResponses}. That function
 * runs on an event loop, so it must not block. If it throws, the node logs the exception and sends
 * the default response. It can return {@link #defaultResponse}, a JSON response from {@link
 * #respond}, or any other {@link HttpResponse}.
 *
 * <p>The function does not apply to gRPC, to other clusters, to a stream that has started, to the
 * server's {@code request-timeout}, or to a response that a Pekko HTTP route or a proxied service
 * has produced.
 *
 * <p>The OpenAPI document leaves the body of errors open, unless {@code errorResponses} also
 * receives the type of the body.
 */
public final class HttpFailure {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .findAndAddModules()
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .build();

  private final HttpRequest request;
  private final ProblemDetails problem;
  private final @Nullable Throwable error;
  private final HttpResponse standard;

  /**
   * Describes a failure.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public HttpFailure(
      HttpRequest request,
      ProblemDetails problem,
      @Nullable Throwable error,
      HttpResponse standard) {
    this.request = request;
    this.problem = problem;
    this.error = error;
    this.standard = standard;
  }

  /** Returns the request's method, URI and headers. */
  public HttpRequest request() {
    return request.withEntity(HttpEntities.EMPTY);
  }

  /** Returns the error code. */
  public FailureCode code() {
    return problem.code();
  }

  /**
   * Returns the default status. Keep 520, which stops clients from repeating a request that may
   * have taken effect.
   */
  public int status() {
    return problem.status();
  }

  /** Returns the description for the client, which omits the text of unexpected exceptions. */
  public String detail() {
    return problem.detail();
  }

  /** Returns the invalid fields of the request. */
  public List<FieldError> fieldErrors() {
    return problem.fields();
  }

  /** Returns the service's error if its contract declares the type. */
  public Optional<Throwable> error() {
    return Optional.ofNullable(error);
  }

  /** Returns the response that the client would receive without the function. */
  public HttpResponse defaultResponse() {
    return standard;
  }

  /**
   * Returns a JSON response with the default response's headers, such as {@code Retry-After}.
   *
   * @param body a value that Jackson can write, such as a map or a record
   */
  public HttpResponse respond(int status, Object body) {
    try {
      return standard
          .withEntity(ContentTypes.APPLICATION_JSON, JSON.writeValueAsBytes(body))
          .withStatus(Responses.status(status));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("body: " + e.getOriginalMessage(), e);
    }
  }
}
