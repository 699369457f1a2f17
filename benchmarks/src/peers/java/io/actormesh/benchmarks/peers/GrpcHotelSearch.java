package io.actormesh.benchmarks.peers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.actormesh.benchmarks.application.Hotel;
import io.actormesh.benchmarks.application.HotelData;
import io.actormesh.benchmarks.application.Tier;
import io.actormesh.benchmarks.peers.proto.BackTierGrpc;
import io.actormesh.benchmarks.peers.proto.BackTierGrpc.BackTierStub;
import io.actormesh.benchmarks.peers.proto.HotelIds;
import io.actormesh.benchmarks.peers.proto.HotelsReply;
import io.actormesh.benchmarks.peers.proto.LocateRequest;
import io.actormesh.benchmarks.peers.proto.MiddleTierGrpc;
import io.actormesh.benchmarks.peers.proto.MiddleTierGrpc.MiddleTierStub;
import io.actormesh.benchmarks.peers.proto.OffersReply;
import io.actormesh.benchmarks.peers.proto.SearchRequest;
import io.actormesh.benchmarks.peers.proto.StayRequest;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The hotel search on grpc-java, configured like {@link GrpcPeer}, behind a Vert.x HTTP server.
 * Each request has a deadline, which gRPC's context propagates to the nested calls. Arguments: the
 * {@link Tier}, and the ports of the front, middle and back tiers.
 */
public final class GrpcHotelSearch {

  private static final int TIMEOUT_SECONDS = 15;
  private static final GrpcPeer PEER =
      new GrpcPeer(System.getProperty(PeerCertificate.FOLDER_PROPERTY) != null);

  /** The body of the HTTP response. */
  record Hotels(List<Hotel> hotels) {}

  private GrpcHotelSearch() {}

  public static void main(String[] arguments) throws IOException {
    int front = Integer.parseInt(arguments[1]);
    int middle = Integer.parseInt(arguments[2]);
    int back = Integer.parseInt(arguments[3]);
    switch (Tier.valueOf(arguments[0])) {
      case FRONT ->
          Vertx.vertx(new VertxOptions().setPreferNativeTransport(true).setDisableTCCL(true))
              .createHttpServer()
              .requestHandler(new Front(channel(middle), channel(back))::handle)
              .listen(front, "127.0.0.1")
              .await();
      case MIDDLE -> serve(middle, new Middle(BackTierGrpc.newStub(channel(back))));
      case BACK -> serve(back, new Back());
    }
    // Standard input is a pipe from the parent, so it reaches end of stream when the parent exits.
    System.in.transferTo(OutputStream.nullOutputStream());
    System.exit(0);
  }

  private static Channel channel(int port) throws IOException {
    return NettyChannelBuilder.forAddress("127.0.0.1", port, PEER.channelCredentials())
        .directExecutor()
        .build();
  }

  private static void serve(int port, BindableService service) throws IOException {
    NettyServerBuilder.forAddress(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PEER.serverCredentials())
        .directExecutor()
        .addService(service)
        .build()
        .start();
  }

  private static <Q, R> CompletionStage<R> call(
      BiConsumer<Q, StreamObserver<R>> method, Q request) {
    return GrpcCalls.call(method, request, Function.identity());
  }

  private static StayRequest stay(HotelIds hotels, SearchRequest search) {
    return StayRequest.newBuilder()
        .addAllIds(hotels.getIdsList())
        .setArrival(search.getArrival())
        .setDeparture(search.getDeparture())
        .build();
  }

  private static HotelIds hotelIds(List<String> ids) {
    return HotelIds.newBuilder().addAllIds(ids).build();
  }

  /** The HTTP handler of {@link Tier#FRONT}. */
  private static final class Front {

    private final ObjectWriter json = new ObjectMapper().writerFor(Hotels.class);
    private final MiddleTierStub middleTier;
    private final BackTierStub backTier;

    Front(Channel middle, Channel back) {
      middleTier = MiddleTierGrpc.newStub(middle);
      backTier = BackTierGrpc.newStub(back);
    }

