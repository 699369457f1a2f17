package io.actormesh.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.RouteMatcher;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The service {@code grpc.testing.TestService}, as raw handlers beneath the contract codec. The
 * numbers in this class are the field numbers of gRPC's {@code messages.proto}.
 */
public final class InteropService implements IngressExtension {

  /** The setting that enables this service, which every node in this module's tests loads. */
  static final String ENABLED = "interop-service";

  private static final Map<String, Consumer<GrpcCall>> METHODS =
      Map.of(
          "EmptyCall", call -> SingleRequest.read(call, m -> call.respond(new byte[5])),
          "UnaryCall", call -> SingleRequest.read(call, m -> unary(call, parse(m))),
          "StreamingInputCall", InteropService::streamingInput,
          "StreamingOutputCall",
              call -> SingleRequest.read(call, m -> stream(call, Source.single(parse(m)))),
          "FullDuplexCall",
              call -> stream(call, new StreamedRequest(call).elements(InteropService::parse)));

  @Override
  public RouteMatcher start(IngressContext context) {
    Map<String, AttachedRoute> routes = new HashMap<>();
    if (context.system().settings().config().hasPath(ENABLED)) {
      Consumer<GrpcCall> echo = InteropService::echoMetadata;
      METHODS.forEach(
          (name, handler) -> {
            String path = "/grpc.testing.TestService/" + name;
            routes.put(path, GrpcRoute.builtIn(context, path, echo.andThen(handler)));
          });
    }
    return (exchange, path) -> routes.get(path);
  }

  private static void echoMetadata(GrpcCall call) {
    var http = call.request.http();
    http.getHeader("x-grpc-test-echo-initial").ifPresent(call.request.exchange::addResponseHeader);
    http.getHeader("x-grpc-test-echo-trailing-bin").ifPresent(call::addTrailer);
  }

  private static void unary(GrpcCall call, UnknownFieldSet request) {
    failIfRequested(request);
    checkCompression(request, 8, call.request.http().getHeader(GrpcHeaders.ENCODING).isPresent());
    call.encoding.enableCompressedReplies();
    call.respond(payload(number(request, 2), number(message(request, 6), 1) == 1));
  }

  private static void streamingInput(GrpcCall call) {
    InboundMessages messages = new InboundMessages(call, "test", 1 << 20, bytes -> {});
    call.onEnd(messages::close);
    sum(call, messages, 0);
  }

  private static void sum(GrpcCall call, InboundMessages messages, int total) {
    messages.read(
        message -> {
          if (message == null) {
            call.respond(Protobuf.frame(Protobuf.field(1, total)));
            return;
          }
          UnknownFieldSet request = parse(messages.decompress(message));
          checkCompression(request, 2, message.compressed());
          sum(call, messages, total + bytes(message(request, 1), 2).size());
        });
  }

  private static void stream(GrpcCall call, Source<Object, NotUsed> requests) {
    call.encoding.enableCompressedReplies();
    Source<Object, NotUsed> replies =
        requests
            .map(request -> failIfRequested((UnknownFieldSet) request))
            .mapConcat(request -> request.getField(2).getLengthDelimitedList())
            .map(UnknownFieldSet::parseFrom)
            .flatMapConcat(
                parameters ->
                    Source.<Object>single(
                            payload(number(parameters, 1), number(message(parameters, 3), 1) == 1))
                        .initialDelay(Duration.ofNanos(1000L * number(parameters, 2))));
    StreamedReply.send(call, replies, byte[].class::cast);
  }

  private static UnknownFieldSet failIfRequested(UnknownFieldSet request) {
    UnknownFieldSet status = message(request, 7);
    if (number(status, 1) != 0) {
      throw new GrpcStatusException(
          GrpcStatus.parse(Integer.toString(number(status, 1))), bytes(status, 2).toStringUtf8());
    }
    return request;
  }

  private static void checkCompression(UnknownFieldSet request, int field, boolean compressed) {
    if (request.hasField(field) && (number(message(request, field), 1) == 1) != compressed) {
      throw new GrpcStatusException(GrpcStatus.INVALID_ARGUMENT, "compressed: " + compressed);
    }
  }

  private static byte[] payload(int size, boolean compressed) {
    byte[] frame =
        Protobuf.frame(Protobuf.field(1, Protobuf.field(2, ByteString.copyFrom(new byte[size]))));
    return compressed ? GrpcMessage.frameCompressed(frame) : frame;
  }

  private static int number(UnknownFieldSet message, int field) {
    List<Long> values = message.getField(field).getVarintList();
    return values.isEmpty() ? 0 : values.get(0).intValue();
  }

  private static ByteString bytes(UnknownFieldSet message, int field) {
    return ByteString.copyFrom(message.getField(field).getLengthDelimitedList());
  }

  private static UnknownFieldSet message(UnknownFieldSet message, int field) {
    return parse(bytes(message, field));
  }

  private static UnknownFieldSet parse(GrpcMessage message) {
    return parse(ByteString.copyFrom(message.bytes(), message.offset(), message.length()));
  }

  private static UnknownFieldSet parse(ByteString bytes) {
    try {
      return UnknownFieldSet.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
