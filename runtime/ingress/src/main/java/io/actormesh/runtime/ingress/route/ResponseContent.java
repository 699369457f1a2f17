package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Shape;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The validated options for the body of a route's successful responses. Immutable. */
public final class ResponseContent {
  /** The encoding of a value. */
  public enum Kind {
    JSON,
    TEXT,
    BYTES
  }

  private final ValuePath path;
  private final Kind kind;
  private final @Nullable HeaderTemplate mediaType;
  private final @Nullable HeaderTemplate fileName;
  private final Function<Object, @Nullable Object> toScalar;

  private ResponseContent(
      ValuePath path,
      Kind kind,
      @Nullable HeaderTemplate mediaType,
      @Nullable HeaderTemplate fileName) {
    this.path = path;
    this.kind = kind;
    this.mediaType = mediaType;
    this.fileName = fileName;
    this.toScalar = toScalar(path.shape(), kind);
  }

  /**
   * Returns the content of a route, or adds findings.
   *
   * @param reply the shape of the reply, or of the elements of a streamed reply
   * @param selected the names of the components that lead to the body
   * @param resolver returns the template for a header's name and text, or adds a finding
   */
  static Optional<ResponseContent> of(
      Shape reply,
      List<String> selected,
      RouteDeclaration.Content declared,
      BiFunction<String, String, Optional<HeaderTemplate>> resolver,
      ContractFindings findings) {
    ValuePath path = ValuePath.inReply(reply, selected).orElse(null);
    if (path == null) {
      findings.add(
          "responseBody: '"
              + String.join(".", selected)
              + "' is not a component of the reply, or is hidden from JSON",
          "Pass one of " + ValuePath.names(reply));
      return Optional.empty();
    }
    HeaderTemplate type =
        declared.mediaType().flatMap(text -> resolver.apply("Content-Type", text)).orElse(null);
    String constant = type == null ? null : type.constantValue().orElse(null);
    if (constant != null && MediaTypeText.parseLeniently(constant).isEmpty()) {
      findings.add(
          "produces: '" + constant + "' is not a media type",
          "Pass a type without wildcards, such as text/plain or image/png");
    }
    boolean json =
        declared.mediaType().isEmpty()
            || (constant != null && constant.matches("(?i)[^;]*[/+]json *(;.*)?"));
    Kind kind = declared.mediaType().isEmpty() ? Kind.JSON : kindOf(path.shape(), json);
    if (kind == Kind.JSON && !json) {
      findings.add(
          "produces: the reply cannot be written as " + declared.mediaType().orElseThrow(),
          "Reply with a String or a byte[], or select such a component with responseBody()");
    }
    return Optional.of(
        new ResponseContent(
            path,
            kind,
            type,
            declared
                .fileName()
                .flatMap(text -> resolver.apply("Content-Disposition", text))
                .orElse(null)));
  }

  private static Kind kindOf(Shape shape, boolean json) {
    if (written(shape).rawType() == byte[].class) {
      return Kind.BYTES;
    }
    return shape.rawType() == String.class || (!json && JsonText.formatter(shape).isPresent())
        ? Kind.TEXT
        : Kind.JSON;
  }

  private static Shape written(Shape shape) {
    return shape instanceof CompositeShape wrapper
            && wrapper.isWrapper()
            && wrapper.jsonForm().isEmpty()
        ? wrapper.components().get(0).shape()
        : shape;
  }

  private static Function<Object, @Nullable Object> toScalar(Shape shape, Kind kind) {
    if (kind == Kind.TEXT) {
      return JsonText.formatter(shape).orElseThrow()::apply;
    }
    return kind == Kind.BYTES && shape instanceof CompositeShape wrapper
        ? value -> wrapper.value(value, 0)
        : value -> value;
  }

  public Kind kind() {
    return kind;
  }

  ValuePath path() {
    return path;
  }

  public Shape shape() {
    return path.shape();
  }

  /**
   * Returns the value for the body, which is a {@code String} for text, or null if it is absent.
   */
  public @Nullable Object value(Object reply) {
    Object value = path.get(reply);
    return value == null ? null : toScalar.apply(value);
  }

  public Optional<HeaderTemplate> mediaType() {
    return Optional.ofNullable(mediaType);
  }

  public Optional<HeaderTemplate> fileName() {
    return Optional.ofNullable(fileName);
  }
}
