package io.actormesh.manual;

import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.metadata.GrpcReply;
import io.actormesh.manual.GrpcSnippets.Cart;
import io.actormesh.manual.GrpcSnippets.GetCartRequest;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The code about metadata in the gRPC guide. */
final class GrpcMetadataSnippets {
  private GrpcMetadataSnippets() {}

  sealed interface Command {}

  record GetCart(
      GetCartRequest request, GrpcMetadata metadata, ActorRef<StatusReply<GrpcReply<Cart>>> replyTo)
      implements Command {}

  static String reply(GetCart get, Cart cart) {
    String tenant = get.metadata().get("tenant").orElse("");
    get.replyTo()
        .tell(
            StatusReply.success(
                GrpcReply.of(cart).withHeaders(GrpcMetadata.empty().with("cart-version", "7"))));
    return tenant;
  }
}
