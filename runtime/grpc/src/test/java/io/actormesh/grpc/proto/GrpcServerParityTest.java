package io.actormesh.grpc.proto;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.rpc.BadRequest;
import io.actormesh.grpc.client.GrpcChannel;
import io.actormesh.grpc.client.GrpcCode;
import io.actormesh.grpc.client.GrpcException;
import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.metadata.GrpcReply;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.testkit.MeshCluster;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.grpc.testing.integration.Messages.EchoStatus;
import io.grpc.testing.integration.Messages.SimpleRequest;
import io.grpc.testing.integration.Messages.SimpleResponse;
import io.grpc.testing.integration.Messages.StreamingInputCallRequest;
import io.grpc.testing.integration.Messages.StreamingInputCallResponse;
import io.grpc.testing.integration.Messages.StreamingOutputCallRequest;
import io.grpc.testing.integration.Messages.StreamingOutputCallResponse;
import io.grpc.testing.integration.TestServiceGrpc;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the metadata, error details and deadlines that an actor needs to replace a gRPC server. */
@Tag("full")
class GrpcServerParityTest {

  sealed interface Command {}

  record UnaryCall(
      SimpleRequest request,
      GrpcMetadata metadata,
      ActorRef<StatusReply<GrpcReply<SimpleResponse>>> replyTo)
      implements Command {}

  record StreamingOutputCall(
      StreamingOutputCallRequest request,
      ActorRef<Source<GrpcReply<StreamingOutputCallResponse>, NotUsed>> replyTo)
      implements Command {}

  record StreamingInputCall(
      Source<StreamingInputCallRequest, NotUsed> requests,
      ActorRef<StreamingInputCallResponse> replyTo)
      implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ProtoService.implement(
          io.grpc.testing.integration.Test.getDescriptor().findServiceByName("TestService"),
          ServiceContract.of("parity", Command.class));

  private static final ServiceContract<Command> UNCONFIGURED =
      ProtoService.implement(
          io.grpc.testing.integration.Test.getDescriptor().findServiceByName("TestService"),
          ServiceContract.of("unconfigured", Command.class));

  private static final Metadata.Key<String> TENANT =
      Metadata.Key.of("tenant", Metadata.ASCII_STRING_MARSHALLER);
  private static final Duration UPLOAD_DEADLINE = Duration.ofSeconds(2);

  private static MeshCluster mesh;
  private static ManagedChannel direct;

  enum Via {
    INGRESS,
    MESH;

    Channel channel() {
      return this == INGRESS
          ? direct
          : GrpcChannel.of(mesh.node(0).asService().client(CONTRACT), mesh.node(0).system());
    }
  }

