package io.actormesh.grpc.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.StringValue;
import com.google.protobuf.TextFormat;
import com.google.protobuf.WrappersProto;
import io.actormesh.grpc.client.GrpcChannel;
import io.actormesh.grpc.client.GrpcCode;
import io.actormesh.grpc.client.GrpcException;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.channelz.v1.ChannelzGrpc;
import io.grpc.channelz.v1.ChannelzProto;
import io.grpc.channelz.v1.GetChannelRequest;
import io.grpc.channelz.v1.GetChannelResponse;
import io.grpc.channelz.v1.GetServerRequest;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests an actor that implements a {@code .proto} service, through every kind of channel. */
class ProtoServiceTest {

  sealed interface Lookup {}

  record GetChannel(GetChannelRequest request, ActorRef<StatusReply<GetChannelResponse>> replyTo)
      implements Lookup {}

  record GetServer(GetChannelRequest request, ActorRef<GetChannelResponse> replyTo) {}

  sealed interface Words {}

  record Spell(StringValue word, ActorRef<Source<StringValue, NotUsed>> replyTo) implements Words {}

  record Join(Source<StringValue, NotUsed> parts, ActorRef<StringValue> replyTo) implements Words {}

  record Echo(Source<StringValue, NotUsed> parts, ActorRef<Source<StringValue, NotUsed>> replyTo)
      implements Words {}

  private static final ServiceDescriptor CHANNELZ =
      ChannelzProto.getDescriptor().findServiceByName("Channelz");
  private static final ServiceContract<Lookup> LOOKUP =
      ProtoService.implement(CHANNELZ, ServiceContract.of("lookup", Lookup.class));
  private static final AtomicInteger OPEN = new AtomicInteger();
  private static ServiceContract<Words> words;
  private static MeshCluster mesh;
  private static MeshCluster other;
  private static ManagedChannel direct;

