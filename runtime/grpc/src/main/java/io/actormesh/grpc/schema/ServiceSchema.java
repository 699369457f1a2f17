package io.actormesh.grpc.schema;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import java.util.List;
import java.util.Map;

/**
 * The gRPC service of an exposed contract. Immutable and thread-safe.
 *
 * @param <C> the service's protocol
 */
public interface ServiceSchema<C> {

  /** The metadata entry that carries the entity key of a {@code Placement.keyed()} service. */
  String KEY_METADATA = "mesh-entity-key";

  /**
   * Maps every operation that has an HTTP route to a method.
   *
   * @throws IllegalArgumentException if two names of one type hash to the same number
   */
  static <C> ServiceSchema<C> of(ExposedService<C> service) {
    return of(service, false);
  }

  /**
   * Maps the operations like {@link #of(ExposedService)}.
   *
   * @param skipsUnknownFields whether a request may have fields that its type does not declare
   */
  static <C> ServiceSchema<C> of(ExposedService<C> service, boolean skipsUnknownFields) {
    return service
        .contract()
        .protoService()
        .<ServiceSchema<C>>map(
            descriptor -> new BoundSchema<>((ServiceDescriptor) descriptor, service))
        .orElseGet(() -> new ContractSchema<>(service, skipsUnknownFields));
  }

  ServiceContract<C> contract();

  /** Returns the fully qualified name of the service, such as {@code greeter.v1.Greeter}. */
  String fullName();

  /** Returns whether calls must carry {@link #KEY_METADATA}. */
  boolean requiresKey();

  List<MethodSchema<C>> methods();

  /** Returns the name of the service's file, such as {@code greeter/v1/greeter.proto}. */
  String fileName();

  /** Returns the text of the service's {@code .proto} file. */
  String protoText();

  /**
   * Returns the serialized {@code FileDescriptorProto}s by file name: first the service's file,
   * then the well-known files that it imports. Callers must not modify the arrays.
   */
  Map<String, byte[]> fileDescriptors();

  /** Returns the changes to the contract that may have broken existing clients. */
  List<String> warnings();
}
