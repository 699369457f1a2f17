package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.Echo;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** The ways to call that are compared: the shipped defaults of each, or what its makers advise. */
enum Peer {
  MESH_INLINE,
  MESH_EVENT_LOOP,
  MESH_DISPATCHER,
  VERTX,
  GRPC,
  ARMERIA,
  NETTY;

  Transport transport() {
    return switch (this) {
      case MESH_INLINE -> new MeshPeer(Echo.LOOP, true);
      case MESH_EVENT_LOOP -> new MeshPeer(Echo.LOOP, false);
      case MESH_DISPATCHER -> new MeshPeer(Echo.POOL, false);
      case VERTX -> new VertxPeer();
      case GRPC -> new GrpcPeer();
      case ARMERIA -> new ArmeriaPeer();
      case NETTY -> new NettyPeer();
    };
  }

  /** Its name in the table and on the command line. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** How one contender serves the echo service, and how it is called. */
  interface Transport {

    /**
     * Serves in this JVM.
     *
     * @param first port of the JVM that serves first; 0 in that JVM itself
     * @return the port at which callers find it
     */
    int serve(int first) throws Exception;

    /** Makes calls to both serving JVMs in turn. */
    IntFunction<CompletionStage<Echo.Said>> calls(List<Integer> ports) throws Exception;
  }
}