  @BeforeAll
  static void start() {
    String config =
        """
        actormesh.ingress.max-deadline = 100 ms
        actormesh.services.parity.operations.streaming-input-call.deadline = 2 s
        """;
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(config)
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.expose(CONTRACT);
                  } else {
                    node.host(CONTRACT, GrpcServerParityTest::service);
                    node.host(UNCONFIGURED, GrpcServerParityTest::reportingItsDeadline);
                  }
                })
            .start();
    direct =
        Grpc.newChannelBuilderForAddress(
                "127.0.0.1",
                mesh.node(0).httpPort().orElseThrow(),
                InsecureChannelCredentials.create())
            .build();
  }

  @AfterAll
  static void stop() {
    direct.shutdownNow();
    mesh.close();
  }

  private static Behavior<Command> service() {
    return Behaviors.receive(
        (context, command) -> {
          if (command instanceof UnaryCall call && call.request().hasResponseStatus()) {
            call.replyTo()
                .tell(
                    StatusReply.error(
                        StatusProto.toStatusRuntimeException(
                            status(call.request().getResponseStatus().getCode()))));
          } else if (command instanceof UnaryCall call) {
            GrpcMetadata echo =
                GrpcMetadata.empty().with("tenant", call.metadata().get("tenant").orElse(""));
            var reply =
                GrpcReply.of(SimpleResponse.getDefaultInstance())
                    .withHeaders(echo)
                    .withTrailers(echo.with("tenant", "last"));
            context.scheduleOnce(
                Duration.ofMillis(call.request().getResponseSize()),
                call.replyTo(),
                StatusReply.success(reply));
          } else if (command instanceof StreamingOutputCall call) {
            call.replyTo().tell(Source.range(0, 1).map(i -> element(i, call.request())));
          } else if (command instanceof StreamingInputCall call) {
            var unused =
                call.requests()
                    .runFold(0, (count, request) -> count + 1, context.getSystem())
                    .thenAccept(
                        count ->
                            call.replyTo()
                                .tell(
                                    StreamingInputCallResponse.newBuilder()
                                        .setAggregatedPayloadSize(count)
                                        .build()));
          }
          return Behaviors.same();
        });
  }

  /** Replies to an upload with the minutes that remain until its deadline. */
  private static Behavior<Command> reportingItsDeadline() {
    return Behaviors.receiveMessage(
        command -> {
          var call = (StreamingInputCall) command;
          long nanos =
              MeshRequest.of(call.replyTo()).context().orElseThrow().deadlineNanos()
                  - System.nanoTime();
          call.replyTo()
              .tell(
                  StreamingInputCallResponse.newBuilder()
                      .setAggregatedPayloadSize((int) Duration.ofNanos(nanos).toMinutes())
                      .build());
          return Behaviors.same();
        });
  }

  private static GrpcReply<StreamingOutputCallResponse> element(
      int index, StreamingOutputCallRequest request) {
    if (index == 1 && request.hasResponseStatus()) {
      String details =
          Base64.getEncoder()
              .encodeToString(status(request.getResponseStatus().getCode()).toByteArray());
      throw GrpcException.of(
          GrpcCode.UNAVAILABLE,
          "Closed for lunch",
          GrpcMetadata.empty().with("grpc-status-details-bin", details));
    }
    GrpcMetadata metadata = GrpcMetadata.empty().with("tenant", "element " + index);
    var reply =
        GrpcReply.of(StreamingOutputCallResponse.getDefaultInstance()).withTrailers(metadata);
    return index == 0 ? reply.withHeaders(metadata) : reply;
  }

  private static com.google.rpc.Status status(int code) {
    var violation =
        BadRequest.FieldViolation.newBuilder().setField("name").setDescription("x".repeat(3000));
    return com.google.rpc.Status.newBuilder()
        .setCode(code)
        .setMessage("Closed for lunch")
        .addDetails(Any.pack(BadRequest.newBuilder().addFieldViolations(violation).build()))
        .build();
  }

  private static SimpleResponse unary(Channel channel, SimpleRequest.Builder request) {
    return ClientCalls.blockingUnaryCall(
        channel,
        TestServiceGrpc.getUnaryCallMethod(),
        CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES),
        request.build());
  }

  private static Iterator<StreamingOutputCallResponse> stream(
      Channel channel, StreamingOutputCallRequest.Builder request) {
    return ClientCalls.blockingServerStreamingCall(
        channel,
        TestServiceGrpc.getStreamingOutputCallMethod(),
        CallOptions.DEFAULT,
        request.build());
  }

  @ParameterizedTest
  @EnumSource
  void metadataTravelsBothWays(Via via) {
    Metadata sent = new Metadata();
    sent.put(TENANT, "acme");
    var headers = new AtomicReference<Metadata>();
    var trailers = new AtomicReference<Metadata>();
    Channel channel =
        ClientInterceptors.intercept(
            via.channel(),
            MetadataUtils.newAttachHeadersInterceptor(sent),
            MetadataUtils.newCaptureMetadataInterceptor(headers, trailers));

    assertThat(unary(channel, SimpleRequest.newBuilder())).isNotNull();
    assertThat(requireNonNull(headers.get()).getAll(TENANT)).containsExactly("acme");
    assertThat(requireNonNull(trailers.get()).getAll(TENANT)).containsExactly("acme", "last");

    assertThat(stream(channel, StreamingOutputCallRequest.newBuilder())).toIterable().hasSize(2);
    assertThat(requireNonNull(headers.get()).getAll(TENANT)).containsExactly("element 0");
    assertThat(requireNonNull(trailers.get()).getAll(TENANT)).containsExactly("element 1");
  }

  @ParameterizedTest
  @EnumSource
  void everyChosenStatusArrivesComplete(Via via) {
    for (int code = 1; code <= 16; code++) {
      var request =
          SimpleRequest.newBuilder().setResponseStatus(EchoStatus.newBuilder().setCode(code));

      assertThatThrownBy(() -> unary(via.channel(), request))
          .extracting(StatusProto::fromThrowable)
          .isEqualTo(status(code));
    }
  }

  @ParameterizedTest
  @EnumSource
  void statusOfAStreamArrivesComplete(Via via) {
    int code = Status.Code.UNAVAILABLE.value();
    var responses =
        stream(
            via.channel(),
            StreamingOutputCallRequest.newBuilder()
                .setResponseStatus(EchoStatus.newBuilder().setCode(code)));

    assertThat(responses.next()).isNotNull();
    assertThatThrownBy(responses::hasNext)
        .hasMessage("UNAVAILABLE: Closed for lunch")
        .extracting(StatusProto::fromThrowable)
        .isEqualTo(status(code));
  }

  @Test
  void maxDeadlineDoesNotShortenThePolicysDeadline() {
    assertThat(unary(direct, SimpleRequest.newBuilder().setResponseSize(400))).isNotNull();
  }

  @Test
  void uploadThatMakesProgressOutlastsThePolicysDeadline() {
    var count = new CompletableFuture<Integer>();
    StreamObserver<StreamingInputCallRequest> upload = upload(direct, count);
    var sent = new AtomicInteger();

    await()
        .during(UPLOAD_DEADLINE.plusSeconds(1))
        .pollInSameThread()
        .until(
            () -> {
              upload.onNext(StreamingInputCallRequest.getDefaultInstance());
              return sent.incrementAndGet() > 0 && !count.isDone();
            });
    upload.onCompleted();

    assertThat(count).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(sent.get());
  }

  @Test
  void stalledUploadFails() {
    var count = new CompletableFuture<Integer>();

    upload(direct, count).onNext(StreamingInputCallRequest.getDefaultInstance());

    assertThat(count)
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableThat()
        .withMessageContaining("DEADLINE_EXCEEDED");
  }

  @Test
  void configuredDeadlineLimitsAnUploadOnAChannelToAnActor() {
    var count = new CompletableFuture<Integer>();

    upload(Via.MESH.channel(), count).onNext(StreamingInputCallRequest.getDefaultInstance());

    assertThat(count)
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableThat()
        .withMessageContaining("DEADLINE_EXCEEDED");
  }

  @Test
  void builtInDeadlineDoesNotLimitAnUploadOnAChannelToAnActor() {
    var count = new CompletableFuture<Integer>();
    Channel channel =
        GrpcChannel.of(mesh.node(0).asService().client(UNCONFIGURED), mesh.node(0).system());

    upload(channel, count).onCompleted();

    assertThat(count)
        .succeedsWithin(Duration.ofSeconds(30), InstanceOfAssertFactories.INTEGER)
        .isGreaterThan(60);
  }

  private static StreamObserver<StreamingInputCallRequest> upload(
      Channel channel, CompletableFuture<Integer> count) {
    return ClientCalls.asyncClientStreamingCall(
        channel.newCall(TestServiceGrpc.getStreamingInputCallMethod(), CallOptions.DEFAULT),
        new StreamObserver<>() {
          @Override
          public void onNext(StreamingInputCallResponse response) {
            count.complete(response.getAggregatedPayloadSize());
          }

          @Override
          public void onError(Throwable failure) {
            count.completeExceptionally(failure);
          }

          @Override
          public void onCompleted() {}
        });
  }

  @ParameterizedTest
  @CsvSource({
    "grpc-status, 0",
    "content-type, text/plain",
    "mesh-code, OK",
    "a b, c",
    "name, grüße"
  })
  void invalidMetadataIsRejectedWhereItIsCreated(String name, String value) {
    assertThatThrownBy(() -> GrpcMetadata.empty().with(name, value))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(name);
  }

  @Test
  void oversizedTrailersAreReportedInsteadOfTruncated() {
    var error =
        GrpcException.of(
            GrpcCode.NOT_FOUND, "No cart", GrpcMetadata.empty().with("a", "x".repeat(20_000)));

    assertThat(StatusError.textOf(error)).contains("No cart", "omitted").hasSizeLessThan(200);
  }

  @Test
  void descriptionCannotSupplyTrailers() {
    String text = "[grpc-trailers admin=true] Hello";

    assertThat(StatusError.parse(StatusError.textOf(GrpcException.of(GrpcCode.NOT_FOUND, text))))
        .returns(text, StatusError::description)
        .returns(List.of(), StatusError::trailers);
  }
}
