package io.actormesh.runtime.node.plan;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.HttpFailure;
import io.actormesh.runtime.ingress.openapi.MappedErrors;
import io.actormesh.runtime.ingress.request.ApiDeclarations;
import io.actormesh.runtime.node.HttpAuthenticator;
import io.actormesh.runtime.node.RouteHandler;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * The application's functions for the ingress, each of which is null if there is none. {@link
 * #NONE} must load no class of the ingress, because an application can exclude that module.
 */
public record HttpHooks(
    @Nullable HttpAuthenticator authenticator,
    @Nullable Function<HttpFailure, HttpResponse> errors,
    @Nullable ApiDeclarations declared,
    @Nullable DeclaredHandlers handlers) {
  static final HttpHooks NONE = new HttpHooks(null, null, null, null);

  public ApiDeclarations declarations() {
    return declared == null ? ApiDeclarations.NONE : declared;
  }

  public HttpHooks withAuthenticator(HttpAuthenticator added, List<AuthenticationScheme> schemes) {
    return new HttpHooks(
        first(authenticator, added, "authenticator"),
        errors,
        new ApiDeclarations(schemes, declarations().errors()),
        handlers);
  }

  public HttpHooks withErrors(Function<HttpFailure, HttpResponse> added, MappedErrors mapped) {
    return new HttpHooks(
        authenticator,
        first(errors, added, "errorResponses"),
        new ApiDeclarations(declarations().schemes(), Optional.of(mapped)),
        handlers);
  }

  public HttpHooks withHandler(String route, RouteHandler handler) {
    DeclaredHandlers earlier = handlers == null ? new DeclaredHandlers(List.of()) : handlers;
    return new HttpHooks(authenticator, errors, declared, earlier.with(route, handler));
  }

  public List<String> handlerLabels() {
    return handlers == null ? List.of() : handlers.labels();
  }

  public List<GuardedRoute> guardedHandlers() {
    return handlers == null ? List.of() : handlers.guarded();
  }

  private static <T> T first(@Nullable T existing, T added, String method) {
    if (existing != null) {
      throw new IllegalStateException(method + " was already called. Combine the two functions");
    }
    return requireNonNull(added, method);
  }

  /**
   * Tells the readers of the settings about the authenticator, on which the default of {@code
   * auth.required} depends.
   */
  Config mark(Config config) {
    return authenticator == null
        ? config
        : config.withValue(
            IngressSecurity.Auth.APPLICATION_MARKER, ConfigValueFactory.fromAnyRef(true));
  }
}
