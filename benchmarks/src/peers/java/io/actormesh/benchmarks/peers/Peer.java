package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.benchmarks.messages.MessageShape;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The RPC implementations to compare, each with its default or officially recommended settings. */
enum Peer {
  MESH_INLINE,
  MESH,
  PEKKO,
  VERTX,
  GRPC,
  ARMERIA,
  NETTY,
  MESH_TLS,
  GRPC_TLS;

  Transport transport() {
    return switch (this) {
      case MESH_INLINE -> new MeshPeer(/* inline= */ true, /* tls= */ false);
      case MESH -> new MeshPeer(/* inline= */ false, /* tls= */ false);
      case PEKKO -> new PekkoPeer();
      case VERTX -> new VertxPeer();
      case GRPC -> new GrpcPeer(/* tls= */ false);
      case ARMERIA -> new ArmeriaPeer();
      case NETTY -> new NettyPeer();
      case MESH_TLS -> new MeshPeer(/* inline= */ false, /* tls= */ true);
      case GRPC_TLS -> new GrpcPeer(/* tls= */ true);
    };
  }

  /** Returns the name used in the result table and on the command line. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The server and the client of one contender's echo service. */
  interface Transport {

    /**
     * Starts the server in this JVM.
     *
     * @param first the port of the first server, or 0 if this is the first server
     * @return the port that clients connect to
     */
    int serve(int first) throws Exception;

    /** Returns a function that distributes calls over both servers. */
    IntFunction<CompletionStage<Echo.Said>> calls(List<Integer> ports) throws Exception;

    /**
     * Returns such a function for each message shape. Only Actormesh and gRPC support other shapes
     * than {@link MessageShape#SMALL}.
     */
    default Function<MessageShape, IntFunction<CompletionStage<Echo.Said>>> shapedCalls(
        List<Integer> ports) throws Exception {
      IntFunction<CompletionStage<Echo.Said>> calls = calls(ports);
      return shape -> {
        if (shape != MessageShape.SMALL) {
          throw new IllegalArgumentException("shape: " + shape + " (expected: SMALL)");
        }
        return calls;
      };
    }
  }
}
