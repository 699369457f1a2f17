package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.Echo;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** The RPC implementations to compare, each with its default or officially recommended settings. */
enum Peer {
  MESH_INLINE,
  MESH_EVENT_LOOP,
  MESH_DISPATCHER,
  PEKKO,
  VERTX,
  GRPC,
  ARMERIA,
  NETTY,
  MESH_TLS,
  GRPC_TLS,
  MESH_ORDER,
  GRPC_ORDER;

  Transport transport() {
    return switch (this) {
      case MESH_INLINE -> new MeshPeer(Echo.LOOP, true, Workload.TEXT);
      case MESH_EVENT_LOOP -> new MeshPeer(Echo.LOOP, false, Workload.TEXT);
      case MESH_DISPATCHER -> new MeshPeer(Echo.POOL, false, Workload.TEXT);
      case PEKKO -> new PekkoPeer();
      case VERTX -> new VertxPeer();
      case GRPC -> new GrpcPeer(Workload.TEXT);
      case ARMERIA -> new ArmeriaPeer();
      case NETTY -> new NettyPeer();
      case MESH_TLS -> new MeshPeer(Echo.POOL, false, Workload.TEXT_OVER_TLS);
      case GRPC_TLS -> new GrpcPeer(Workload.TEXT_OVER_TLS);
      case MESH_ORDER -> new MeshPeer(Echo.POOL, false, Workload.ORDER);
      case GRPC_ORDER -> new GrpcPeer(Workload.ORDER);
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
  }
}
