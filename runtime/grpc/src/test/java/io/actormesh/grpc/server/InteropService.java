package io.actormesh.grpc.server;

import com.google.protobuf.ByteString;
import io.actormesh.grpc.client.GrpcCode;
import io.actormesh.grpc.client.GrpcException;
import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.metadata.GrpcReply;
import io.actormesh.grpc.proto.ProtoService;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.grpc.testing.integration.EmptyProtos.Empty;
import io.grpc.testing.integration.Messages.EchoStatus;
import io.grpc.testing.integration.Messages.Payload;
import io.grpc.testing.integration.Messages.SimpleRequest;
import io.grpc.testing.integration.Messages.SimpleResponse;
import io.grpc.testing.integration.Messages.StreamingInputCallRequest;
import io.grpc.testing.integration.Messages.StreamingInputCallResponse;
import io.grpc.testing.integration.Messages.StreamingOutputCallRequest;
import io.grpc.testing.integration.Messages.StreamingOutputCallResponse;
import java.time.Duration;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/** The service {@code grpc.testing.TestService} as an ordinary actor. */
final class InteropService {

  sealed interface Command {}

  record EmptyCall(Empty request, ActorRef<Empty> replyTo) implements Command {}

  record UnaryCall(
      SimpleRequest request,
      GrpcMetadata metadata,
      ActorRef<StatusReply<GrpcReply<SimpleResponse>>> replyTo)
      implements Command {}

  record StreamingInputCall(
      Source<StreamingInputCallRequest, NotUsed> requests,
      ActorRef<StreamingInputCallResponse> replyTo)
      implements Command {}

  record StreamingOutputCall(
      StreamingOutputCallRequest request,
      ActorRef<Source<StreamingOutputCallResponse, NotUsed>> replyTo)
      implements Command {}

  record FullDuplexCall(
      Source<StreamingOutputCallRequest, NotUsed> requests,
      GrpcMetadata metadata,
      ActorRef<Source<GrpcReply<StreamingOutputCallResponse>, NotUsed>> replyTo)
      implements Command {}

  static final ServiceContract<Command> CONTRACT =
      ProtoService.implement(
          io.grpc.testing.integration.Test.getDescriptor().findServiceByName("TestService"),
          ServiceContract.of("interop", Command.class));

  private InteropService() {}

  static Behavior<Command> create() {
    return Behaviors.receive(
        (context, command) -> {
          handle(command, context.getSystem());
          return Behaviors.same();
        });
  }

  private static void handle(Command command, ActorSystem<?> system) {
    if (command instanceof EmptyCall call) {
      call.replyTo().tell(Empty.getDefaultInstance());
    } else if (command instanceof UnaryCall call) {
      var response =
          SimpleResponse.newBuilder().setPayload(payload(call.request().getResponseSize())).build();
      call.replyTo()
          .tell(
              call.request().hasResponseStatus()
                  ? StatusReply.error(error(call.request().getResponseStatus()))
                  : StatusReply.success(echo(response, call.metadata())));
    } else if (command instanceof StreamingInputCall call) {
      var unused =
          call.requests()
              .runFold(0, (sum, request) -> sum + request.getPayload().getBody().size(), system)
              .thenAccept(
                  sum ->
                      call.replyTo()
                          .tell(
                              StreamingInputCallResponse.newBuilder()
                                  .setAggregatedPayloadSize(sum)
                                  .build()));
    } else if (command instanceof StreamingOutputCall call) {
      call.replyTo().tell(responses(call.request()));
    } else if (command instanceof FullDuplexCall call) {
      call.replyTo()
          .tell(
              call.requests()
                  .flatMapConcat(InteropService::responses)
                  .map(response -> echo(response, call.metadata())));
    }
  }

  private static Source<StreamingOutputCallResponse, NotUsed> responses(
      StreamingOutputCallRequest request) {
    if (request.hasResponseStatus()) {
      return Source.failed(error(request.getResponseStatus()));
    }
    return Source.from(request.getResponseParametersList())
        .flatMapConcat(
            each ->
                Source.single(
                        StreamingOutputCallResponse.newBuilder()
                            .setPayload(payload(each.getSize()))
                            .build())
                    .initialDelay(Duration.ofNanos(1000L * each.getIntervalUs())));
  }

  private static <T> GrpcReply<T> echo(T response, GrpcMetadata request) {
    return GrpcReply.of(response)
        .withHeaders(only("x-grpc-test-echo-initial", request))
        .withTrailers(only("x-grpc-test-echo-trailing-bin", request));
  }

  private static GrpcMetadata only(String name, GrpcMetadata all) {
    return all.get(name)
        .map(value -> GrpcMetadata.empty().with(name, value))
        .orElse(GrpcMetadata.empty());
  }

  private static GrpcException error(EchoStatus status) {
    return GrpcException.of(
        GrpcCode.valueOf(GrpcStatus.parse(Integer.toString(status.getCode())).name()),
        status.getMessage());
  }

  private static Payload payload(int size) {
    return Payload.newBuilder().setBody(ByteString.copyFrom(new byte[size])).build();
  }
}
