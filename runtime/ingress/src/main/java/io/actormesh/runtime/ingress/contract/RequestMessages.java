package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.json.BodyParts;
import io.actormesh.runtime.codec.json.InputRules;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonProblem;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.route.InputLimits;
import io.actormesh.runtime.ingress.route.Route;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Decodes messages from the path, query and body of requests, and encodes replies as response
 * bodies.
 */
final class RequestMessages {

  /** A body without content, which some clients send with every request. */
  private static final Pattern EMPTY_BODY = Pattern.compile("\\s*(\\{\\s*}|null)?\\s*");

  private static final int MAX_EMPTY_BODY = 8;

  private final IngressSettings settings;
  private final boolean ignoresUnknown;
  private final JsonMessages json;
  private final RequestParameters requestParameters;

  RequestMessages(IngressSettings settings, MessageValidator validator) {
    this.settings = settings;
    this.ignoresUnknown = settings.http().ignoresUnknownInput();
    this.json =
        new JsonMessages(
            validator,
            switch (settings.http().unknownInput()) {
              case REJECT -> InputRules.STRICT;
              case CONVERT -> InputRules.CONVERTING;
              case IGNORE -> InputRules.IGNORING;
            });
    this.requestParameters = new RequestParameters(settings);
  }

  /**
   * Returns the values of the path and query parameters and of the bound headers and cookies, keyed
   * by the name of the message component.
   *
   * @throws InvalidRequestException if the query contains a parameter that the route does not
   *     accept
   */
  Map<String, List<String>> parameters(Route<?> route, List<String> values, HttpRequest request) {
    return parameters(route, route.query(), values, request);
  }

  /**
   * Returns the values of the path and query parameters. The given query parameter names are
   * accepted instead of the names that the route declares.
   */
  Map<String, List<String>> parameters(
      Route<?> route, Set<String> query, List<String> values, HttpRequest request) {
    return requestParameters.read(route, query, values, request);
  }

  /**
   * Rejects a request that has a body although its route accepts none, so that the data is not
   * silently ignored. A body of unknown length may be empty, so it is checked after it has been
   * read.
   */
  void checkBody(Route<?> route, HttpRequest request) {
    if (request.entity().getContentLengthOption().orElse(0)
        > (route.isStreaming() ? 0 : MAX_EMPTY_BODY)) {
      checkContent(route);
    }
  }

  private void checkContent(Route<?> route) {
    if (!ignoresUnknown && !route.method().takesBody()) {
      throw invalid(
          route.label()
              + " does not accept a request body. Use path and query parameters instead.");
    }
  }

  /**
   * Decodes a message from the request body and parameters.
   *
   * @throws InvalidRequestException if the message is invalid; the problem contains the JSON path
   *     of the invalid value
   */
  <C> C read(Route<C> route, byte[] body, Map<String, List<String>> parameters) {
    return read(route, body, parameters, null);
  }

  /**
   * Decodes a message from the request body and parameters, with {@code argument} as the
   * operation's input stream.
   */
  <C> C read(
      Route<C> route,
      byte[] body,
      Map<String, List<String>> parameters,
      @Nullable Source<?, NotUsed> argument) {
    if (body.length > MAX_EMPTY_BODY
        || (body.length > 0
            && !EMPTY_BODY.matcher(new String(body, StandardCharsets.UTF_8)).matches())) {
      checkContent(route);
    }
    C message =
        decode(
            route,
            route.method().takesBody() ? withoutByteOrderMark(body) : new byte[0],
            parameters,
            BodyParts.NONE,
            argument);
    limits(route).check(route.operation(), message);
    return message;
  }

  /** Returns the limits that apply to the input of a route. */
  InputLimits limits(Route<?> route) {
    return route.request().limits();
  }

  /** Decodes a message from a form or a raw body, and from the parameters. */
  <C> C read(
      Route<C> route,
      BodyValues body,
      Map<String, List<String>> parameters,
      @Nullable Source<?, NotUsed> argument) {
    Map<String, List<String>> all = new LinkedHashMap<>(parameters);
    all.putAll(requestParameters.readForm(route, body, parameters));
    all.putAll(body.texts);
    return decode(route, new byte[0], all, body.parts, argument);
  }

  /**
   * Returns whether a part that follows a streamed file has no effect on the message.
   *
   * @throws InvalidRequestException if the part is unknown and must not be ignored
   */
  boolean ignoresField(
      Route<?> route, BodyValues body, Map<String, List<String>> parameters, String name) {
    return requestParameters.ignoresField(route, body, parameters, name);
  }

  private <C> C decode(
      Route<C> route,
      byte[] body,
      Map<String, List<String>> parameters,
      BodyParts parts,
      @Nullable Source<?, NotUsed> argument) {
    try {
      return json.read(
          route.operation(), route.request().json(), body, parameters, parts, null, argument);
    } catch (JsonProblem e) {
      throw new InvalidRequestException(
          ProblemDetails.of(FailureCode.BAD_REQUEST, String.valueOf(e.getMessage()) + ".")
              .path(e.path())
              .withFields(e.fieldErrors()));
    }
  }

  /**
   * Encodes a reply as JSON.
   *
   * @throws InvalidRequestException if the reply cannot be serialized
   */
  <C> byte[] write(Route<C> route, Object reply) {
    try {
      return json.writeReply(route.operation(), reply);
    } catch (CodecException e) {
      throw notSerializable(e);
    }
  }

  /**
   * Encodes a reply, or a part of it, as JSON.
   *
   * @throws InvalidRequestException if the value cannot be serialized
   */
  byte[] writeValue(Shape shape, Object value) {
    try {
      return json.writeValue(shape, value);
    } catch (CodecException e) {
      throw notSerializable(e);
    }
  }

  /** Returns a function that applies the route's size limit to the elements of one request. */
  UnaryOperator<Object> newStreamCheck(Route<?> route) {
    return limits(route).newStreamCheck(settings.requests().maxBody());
  }

  /**
   * Decodes one element of an operation's input stream.
   *
   * @param location the position of the element for use in error messages, such as {@code Line 7}
   * @throws InvalidRequestException if the element is invalid; the problem contains the JSON path
   *     of the invalid value
   */
  Object readElement(Route<?> route, byte[] element, String location) {
    try {
      return json.readArgumentElement(route.operation(), withoutByteOrderMark(element));
    } catch (JsonProblem e) {
      throw new InvalidRequestException(
          ProblemDetails.of(FailureCode.BAD_REQUEST, location + ": " + e.getMessage() + ".")
              .path(e.path())
              .withFields(e.fieldErrors()));
    }
  }

  /**
   * Encodes one element of a streaming reply as JSON.
   *
   * @throws InvalidRequestException if the element cannot be serialized
   */
  byte[] writeElement(Route<?> route, Object element) {
    try {
      return json.writeElement(route.operation(), element);
    } catch (CodecException e) {
      throw notSerializable(e);
    }
  }

  /**
   * Strips a leading byte order mark, which Windows tools often write. RFC 8259, section 8.1,
   * allows parsers to ignore it.
   */
  private static byte[] withoutByteOrderMark(byte[] json) {
    boolean hasBom =
        json.length >= 3
            && json[0] == (byte) 0xEF
            && json[1] == (byte) 0xBB
            && json[2] == (byte) 0xBF;
    return hasBom ? Arrays.copyOfRange(json, 3, json.length) : json;
  }

  private static InvalidRequestException notSerializable(CodecException e) {
    return new InvalidRequestException(
        ProblemDetails.of(FailureCode.REPLY_NOT_SERIALIZABLE, String.valueOf(e.getMessage())));
  }

  private static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }
}