  @BeforeAll
  static void start() throws Exception {
    String types =
        "input_type: '.google.protobuf.StringValue' output_type: '.google.protobuf.StringValue'";
    String file =
        """
        name: 'words.proto' package: 'shop' dependency: 'google/protobuf/wrappers.proto'
        service {
          name: 'Words'
          method { name: 'Spell' TYPES server_streaming: true }
          method { name: 'Join' TYPES client_streaming: true }
          method { name: 'Echo' TYPES client_streaming: true server_streaming: true }
        }
        """
            .replace("TYPES", types);
    var descriptor =
        FileDescriptor.buildFrom(
            TextFormat.parse(file, FileDescriptorProto.class),
            new FileDescriptor[] {WrappersProto.getDescriptor()});
    words =
        ProtoService.implement(
            descriptor.findServiceByName("Words"), ServiceContract.of("words", Words.class));
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.expose(LOOKUP).expose(words);
                  } else {
                    node.host(
                            LOOKUP, Placement.keyed("request.channel_id"), ProtoServiceTest::lookup)
                        .host(words, ProtoServiceTest::words);
                  }
                })
            .start();
    int port = mesh.node(0).httpPort().orElseThrow();
    direct =
        Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
            .build();
    other =
        MeshCluster.builder()
            .nodes(1)
            .config(
                "actormesh.external.shop.endpoints = [{ address = \"127.0.0.1:" + port + "\" }]")
            .start();
  }

  @AfterAll
  static void stop() {
    direct.shutdownNow();
    other.close();
    mesh.close();
  }

  private static Behavior<Lookup> lookup(String key) {
    return Behaviors.receiveMessage(
        message -> {
          var reply = GetChannelResponse.newBuilder();
          reply.getChannelBuilder().getRefBuilder().setName(key);
          ((GetChannel) message)
              .replyTo()
              .tell(
                  key.equals("404")
                      ? StatusReply.error(
                          Status.NOT_FOUND.withDescription("No channel").asException())
                      : StatusReply.success(reply.build()));
          return Behaviors.same();
        });
  }

  private static Behavior<Words> words() {
    return Behaviors.receive(
        (actor, message) -> {
          if (message instanceof Spell spell) {
            spell.replyTo().tell(letters(spell.word().getValue()));
          } else if (message instanceof Echo echo) {
            echo.replyTo().tell(echo.parts());
          } else if (message instanceof Join join) {
            var unused =
                join.parts()
                    .runFold("", (all, part) -> all + part.getValue(), actor.getSystem())
                    .thenAccept(all -> join.replyTo().tell(StringValue.of(all)));
          }
          return Behaviors.same();
        });
  }

  private static Source<StringValue, NotUsed> letters(String word) {
    if (word.isEmpty()) {
      OPEN.incrementAndGet();
      return Source.repeat(StringValue.of("a"))
          .watchTermination(
              (notUsed, done) -> {
                var unused = done.whenComplete((result, failure) -> OPEN.decrementAndGet());
                return notUsed;
              });
    }
    return Source.from(List.of(word.split("", 0)))
        .map(
            letter -> {
              if (letter.equals("!")) {
                throw GrpcException.of(GrpcCode.OUT_OF_RANGE, "Not a letter");
              }
              return StringValue.of(letter);
            });
  }

  enum Via {
    GRPC_JAVA,
    EXTERNAL,
    ACTOR;

    Channel to(ServiceContract<?> contract) {
      return switch (this) {
        case GRPC_JAVA -> direct;
        case EXTERNAL -> GrpcChannel.of(other.external("shop"));
        case ACTOR ->
            GrpcChannel.of(mesh.node(0).asService().client(contract), mesh.node(0).system());
      };
    }

    ClientCall<StringValue, StringValue> call(String name, MethodType type, CallOptions options) {
      var marshaller = ProtoUtils.marshaller(StringValue.getDefaultInstance());
      return to(words)
          .newCall(
              MethodDescriptor.newBuilder(marshaller, marshaller)
                  .setFullMethodName("shop.Words/" + name)
                  .setType(type)
                  .build(),
              options);
    }

    Iterator<StringValue> spell(String word, CallOptions options) {
      return ClientCalls.blockingServerStreamingCall(
          call("Spell", MethodType.SERVER_STREAMING, options), StringValue.of(word));
    }
  }

  @ParameterizedTest
  @EnumSource
  void generatedStubReachesTheEntityAndItsStatuses(Via via) {
    var stub = ChannelzGrpc.newBlockingStub(via.to(LOOKUP));
    var request = GetChannelRequest.newBuilder();
    assertThat(stub.getChannel(request.setChannelId(7).build()).getChannel().getRef().getName())
        .isEqualTo("7");
    assertThatThrownBy(() -> stub.getChannel(request.setChannelId(404).build()))
        .hasMessage("NOT_FOUND: No channel")
        .extracting(Status::trailersFromThrowable)
        .asString()
        .contains("mesh-code=MESH-REJECTED", "mesh-started=yes");
    assertThatThrownBy(() -> stub.getServer(GetServerRequest.getDefaultInstance()))
        .hasMessageStartingWith("UNIMPLEMENTED");
  }

  @ParameterizedTest
  @EnumSource
  void serverStreamEndsWithItsStatusAfterItsMessages(Via via) {
    Iterator<StringValue> letters = via.spell("ab!", CallOptions.DEFAULT);
    assertThat(letters.next().getValue() + letters.next().getValue()).isEqualTo("ab");
    assertThatThrownBy(letters::hasNext).hasMessage("OUT_OF_RANGE: Not a letter");
  }

  @ParameterizedTest
  @EnumSource
  void deadlineStopsAnEndlessStream(Via via) {
    var letters = via.spell("", CallOptions.DEFAULT.withDeadlineAfter(500, TimeUnit.MILLISECONDS));
    assertThatThrownBy(() -> letters.forEachRemaining(letter -> {}))
        .hasMessageStartingWith("DEADLINE_EXCEEDED");
    await().until(() -> OPEN.get() == 0);
  }

  @ParameterizedTest
  @EnumSource
  void requestStreamsFollowFlowControl(Via via) throws Exception {
    String expected =
        IntStream.range(0, 500).mapToObj(Integer::toString).collect(Collectors.joining());
    assertThat(send(via.call("Join", MethodType.CLIENT_STREAMING, CallOptions.DEFAULT)))
        .isEqualTo(expected);
    assertThat(send(via.call("Echo", MethodType.BIDI_STREAMING, CallOptions.DEFAULT)))
        .isEqualTo(expected);
  }

  private static String send(ClientCall<StringValue, StringValue> call) throws Exception {
    var result = new CompletableFuture<String>();
    call.start(
        new ClientCall.Listener<>() {
          private final StringBuilder received = new StringBuilder();
          private int sent;

          @Override
          public void onReady() {
            while (sent < 500 && call.isReady()) {
              call.sendMessage(StringValue.of(Integer.toString(sent++)));
              if (sent == 500) {
                call.halfClose();
              }
            }
          }

          @Override
          public void onMessage(StringValue part) {
            received.append(part.getValue());
            call.request(1);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            result.complete(status.isOk() ? received.toString() : status.toString());
          }
        },
        new Metadata());
    call.request(1);
    return result.get(30, TimeUnit.SECONDS);
  }

  @Test
  void wrongTypeIsReportedWhenTheContractIsBound() {
    assertThatThrownBy(
            () -> ProtoService.implement(CHANNELZ, ServiceContract.of("wrong", GetServer.class)))
        .hasMessageContainingAll("Channelz.GetServer", "GetServerRequest");
  }
}
