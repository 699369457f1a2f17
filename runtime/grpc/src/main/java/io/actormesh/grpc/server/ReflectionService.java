package io.actormesh.grpc.server;

import com.google.protobuf.ByteString;
import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.memory.BufferClaim;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The standard reflection service, whose versions v1 and v1alpha are identical. Thread-safe. */
final class ReflectionService {

  static final List<String> PATHS =
      List.of(
          "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
          "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo");

  // The field numbers of ServerReflectionRequest.
  private static final int HOST = 1;
  private static final int FILE_BY_FILENAME = 3;
  private static final int FILE_CONTAINING_SYMBOL = 4;
  private static final int FILE_CONTAINING_EXTENSION = 5;
  private static final int ALL_EXTENSION_NUMBERS = 6;
  private static final int LIST_SERVICES = 7;

  // The field numbers of ServerReflectionResponse.
  private static final int ORIGINAL_REQUEST = 2;
  private static final int FILES = 4;
  private static final int EXTENSION_NUMBERS = 5;
  private static final int SERVICES = 6;
  private static final int ERROR = 7;

  private final BuiltInStreams streams;
  private final List<ServiceSchema<?>> schemas;

  /** Created on first use, because loading protobuf's descriptor classes would delay startup. */
  private volatile @Nullable DescriptorIndex cachedIndex;

  ReflectionService(BuiltInStreams streams, List<ServiceSchema<?>> schemas) {
    this.streams = streams;
    this.schemas = schemas;
  }

  void serve(GrpcCall call) {
    streams.open(
        call,
        () -> {
          if (streams.isDraining()) {
            call.post(() -> call.fail(Problems.of(FailureCode.DRAINING, "The node is draining.")));
          }
        });
    new Session(call).start();
  }

  /** One call, which reads a request whenever the previous response has been written. */
  private final class Session {
    private final GrpcCall call;
    private final InboundMessages requests;
    private @Nullable OutboundMessages replies;

    Session(GrpcCall call) {
      this.call = call;
      BufferClaim memory = call.request.client().buffers().newClaim();
      this.requests =
          new InboundMessages(
              call,
              "ingress.stream.max-element",
              call.settings().stream().maxElement(),
              memory::resize);
      call.onEnd(memory::close);
      call.onEnd(requests::close);
    }

    void start() {
      replies = call.startReplies(() -> requests.read(this::onRequest));
    }

    private void onRequest(@Nullable GrpcMessage request) {
      if (request == null) {
        call.complete();
      } else if (replies != null) {
        byte[] frame = Protobuf.frame(respond(requests.decompress(request)));
        replies.send(org.apache.pekko.util.ByteString.fromArrayUnsafe(frame));
      }
    }
  }

  private ByteString respond(GrpcMessage request) {
    Map<Integer, ByteString> fields = Protobuf.read(request);
    ByteString original = ByteString.copyFrom(request.bytes(), request.offset(), request.length());
    return Protobuf.field(HOST, fields.getOrDefault(HOST, ByteString.EMPTY))
        .concat(Protobuf.field(ORIGINAL_REQUEST, original))
        .concat(answer(fields, index()));
  }

  private static ByteString answer(Map<Integer, ByteString> request, DescriptorIndex index) {
    if (request.containsKey(LIST_SERVICES)) {
      List<ByteString> names = index.services().stream().map(n -> Protobuf.field(1, n)).toList();
      return Protobuf.field(SERVICES, Protobuf.repeated(1, names));
    }
    ByteString file = request.get(FILE_BY_FILENAME);
    if (file != null) {
      return files(index.withImports(file.toStringUtf8()), "Unknown file.");
    }
    ByteString symbol = request.get(FILE_CONTAINING_SYMBOL);
    if (symbol != null) {
      return files(index.withImports(index.fileOf(symbol.toStringUtf8())), "Unknown symbol.");
    }
    ByteString type = request.get(ALL_EXTENSION_NUMBERS);
    if (type != null) {
      return index.fileOf(type.toStringUtf8()) == null
          ? error(GrpcStatus.NOT_FOUND, "Unknown type.")
          : Protobuf.field(EXTENSION_NUMBERS, Protobuf.field(1, type));
    }
    return request.containsKey(FILE_CONTAINING_EXTENSION)
        ? error(GrpcStatus.NOT_FOUND, "Unknown extension.")
        : error(GrpcStatus.UNIMPLEMENTED, "Unsupported reflection request.");
  }

  private static ByteString files(List<ByteString> descriptors, String ifEmpty) {
    return descriptors.isEmpty()
        ? error(GrpcStatus.NOT_FOUND, ifEmpty)
        : Protobuf.field(FILES, Protobuf.repeated(1, descriptors));
  }

  private static ByteString error(GrpcStatus status, String message) {
    return Protobuf.field(
        ERROR, Protobuf.field(1, status.number()).concat(Protobuf.field(2, message)));
  }

  private DescriptorIndex index() {
    DescriptorIndex index = cachedIndex;
    if (index == null) {
      // Concurrent first requests may each create the index, which is harmless.
      index = new DescriptorIndex(schemas);
      cachedIndex = index;
    }
    return index;
  }
}
