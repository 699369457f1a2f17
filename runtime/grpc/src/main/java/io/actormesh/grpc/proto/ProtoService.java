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
 *
 * <p>A {@code stream} request is a component of type {@code Source<Request, NotUsed>}, and a {@code
 * stream} response is the reply {@code Source<Response, NotUsed>}. If a message has no fields, you
 * can omit the request component, or reply with {@code Done}. Other components must be optional or
 * bound to a header. A key can be a request field, as in {@code
 * Placement.keyed("request.user_id")}.
 *
 * <p>To send a status with its trailers, pass the result of {@code GrpcException.of} or {@code
 * Status.asException()} to {@code StatusReply.error}, or fail the reply stream with it. A method
 * without an operation returns {@code UNIMPLEMENTED} and causes a warning. An operation without a
 * method is unavailable over gRPC.
 *
 * <p>A component of type {@code GrpcMetadata} receives the client's metadata. That includes {@code
 * authorization}, which a tap shows to the {@code write} role like any other field. To send
 * metadata, wrap the response or the elements of a response stream in {@code GrpcReply}. Headers
 * precede all messages, so the first element sets them, and a later element with other headers
 * fails the call. Both types work only in a contract that {@link #implement} returns.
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
