package io.actormesh.runtime.ingress.request;

/**
 * A source of {@linkplain AttachedRoute attached routes}. The ingress starts the extensions that
 * the node passes to it, followed by those that {@link java.util.ServiceLoader} finds.
 */
@FunctionalInterface
public interface IngressExtension {

  /** Creates the routes for one ingress. Called before the port is bound. */
  RouteMatcher start(IngressContext context);
}
