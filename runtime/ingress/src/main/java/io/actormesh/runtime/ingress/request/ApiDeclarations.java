package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.openapi.MappedErrors;
import java.util.List;
import java.util.Optional;

/**
 * The declared authentication schemes and error responses of an application.
 *
 * @param errors the declaration of the error function, or empty if the application has none
 */
public record ApiDeclarations(List<AuthenticationScheme> schemes, Optional<MappedErrors> errors) {
  public static final ApiDeclarations NONE = new ApiDeclarations(List.of(), Optional.empty());
}
