package io.actormesh.grpc.server;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.request.CallGateway;
import io.actormesh.runtime.ingress.request.IngressContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The standard service {@code grpc.health.v1.Health}. Thread-safe. */
final class HealthService {

  static final String NAME = "grpc.health.v1.Health";

  /** The values of {@code ServingStatus}, indexed by number. */
  private static final List<String> STATUSES =
      List.of("UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN");

  private static final int SERVING = 1;
  private static final int NOT_SERVING = 2;
  private static final int SERVICE_UNKNOWN = 3;

  private final CallGateway gateway;
  private final BuiltInStreams streams;

  /** The availability of each service, keyed by its gRPC name. */
  private final Map<String, BooleanSupplier> services = new HashMap<>();

  HealthService(IngressContext context, BuiltInStreams streams, List<ServiceSchema<?>> schemas) {
    this.gateway = context.wiring().gateway();
    this.streams = streams;
    for (ServiceSchema<?> schema : schemas) {
      services.put(schema.fullName(), () -> gateway.isAvailable(schema.contract().name()));
    }
    services.putAll(context.proxiedGrpcServices());
  }

  void check(GrpcCall call) {
    SingleRequest.read(
        call,
        message -> {
          int status = status(name(message));
          if (status == SERVICE_UNKNOWN) {
            throw new GrpcStatusException(
                GrpcStatus.NOT_FOUND,
                "Unknown service (expected: the full name of a gRPC service, or an empty name).");
          }
          call.respond(reply(status));
        });
  }

  void watch(GrpcCall call) {
    SingleRequest.read(call, message -> new Watch(call, name(message)).start());
  }

  private static String name(GrpcMessage request) {
    var name = Protobuf.read(request).get(1);
    return name == null ? "" : name.toStringUtf8();
  }

  private int status(String name) {
    BooleanSupplier service = services.get(name);
    if (service == null && !name.isEmpty()) {
      return SERVICE_UNKNOWN;
    }
    boolean serving =
        !streams.isDraining()
            && gateway.isNodeReady()
            && (service == null || service.getAsBoolean());
    return serving ? SERVING : NOT_SERVING;
  }

  private static byte[] reply(int status) {
    return Protobuf.frame(Protobuf.field(1, status));
  }

  /** One {@code Watch} call, which sends the status whenever it changes. */
  private final class Watch {
    private final GrpcCall call;
    private final String name;
    private @Nullable OutboundMessages replies;
    private volatile int sent;

    Watch(GrpcCall call, String name) {
      this.call = call;
      // The name is retained without a memory reservation, so an unknown one is replaced.
      this.name = name.isEmpty() || services.containsKey(name) ? name : "?";
    }

    void start() {
      streams.open(call, this::poll);
      replies = call.startReplies(this::update);
    }

    private void poll() {
      if (streams.isDraining() || status(name) != sent) {
        call.post(this::update);
      }
    }

    private void update() {
      boolean draining = streams.isDraining();
      int status = status(name);
      if (status != sent && replies != null && replies.isReady()) {
        sent = status;
        replies.send(ByteString.fromArrayUnsafe(reply(status)));
      }
      if (draining) {
        call.fail(Problems.of(FailureCode.DRAINING, "The node is draining."));
      }
    }
  }

  /** Returns the descriptor that reflection serves for this service. */
  static FileDescriptorProto descriptor() {
    String request = ".grpc.health.v1.HealthCheckRequest";
    String response = ".grpc.health.v1.HealthCheckResponse";
    EnumDescriptorProto.Builder statuses =
        EnumDescriptorProto.newBuilder().setName("ServingStatus");
    STATUSES.forEach(
        status -> statuses.addValueBuilder().setName(status).setNumber(STATUSES.indexOf(status)));
    MethodDescriptorProto method =
        MethodDescriptorProto.newBuilder().setInputType(request).setOutputType(response).build();
    FileDescriptorProto.Builder file =
        FileDescriptorProto.newBuilder()
            .setName("grpc/health/v1/health.proto")
            .setPackage("grpc.health.v1")
            .setSyntax("proto3")
            .addMessageType(
                DescriptorProto.newBuilder()
                    .setName("HealthCheckRequest")
                    .addField(field("service", FieldDescriptorProto.Type.TYPE_STRING)))
            .addMessageType(
                DescriptorProto.newBuilder()
                    .setName("HealthCheckResponse")
                    .addEnumType(statuses)
                    .addField(
                        field("status", FieldDescriptorProto.Type.TYPE_ENUM)
                            .setTypeName(response + ".ServingStatus")));
    file.addServiceBuilder()
        .setName("Health")
        .addMethod(method.toBuilder().setName("Check"))
        .addMethod(method.toBuilder().setName("Watch").setServerStreaming(true));
    return file.build();
  }

  private static FieldDescriptorProto.Builder field(String name, FieldDescriptorProto.Type type) {
    return FieldDescriptorProto.newBuilder()
        .setName(name)
        .setJsonName(name)
        .setNumber(1)
        .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
        .setType(type);
  }
}
