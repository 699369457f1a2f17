package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The limits that the forms and raw bodies of an operation's routes declare. They also apply to the
 * operation's other routes, its WebSockets, its gRPC method and the calls of handlers. Immutable.
 */
public final class InputLimits {

  /** The limits of an operation that takes neither a form nor a raw body. */
  public static final InputLimits NONE = new InputLimits(List.of(), Set.of(), OptionalLong.empty());

  private final List<RequestContent> declared;
  private final Set<String> formFields;
  private final OptionalLong maxBytes;

  private InputLimits(
      List<RequestContent> declared, Set<String> formFields, OptionalLong maxBytes) {
    this.formFields = formFields;
    this.declared = declared;
    this.maxBytes = maxBytes;
  }

  /**
   * Combines the declarations of an operation's routes. The smallest {@code maxBody} applies,
   * because access rules may reserve a route with a larger one for some clients.
   */
  public static InputLimits of(List<? extends Route<?>> routes) {
    List<RequestContent> declared =
        routes.stream().flatMap(route -> route.request().content().stream()).toList();
    return new InputLimits(
        declared,
        routes.stream()
            .flatMap(route -> route.formFields().stream())
            .collect(Collectors.toUnmodifiableSet()),
        declared.stream().flatMapToLong(content -> content.maxBytes().stream()).min());
  }

  /** Returns the limits of a route, whose own {@code maxBody} takes precedence. */
  InputLimits forRoute(Optional<RequestContent> own) {
    return own.filter(content -> content.maxBytes().isPresent())
        .map(content -> new InputLimits(declared, formFields, content.maxBytes()))
        .orElse(this);
  }

  /** Returns the declared limit on the total size of the files of a call. */
  public OptionalLong maxBytes() {
    return maxBytes;
  }

  /** Returns the accepted media types, or an empty list if a route accepts a file of any type. */
  public List<String> mediaTypes() {
    return declared.stream().anyMatch(content -> content.isForm() || content.accepts("*/*"))
        ? List.of()
        : declared.stream().flatMap(content -> content.mediaTypes().stream()).distinct().toList();
  }

  /**
   * Checks the components of a message, other than its stream.
   *
   * @throws InvalidRequestException if its files are too large, or have a type that no route
   *     accepts
   */
  public <C> void check(Operation<C> operation, C message) {
    if (declared.isEmpty()) {
      return;
    }
    long size = 0;
    for (int i = 0; i < operation.message().components().size(); i++) {
      Object value = operation.value(message, i);
      size += sizeOf(value);
      if (formFields.contains(operation.message().components().get(i).name())) {
        size += textLength(value);
      }
    }
    if (size > maxBytes.orElse(Long.MAX_VALUE)) {
      throw tooLarge("maxBody", maxBytes.getAsLong());
    }
    if (!mediaTypes().isEmpty()) {
      for (RequestContent content : declared) {
        content.raw().ifPresent(file -> checkType(operation, message, file, false));
        content.fileTypes().values().forEach(type -> checkType(operation, message, type, true));
      }
    }
  }

  /** Checks a component that is a {@link FormFile}, or one that is the media type of a file. */
  private <C> void checkType(Operation<C> operation, C message, String name, boolean isType) {
    int index = ValuePath.indexOf(operation.message(), name);
    Object value = index < 0 ? null : operation.value(message, index);
    String type = null;
    if (isType) {
      var shape = operation.message().components().get(index).shape();
      type = JsonText.formatter(shape).map(format -> format.apply(value)).orElse(null);
    } else if (unwrap(value) instanceof FormFile file) {
      type = file.mediaType();
    }
    if (type == null) {
      return;
    }
    String essence = type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    // Protobuf cannot distinguish an empty text from an absent one.
    String effective = essence.isEmpty() ? "application/octet-stream" : essence;
    if (declared.stream().noneMatch(content -> content.accepts(effective))) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.MEDIA_TYPE,
                  "Unsupported media type in '"
                      + name
                      + "' (expected: "
                      + String.join(" or ", mediaTypes())
                      + ").")
              .withFix("Give the file one of the expected media types."));
    }
  }

  /**
   * Returns a function for the stream of one call. It returns each element, and throws {@link
   * InvalidRequestException} when their total size exceeds the limit.
   *
   * @param maxBody the value of {@code ingress.max-body}
   */
  public UnaryOperator<Object> newStreamCheck(int maxBody) {
    if (maxBytes.isEmpty() && declared.isEmpty()) {
      return element -> element;
    }
    long limit = maxBytes.orElse(maxBody);
    AtomicLong total = new AtomicLong();
    return element -> {
      if (total.addAndGet(sizeOf(element)) > limit) {
        throw tooLarge(maxBytes.isPresent() ? "maxBody" : "ingress.max-body", limit);
      }
      return element;
    };
  }

  private static @Nullable Object unwrap(@Nullable Object value) {
    return value instanceof Optional<?> optional ? optional.orElse(null) : value;
  }

  private static long sizeOf(@Nullable Object value) {
    Object content = unwrap(value);
    if (content instanceof Collection<?> files) {
      return files.stream().mapToLong(InputLimits::sizeOf).sum();
    }
    if (content instanceof FormFile file) {
      return file.size();
    }
    return content instanceof byte[] bytes ? bytes.length : 0;
  }

  private static long textLength(@Nullable Object value) {
    Object content = unwrap(value);
    if (content instanceof Collection<?> texts) {
      return texts.stream().mapToLong(InputLimits::textLength).sum();
    }
    return content instanceof String text ? text.length() : 0;
  }

  /** Returns the error for uploaded data that exceeds the named limit. */
  public static InvalidRequestException tooLarge(String name, long limit) {
    return new InvalidRequestException(
        ProblemDetails.of(
                FailureCode.BODY_TOO_LARGE,
                "The uploaded data exceeds the limit of "
                    + limit
                    + " bytes. The option maxBody of the operation's routes sets this limit.")
            .withLimit(name, limit));
  }
}
