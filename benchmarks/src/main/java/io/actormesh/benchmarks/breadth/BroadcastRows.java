package io.actormesh.benchmarks.breadth;

import static io.actormesh.benchmarks.breadth.NettyRoutes.SSE;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;
import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.benchmarks.breadth.NettyServer.Route;
import io.actormesh.benchmarks.breadth.Suite.Driver;
import io.actormesh.benchmarks.breadth.Suite.Work;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.throttle.stream.Broadcaster;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;

/** The rows in which each POST request sends one server-sent event to all listening clients. */
public final class BroadcastRows {

  private static final ServiceContract<Command> BOARD = ServiceContract.of("board", Command.class);
  private static final Arrival ARRIVAL = new Arrival("JJD390007000", 14);

  public sealed interface Command {}

  public record Listen(ActorRef<Source<Arrival, NotUsed>> replyTo) implements Command {}

  public record Announce(ActorRef<Boolean> replyTo) implements Command {}

  public record Arrival(String barcode, int gate) {}

  private BroadcastRows() {}

  static void run(Suite suite) {
    for (int clients : List.of(6, 400)) {
      String name = "http/broadcast/" + clients;
      suite.group(name, () -> compare(suite, name, clients));
    }
  }

  private static void compare(Suite suite, String name, int clients) throws Exception {
    AtomicInteger streams = new AtomicInteger();
    List<Channel> channels = new CopyOnWriteArrayList<>();
    try (var node = RunningNode.start("", board(streams));
        var server = new NettyServer(nettyBoard(channels));
        var meshListeners = new Sockets(node.httpPort(), clients);
        var peerListeners = new Sockets(server.port(), clients);
        var mesh = new Sockets(node.httpPort());
        var peer = new Sockets(server.port())) {
      meshListeners.send(() -> Sockets.get("/board", "Accept: " + SSE));
      peerListeners.send(() -> Sockets.get("/board", "Accept: " + SSE));
      Backends.await("all listeners", () -> streams.get() + channels.size() == 2 * clients);
      suite.compare(
          name,
          Driver.LOAD_GENERATOR,
          Sockets.CONNECTIONS * clients,
          batch(mesh, meshListeners),
          batch(peer, peerListeners));
    }
  }

  private static Work batch(Sockets announcers, Sockets listeners) {
    byte[] request = Sockets.post("/board", "application/json", new byte[0]);
    String data = new String(Shipment.encode(ARRIVAL), UTF_8);
    return () -> {
      announcers.exchange(() -> request, Sockets.isJson(true));
      listeners.expectEvents(Sockets.CONNECTIONS, data);
    };
  }

  private static MeshNodeBuilder board(AtomicInteger streams) {
    Broadcaster<Arrival> arrivals = new Broadcaster<>(256);
    Source<Arrival, NotUsed> counted =
        arrivals
            .source()
            .mapMaterializedValue(
                value -> {
                  streams.incrementAndGet();
                  return value;
                });
    return MeshNode.builder()
        .hostWith(
            BOARD,
            clients ->
                clients
                    .handlers(BOARD)
                    .on(Listen.class, Listen::replyTo, (listen, bound) -> counted)
                    .on(
                        Announce.class,
                        Announce::replyTo,
                        (announce, bound) -> {
                          arrivals.publish(ARRIVAL);
                          return true;
                        })
                    .build())
        .expose(BOARD, http -> http.get("/board", Listen.class).post("/board", Announce.class));
  }

  private static Route nettyBoard(List<Channel> listeners) {
    return (request, channel) -> {
      if (request.method().equals(HttpMethod.GET)) {
        HttpResponse head = new DefaultHttpResponse(HTTP_1_1, OK);
        head.headers().set("content-type", SSE).set("transfer-encoding", "chunked");
        listeners.add(channel);
        return head;
      }
      ByteBuf event =
          Unpooled.copiedBuffer(
              "data: " + Shipment.JSON.writeValueAsString(ARRIVAL) + "\n\n", UTF_8);
      for (Channel listener : listeners) {
        var unused = listener.writeAndFlush(new DefaultHttpContent(event.retainedDuplicate()));
      }
      event.release();
      return NettyServer.json(true);
    };
  }
}
