package io.actormesh.grpc.server;

import io.actormesh.runtime.ingress.IngressContext;
import io.actormesh.runtime.ingress.IngressExtension;
import io.actormesh.runtime.ingress.RouteMatcher;

/** The entry point of this module, which the ingress finds with {@link java.util.ServiceLoader}. */
public final class GrpcExtension implements IngressExtension {

  @Override
  public RouteMatcher start(IngressContext context) {
    return new GrpcRoutes(context);
  }
}
