package io.actormesh.grpc.proto;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.actormesh.grpc.schema.BoundSchema;
import io.actormesh.runtime.contract.ServiceContract;

/**
 * Binds a contract to a service of an existing {@code .proto} file, so that the clients of that
 * service can call an actor.
 *
 * <pre>{@code
 * record GetCart(GetCartRequest request, ActorRef<Cart> replyTo) implements Command {}
 *
 * ServiceContract<Command> CONTRACT =
 *     ProtoService.implement(
 *         Shop.getDescriptor().findServiceByName("CartService"),
 *         ServiceContract.of("cart", Command.class));
 * }</pre>
 */
public final class ProtoService {
  private ProtoService() {}

  /**
   * Returns a copy of a contract that is exposed as the given gRPC service. An operation implements
   * the method of the same name, such as {@code get-cart} for {@code GetCart}. Its message contains
   * the generated request, or a {@code Source} of them.
   *
   * @throws IllegalArgumentException if the types of an operation differ from those of its method,
   *     or if no method has an operation
   */
  public static <C> ServiceContract<C> implement(
      ServiceDescriptor service, ServiceContract<C> contract) {
    requireNonNull(service, "service: null (expected: the name of a service in the .proto file)");
    BoundSchema.check(service, contract);
    if (ProtoService.class.getResource("/io/grpc/Status.class") != null) {
      GrpcJavaStatuses.register();
    }
    return contract.withProtoService(service);
  }
}
