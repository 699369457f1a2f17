package io.actormesh.spring.request;

import java.util.Optional;
import java.util.OptionalInt;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.bind.annotation.ResponseStatus;

/** Reads Spring's {@link ResponseStatus} annotation. */
public final class ResponseStatuses {

  private ResponseStatuses() {}

  /** Returns the annotation of an exception class or of one of its supertypes. */
  public static Optional<ResponseStatus> of(Class<?> error) {
    return Optional.ofNullable(
        AnnotatedElementUtils.findMergedAnnotation(error, ResponseStatus.class));
  }

  static OptionalInt codeOf(Class<?> error) {
    return of(error).stream().mapToInt(status -> status.code().value()).findFirst();
  }
}
