package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.benchmarks.calls.Echo.Said;
import io.actormesh.benchmarks.peers.proto.EchoMessage;
import io.actormesh.benchmarks.peers.proto.EchoServiceGrpc;
import io.actormesh.benchmarks.peers.proto.EchoServiceGrpc.EchoServiceStub;
import io.actormesh.benchmarks.peers.proto.OrderMessage;
import io.actormesh.benchmarks.peers.proto.OrderServiceGrpc;
import io.actormesh.benchmarks.peers.proto.OrderServiceGrpc.OrderServiceStub;
import io.grpc.Channel;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The grpc-java contender, with generated protobuf messages and stubs. As gRPC's performance guide
 * advises, channels and stubs are reused, the stubs are non-blocking, and the default cached thread
 * pool is replaced. The direct executor is the cheapest replacement, because nothing here blocks.
 * TLS uses the BoringSSL library that {@code grpc-netty-shaded} contains.
 */
record GrpcPeer(Workload workload) implements Peer.Transport {

  private static final class EchoService extends EchoServiceGrpc.EchoServiceImplBase {
    @Override
    public void say(EchoMessage request, StreamObserver<EchoMessage> caller) {
      caller.onNext(request);
      caller.onCompleted();
    }
  }

  private static final class OrderService extends OrderServiceGrpc.OrderServiceImplBase {
    @Override
    public void place(OrderMessage request, StreamObserver<OrderMessage> caller) {
      caller.onNext(request);
      caller.onCompleted();
    }
  }

  /** Completes a future with the reply of one call. */
  private static final class Reply<M> extends CompletableFuture<Said> implements StreamObserver<M> {

    private final Function<M, Said> convert;

    Reply(Function<M, Said> convert) {
      this.convert = convert;
    }

    @Override
    public void onNext(M message) {
      complete(convert.apply(message));
    }

    @Override
    public void onError(Throwable failure) {
      completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }

  @Override
  public int serve(int first) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return NettyServerBuilder.forAddress(address, serverCredentials())
        .directExecutor()
        .addService(new EchoService())
        .addService(new OrderService())
        .build()
        .start()
        .getPort();
  }

  @Override
  public IntFunction<CompletionStage<Said>> calls(List<Integer> ports) throws IOException {
    List<Channel> channels = new ArrayList<>();
    for (int port : ports) {
      channels.add(
          NettyChannelBuilder.forAddress("127.0.0.1", port, channelCredentials())
              .directExecutor()
              .build());
    }
    return workload == Workload.ORDER ? orderCalls(channels) : textCalls(channels);
  }

  private static IntFunction<CompletionStage<Said>> textCalls(List<Channel> channels) {
    List<EchoServiceStub> stubs = channels.stream().map(EchoServiceGrpc::newStub).toList();
    return number -> {
      Reply<EchoMessage> reply = new Reply<>(echo -> new Said(echo.getText(), echo.getNumber()));
      EchoMessage request = EchoMessage.newBuilder().setText(Echo.TEXT).setNumber(number).build();
      stubs.get(Math.floorMod(number, stubs.size())).say(request, reply);
      return reply;
    };
  }

  private static IntFunction<CompletionStage<Said>> orderCalls(List<Channel> channels) {
    List<OrderServiceStub> stubs = channels.stream().map(OrderServiceGrpc::newStub).toList();
    return number -> {
      Reply<OrderMessage> reply = new Reply<>(order -> new Said(order.getId(), order.getNumber()));
      stubs.get(Math.floorMod(number, stubs.size())).place(order(number), reply);
      return reply;
    };
  }

  /** Builds the equivalent of {@link OrderEcho#order}. */
  static OrderMessage order(int number) {
    OrderEcho.Order sample = OrderEcho.SAMPLE;
    OrderMessage.Builder order =
        OrderMessage.newBuilder()
            .setId(sample.id())
            .setNumber(number)
            .setPlacedMillis(sample.placedMillis())
            .setState(OrderMessage.State.PAID)
            .setAddress(
                OrderMessage.Address.newBuilder()
                    .setName(sample.address().name())
                    .setStreet(sample.address().street())
                    .setPostalCode(sample.address().postalCode())
                    .setCity(sample.address().city())
                    .setCountry(sample.address().country()))
            .putAllLabels(sample.labels());
    for (OrderEcho.Line line : sample.lines()) {
      order.addLines(
          OrderMessage.Line.newBuilder()
              .setArticle(line.article())
              .setTitle(line.title())
              .setQuantity(line.quantity())
              .setPriceCents(line.priceCents())
              .setGift(line.gift()));
    }
    return order.build();
  }

  private ServerCredentials serverCredentials() throws IOException {
    return workload == Workload.TEXT_OVER_TLS
        ? TlsServerCredentials.newBuilder()
            .keyManager(PeerCertificate.certificate(), PeerCertificate.key())
            .trustManager(PeerCertificate.certificate())
            .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
            .build()
        : InsecureServerCredentials.create();
  }

  private ChannelCredentials channelCredentials() throws IOException {
    return workload == Workload.TEXT_OVER_TLS
        ? TlsChannelCredentials.newBuilder()
            .keyManager(PeerCertificate.certificate(), PeerCertificate.key())
            .trustManager(PeerCertificate.certificate())
            .build()
        : InsecureChannelCredentials.create();
  }
}
