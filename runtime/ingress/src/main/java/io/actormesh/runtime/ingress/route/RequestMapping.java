package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonBinding;
import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** The bindings of a route for the entity key, the whole body, headers and cookies. Immutable. */
public final class RequestMapping {

  /** The mapping of a route without options. */
  public static final RequestMapping DEFAULT =
      new RequestMapping(Optional.empty(), Optional.empty(), List.of(), Set.of(), Optional.empty());

  private final Optional<String> entityKey;
  private final List<HeaderParameter> headers;
  private final Set<String> commaSeparated;
  private final Optional<RequestContent> content;
  private final JsonBinding json;
  private final InputLimits limits;

  public RequestMapping(
      Optional<String> entityKey,
      Optional<String> body,
      List<HeaderParameter> headers,
      Set<String> commaSeparated,
      Optional<RequestContent> content) {
    this.commaSeparated = Set.copyOf(commaSeparated);
    this.content = content;
    this.entityKey = entityKey;
    this.headers = List.copyOf(headers);
    Map<String, String> labels = new HashMap<>();
    headers.forEach(header -> labels.put(header.component(), header.label()));
    content.ifPresent(
        declared -> {
          declared
              .fileNames()
              .forEach(
                  (file, component) -> labels.put(component, "name of the file '" + file + "'"));
          declared
              .fileTypes()
              .forEach((file, component) -> labels.put(component, "media type of '" + file + "'"));
        });
    this.json = new JsonBinding(body, labels);
    this.limits = InputLimits.NONE;
  }

  private RequestMapping(RequestMapping declared, InputLimits limits) {
    this.entityKey = declared.entityKey;
    this.headers = declared.headers;
    this.commaSeparated = declared.commaSeparated;
    this.content = declared.content;
    this.json = declared.json;
    this.limits = limits;
  }

  /** Returns a copy with the limits of the route's operation. */
  RequestMapping withLimits(InputLimits operation) {
    return new RequestMapping(this, operation.forRoute(content));
  }

  public InputLimits limits() {
    return limits;
  }

  /**
   * Returns the limit on a form or a raw body, or empty if {@code ingress.max-body} applies. The
   * {@code maxBody} of another route can lower that default, but never raises it.
   */
  public OptionalLong bodyLimit(long defaultLimit) {
    boolean own = content.filter(declared -> declared.maxBytes().isPresent()).isPresent();
    return own || limits.maxBytes().orElse(defaultLimit) < defaultLimit
        ? limits.maxBytes()
        : OptionalLong.empty();
  }

  /** Returns the name of the path parameter that contains the entity key, if any. */
  public Optional<String> entityKey() {
    return entityKey;
  }

  /** Returns whether a path parameter contains the entity key and is not a message component. */
  public boolean isKeyOnly(String parameter, CompositeShape message) {
    return parameter.equals(entityKey.orElse(null)) && ValuePath.indexOf(message, parameter) < 0;
  }

  /** Returns the component that is bound to the whole body, if any. */
  public Optional<String> body() {
    return json.body();
  }

  /** Returns the bound headers and cookies in declaration order. */
  public List<HeaderParameter> headers() {
    return headers;
  }

  /** Returns the lists whose parameters may contain several values. */
  public Set<String> commaSeparated() {
    return commaSeparated;
  }

  /** Returns the declaration of the body, or empty if it is JSON. */
  public Optional<RequestContent> content() {
    return content;
  }

  public boolean isForm() {
    return content.isPresent() && content.get().isForm();
  }

  public JsonBinding json() {
    return json;
  }

  /** Returns whether the component is bound to a header, a cookie or an attribute of a file. */
  public boolean bindsToHeader(String component) {
    return json.headers().containsKey(component);
  }

  /** Returns whether the component is bound to the whole body, a header or a cookie. */
  boolean binds(String component) {
    return bindsToHeader(component)
        || body()
            .or(() -> content.flatMap(RequestContent::raw))
            .filter(component::equals)
            .isPresent();
  }

  /** Adds the values of the bound headers and cookies to {@code parameters}, by component name. */
  public void readHeaders(
      HttpRequest request, CompositeShape message, Map<String, List<String>> parameters) {
    for (HeaderParameter header : headers) {
      Shape shape =
          message.components().get(ValuePath.indexOf(message, header.component())).shape();
      List<String> values = header.values(request, shape instanceof Shape.Items);
      if (!header.cookie() && JsonText.denotesInstant(shape)) {
        values = HttpDates.toIsoTexts(header.name(), values);
      }
      if (!values.isEmpty()) {
        parameters.put(header.component(), values);
      }
    }
  }
}
