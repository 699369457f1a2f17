package io.actormesh.manual;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Empty;
import io.actormesh.grpc.client.GrpcChannel;
import io.actormesh.grpc.client.GrpcCode;
import io.actormesh.grpc.client.GrpcException;
import io.actormesh.grpc.proto.ProtoService;
import io.actormesh.grpc.testkit.ProtoSchema;
import io.actormesh.manual.ExposeAServiceSnippets.Greeter;
import io.actormesh.manual.ExposeAServiceSnippets.Greeter.Greeting;
import io.actormesh.runtime.contract.ProtoNumber;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.grpc.Channel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The code of docs/how-to/grpc.md. */
final class GrpcSnippets {

  record AddItemRequest() {}

  record GetCartRequest() {}

  record Cart() {}

  interface Shop {
    @SuppressWarnings("DoNotCallSuggester")
    static FileDescriptor getDescriptor() {
      throw new UnsupportedOperationException();
    }
  }

  interface RatesGrpc {
    static Channel newFutureStub(Channel channel) {
      return channel;
    }
  }

  interface CartServiceGrpc {
    static Channel newFutureStub(Channel channel) {
      return channel;
    }
  }

  sealed interface Command {}

  record AddItem(AddItemRequest request, ActorRef<Empty> replyTo) implements Command {}

  record GetCart(GetCartRequest request, ActorRef<StatusReply<Cart>> replyTo) implements Command {}

  static final ServiceContract<Command> CONTRACT =
      ProtoService.implement(
          Shop.getDescriptor().findServiceByName("CartService"),
          ServiceContract.of("cart", Command.class));

  record Greet(@ProtoNumber(296166939) String fullName, ActorRef<Greeting> replyTo)
      implements Command {}

  void chooseStatus(GetCart get) {
    get.replyTo().tell(StatusReply.error(GrpcException.of(GrpcCode.NOT_FOUND, "No such order")));
  }

  void checkSchema() throws IOException {
    ProtoSchema.of(Greeter.CONTRACT).assertCanServe(Path.of("src/test/resources/greeter.proto"));
  }

  List<Channel> stubs(MeshNode node, ActorRef<?> replyTo) {
    ServiceClients bound = node.onBehalfOf(replyTo);
    var rates = RatesGrpc.newFutureStub(GrpcChannel.of(bound.external("rates")));
    var carts =
        CartServiceGrpc.newFutureStub(GrpcChannel.of(bound.client(CONTRACT), node.system()));
    return List.of(rates, carts);
  }
}
