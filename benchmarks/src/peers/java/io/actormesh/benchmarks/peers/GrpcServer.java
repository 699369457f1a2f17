package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.benchmarks.peers.proto.EchoGrpc;
import io.actormesh.benchmarks.peers.proto.Said;
import io.actormesh.benchmarks.peers.proto.SayRequest;
import io.actormesh.runtime.node.MeshNode;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** The servers of {@link GrpcBenchmark}, which implement the same service for the same client. */
enum GrpcServer implements Peer.Transport {
  /** A grpc-java server with the direct executor, as in {@link GrpcPeer}. */
  GRPC_JAVA,
  /** A node with the default settings. */
  MESH;

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public int serve(int first) throws IOException {
    if (this == GRPC_JAVA) {
      return NettyServerBuilder.forAddress(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .directExecutor()
          .addService(new EchoService())
          .build()
          .start()
          .getPort();
    }
    return MeshNode.builder()
        .config(BenchConfig.mesh())
        .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
        .host(Echo.CONTRACT, Echo::create)
        .expose(Echo.CONTRACT)
        .start()
        .httpPort()
        .orElseThrow();
  }

  @Override
  public IntFunction<CompletionStage<Echo.Said>> calls(List<Integer> ports) {
    EchoGrpc.EchoStub stub =
        EchoGrpc.newStub(
            NettyChannelBuilder.forAddress("127.0.0.1", ports.get(0))
                .usePlaintext()
                .directExecutor()
                .build());
    return number -> {
      Reply reply = new Reply();
      stub.say(SayRequest.newBuilder().setText(Echo.TEXT).setNumber(number).build(), reply);
      return reply;
    };
  }

  private static final class EchoService extends EchoGrpc.EchoImplBase {
    @Override
    public void say(SayRequest request, StreamObserver<Said> caller) {
      caller.onNext(
          Said.newBuilder().setText(request.getText()).setNumber(request.getNumber()).build());
      caller.onCompleted();
    }
  }

  /** Completes a future with the reply of one call, and fails it if the text was not echoed. */
  private static final class Reply extends CompletableFuture<Echo.Said>
      implements StreamObserver<Said> {
    @Override
    public void onNext(Said message) {
      if (message.getText().equals(Echo.TEXT)) {
        complete(new Echo.Said(message.getText(), message.getNumber()));
      } else {
        completeExceptionally(new IllegalStateException("Unexpected reply: " + message));
      }
    }

    @Override
    public void onError(Throwable failure) {
      completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }
}
