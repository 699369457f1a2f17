package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.Echo.Said;
import io.actormesh.benchmarks.messages.MessageShape;
import io.actormesh.benchmarks.peers.proto.EchoMessage;
import io.actormesh.benchmarks.peers.proto.EchoServiceGrpc;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The grpc-java contender, with generated protobuf messages and stubs. As gRPC's performance guide
 * advises, channels and stubs are reused, the stubs are non-blocking, and the default cached thread
 * pool is replaced. The direct executor is the cheapest replacement, because nothing here blocks.
 * TLS uses the BoringSSL library that {@code grpc-netty-shaded} contains.
 *
 * @param tls whether the calls use mutual TLS 1.3
 */
record GrpcPeer(boolean tls) implements Peer.Transport {

  private static final class EchoService extends EchoServiceGrpc.EchoServiceImplBase {
    @Override
    public void say(EchoMessage request, StreamObserver<EchoMessage> caller) {
      GrpcCalls.respond(caller, request);
    }
  }

  @Override
  public int serve(int first) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return NettyServerBuilder.forAddress(address, serverCredentials())
        .directExecutor()
        .addService(new EchoService())
        .addService(new GrpcPayloadEcho())
        .build()
        .start()
        .getPort();
  }

  @Override
  public IntFunction<CompletionStage<Said>> calls(List<Integer> ports) throws IOException {
    return shapedCalls(ports).apply(MessageShape.SMALL);
  }

  @Override
  public Function<MessageShape, IntFunction<CompletionStage<Said>>> shapedCalls(List<Integer> ports)
      throws IOException {
    List<GrpcMessages> servers = new ArrayList<>();
    for (int port : ports) {
      servers.add(
          new GrpcMessages(
              NettyChannelBuilder.forAddress("127.0.0.1", port, channelCredentials())
                  .directExecutor()
                  .build()));
    }
    return shape ->
        number -> servers.get(Math.floorMod(number, servers.size())).call(shape, number);
  }

  ServerCredentials serverCredentials() throws IOException {
    return tls
        ? TlsServerCredentials.newBuilder()
            .keyManager(PeerCertificate.certificate(), PeerCertificate.key())
            .trustManager(PeerCertificate.certificate())
            .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
            .build()
        : InsecureServerCredentials.create();
  }

  ChannelCredentials channelCredentials() throws IOException {
    return tls
        ? TlsChannelCredentials.newBuilder()
            .keyManager(PeerCertificate.certificate(), PeerCertificate.key())
            .trustManager(PeerCertificate.certificate())
            .build()
        : InsecureChannelCredentials.create();
  }
}