    void handle(HttpServerRequest http) {
      SearchRequest search =
          SearchRequest.newBuilder()
              .setLatitude(Double.parseDouble(http.getParam("latitude")))
              .setLongitude(Double.parseDouble(http.getParam("longitude")))
              .setArrival(http.getParam("arrival"))
              .setDeparture(http.getParam("departure"))
              .build();
      Deadline deadline = Deadline.after(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      MiddleTierStub middle = middleTier.withDeadline(deadline);
      BackTierStub back = backTier.withDeadline(deadline);
      CompletionStage<HotelIds> found = call(middle::search, search);
      CompletionStage<HotelIds> vacant =
          found.thenCompose(hotels -> call(middle::filterVacant, stay(hotels, search)));
      CompletionStage<HotelsReply> described =
          vacant.thenCompose(hotels -> call(back::describe, hotels));
      var unused =
          described
              .thenApply(this::toJson)
              .whenComplete(
                  (body, failure) -> {
                    if (failure == null) {
                      http.response().putHeader("content-type", "application/json").end(body);
                    } else {
                      http.response().setStatusCode(503).end();
                    }
                  });
    }

    private Buffer toJson(HotelsReply reply) {
      List<Hotel> hotels = reply.getHotelsList().stream().map(ProtoMessages::readHotel).toList();
      try {
        return Buffer.buffer(json.writeValueAsBytes(new Hotels(hotels)));
      } catch (JsonProcessingException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** The services of {@link Tier#MIDDLE}. */
  private static final class Middle extends MiddleTierGrpc.MiddleTierImplBase {

    private final BackTierStub back;

    Middle(BackTierStub back) {
      this.back = back;
    }

    @Override
    public void search(SearchRequest search, StreamObserver<HotelIds> caller) {
      LocateRequest position =
          LocateRequest.newBuilder()
              .setLatitude(search.getLatitude())
              .setLongitude(search.getLongitude())
              .build();
      CompletionStage<HotelIds> near = call(back::locate, position);
      CompletionStage<OffersReply> quoted =
          near.thenCompose(hotels -> call(back::quote, stay(hotels, search)));
      var unused =
          quoted.whenComplete(
              (reply, failure) -> {
                if (failure == null) {
                  GrpcCalls.respond(
                      caller,
                      hotelIds(
                          reply.getOffersList().stream()
                              .map(OffersReply.Offer::getHotelId)
                              .toList()));
                } else {
                  caller.onError(failure);
                }
              });
    }

    @Override
    public void filterVacant(StayRequest stay, StreamObserver<HotelIds> caller) {
      GrpcCalls.respond(caller, hotelIds(stay.getIdsList()));
    }
  }

  /** The services of {@link Tier#BACK}. */
  private static final class Back extends BackTierGrpc.BackTierImplBase {

    @Override
    public void locate(LocateRequest position, StreamObserver<HotelIds> caller) {
      GrpcCalls.respond(
          caller, hotelIds(HotelData.near(position.getLatitude(), position.getLongitude())));
    }

    @Override
    public void quote(StayRequest stay, StreamObserver<OffersReply> caller) {
      OffersReply.Builder reply = OffersReply.newBuilder();
      for (HotelData.Offer offer :
          HotelData.offers(stay.getIdsList(), stay.getArrival(), stay.getDeparture())) {
        reply.addOffers(
            OffersReply.Offer.newBuilder()
                .setHotelId(offer.hotelId())
                .setRoomType(offer.roomType())
                .setArrival(offer.arrival())
                .setDeparture(offer.departure())
                .setPriceCents(offer.priceCents())
                .setCurrency(offer.currency()));
      }
      GrpcCalls.respond(caller, reply.build());
    }

    @Override
    public void describe(HotelIds hotels, StreamObserver<HotelsReply> caller) {
      HotelsReply.Builder reply = HotelsReply.newBuilder();
      for (Hotel hotel : HotelData.profiles(hotels.getIdsList())) {
        reply.addHotels(ProtoMessages.hotel(hotel));
      }
      GrpcCalls.respond(caller, reply.build());
    }
  }
}
