package io.actormesh.grpc.schema;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.WireNames;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.route.Route;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The gRPC service of a contract that implements an existing {@code .proto} service. */
public final class BoundSchema<C> implements ServiceSchema<C> {

  private final ServiceDescriptor service;
  private final ExposedService<C> exposed;
  private final List<MethodSchema<C>> methods = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  BoundSchema(ServiceDescriptor service, ExposedService<C> exposed) {
    this.service = service;
    this.exposed = exposed;
    for (MethodDescriptor method : service.getMethods()) {
      String name = WireNames.kebab(method.getName());
      List<Route<C>> routes =
          exposed.routes().stream().filter(route -> route.operation().name().equals(name)).toList();
      if (routes.isEmpty() || !exposed.hasGrpcMethod(routes.get(0).operation())) {
        warnings.add(
            method.getFullName()
                + " returns UNIMPLEMENTED, because no operation named "
                + name
                + " is exposed over gRPC. A service that declares routes needs withGrpcMethods() or withDefaultRoutes()");
      } else {
        methods.add(new BoundMethod<>(method, routes.get(0).operation(), routes));
      }
    }
  }

  /** Throws an {@link IllegalArgumentException} unless the contract can implement the service. */
  public static <C> void check(ServiceDescriptor service, ServiceContract<C> contract) {
    List<BoundMethod<C>> bound = new ArrayList<>();
    for (MethodDescriptor method : service.getMethods()) {
      contract
          .operation(WireNames.kebab(method.getName()))
          .ifPresent(operation -> bound.add(new BoundMethod<>(method, operation, List.of())));
    }
    if (bound.isEmpty()) {
      throw new IllegalArgumentException(
          "No operation of "
              + contract
              + " is a method of "
              + service.getFullName()
              + ". Name each message after its method: "
              + service.getMethods().stream().map(MethodDescriptor::getName).toList());
    }
  }

  @Override
  public ServiceContract<C> contract() {
    return exposed.contract();
  }

  @Override
  public String fullName() {
    return service.getFullName();
  }

  @Override
  public boolean requiresKey() {
    return exposed.passesEntityKey();
  }

  @Override
  public List<MethodSchema<C>> methods() {
    return methods;
  }

  @Override
  public String fileName() {
    return service.getFile().getName();
  }

  @Override
  public String protoText() {
    throw new IllegalArgumentException(
        fullName() + " has no generated .proto file. Use " + fileName());
  }

  @Override
  public Map<String, byte[]> fileDescriptors() {
    Map<String, byte[]> files = new LinkedHashMap<>();
    collect(service.getFile(), files);
    return files;
  }

  private static void collect(FileDescriptor file, Map<String, byte[]> files) {
    if (files.putIfAbsent(file.getName(), file.toProto().toByteArray()) == null) {
      file.getDependencies().forEach(imported -> collect(imported, files));
    }
  }

  @Override
  public List<String> warnings() {
    return warnings;
  }
}
