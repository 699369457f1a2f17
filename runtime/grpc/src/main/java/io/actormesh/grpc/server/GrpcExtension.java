package io.actormesh.grpc.server;

import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.RouteMatcher;

/** The entry point of this module, which the ingress finds with {@link java.util.ServiceLoader}. */
public final class GrpcExtension implements IngressExtension {

  @Override
  public RouteMatcher start(IngressContext context) {
    return new GrpcRoutes(context);
  }
}
