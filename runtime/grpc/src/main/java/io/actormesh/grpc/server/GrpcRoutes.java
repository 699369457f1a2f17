package io.actormesh.grpc.server;

import io.actormesh.grpc.schema.MethodSchema;
import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RouteMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC methods and {@code .proto} files of one ingress. Thread-safe. */
final class GrpcRoutes implements RouteMatcher {

  private static final Logger LOG = LoggerFactory.getLogger(GrpcRoutes.class);

  private final IngressContext context;
  private final BuiltInStreams streams;
  private final Map<String, AttachedRoute> methods = new HashMap<>();
  private final Map<String, AttachedRoute> files = new HashMap<>();

  GrpcRoutes(IngressContext context) {
    this.context = context;
    this.streams = new BuiltInStreams(context);
    if (!context.settings().listener().http2()) {
      LOG.warn("gRPC is unavailable, because actormesh.ingress.http2 is off");
    }
    List<ServiceSchema<?>> schemas = new ArrayList<>();
    context.services().forEach(service -> schemas.add(add(service)));
    HealthService health = new HealthService(context, streams, schemas);
    addBuiltIn("/" + HealthService.NAME + "/Check", health::check);
    addBuiltIn("/" + HealthService.NAME + "/Watch", health::watch);
    if (context.settings().api().enabled()) {
      ReflectionService reflection = new ReflectionService(streams, schemas);
      ReflectionService.PATHS.forEach(path -> addBuiltIn(path, reflection::serve));
      schemas.stream()
          .filter(schema -> schema.contract().protoService().isEmpty())
          .map(ProtoFileRoute::new)
          .forEach(file -> files.put(file.path(), file));
    }
  }

  private <C> ServiceSchema<C> add(ExposedService<C> service) {
    ServiceSchema<C> schema =
        ServiceSchema.of(service, context.settings().http().ignoresUnknownInput());
    String name = service.contract().name();
    schema
        .warnings()
        .forEach(warning -> LOG.warn("gRPC mapping of service '{}': {}", name, warning));
    for (MethodSchema<C> method : schema.methods()) {
      Operation<C> operation = method.operation();
      MethodRoutes<C> routes = new MethodRoutes<>(service, operation);
      GuardedRoute alias = new GuardedRoute("POST", method.path(), name, operation.name());
      add(
          method.path(),
          new GrpcRoute(
              context,
              GrpcRoute.label(method.path()),
              name,
              operation.name(),
              operation.idempotent(),
              routes.errorStatus(),
              routes.errors(),
              context.accessRules().ofAlias(alias),
              new ContractMethod<>(
                  schema, method, routes, context.wiring().gateway().validator())));
    }
    return schema;
  }

  private void addBuiltIn(String path, Consumer<GrpcCall> handler) {
    add(path, GrpcRoute.builtIn(context, path, handler));
  }

  private void add(String path, GrpcRoute route) {
    AttachedRoute other = methods.putIfAbsent(path, route);
    if (other != null) {
      throw new IllegalArgumentException(
          "The gRPC method "
              + path
              + " of service '"
              + other.service()
              + "' is also a method of another service. Rename the service or its gRPC package.");
    }
  }

  @Override
  public @Nullable AttachedRoute match(RequestExchange exchange, String path) {
    if (exchange.isGrpc()) {
      return methods.get(path);
    }
    HttpMethod method = exchange.request.method();
    boolean download = method == HttpMethods.GET || method == HttpMethods.HEAD;
    return download && path.endsWith(".proto") ? files.get(path) : null;
  }

  @Override
  public void onDrain() {
    streams.drain();
  }

  @Override
  public boolean servesGrpcContracts() {
    return true;
  }
}
