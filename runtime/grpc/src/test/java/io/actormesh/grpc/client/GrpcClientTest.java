package io.actormesh.grpc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.testkit.MeshCluster;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests calls to grpc-java servers. */
@NullMarked
class GrpcClientTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final GrpcMethod<StringValue> RUN =
      GrpcMethod.of("test.Script/Run", StringValue.parser());
  private static final ScriptServer ONE = new ScriptServer("one", true);
  private static final ScriptServer TWO = new ScriptServer("two", false);
  private static MeshCluster mesh;

  /** A server whose only method executes each request message as a command. */
  private static final class ScriptServer {
    final AtomicInteger calls = new AtomicInteger();
    final AtomicInteger cancelled = new AtomicInteger();
    final HealthStatusManager health = new HealthStatusManager();
    final String name;
    final Server server;

    ScriptServer(String name, boolean withHealthService) {
      this.name = name;
      var marshaller = ProtoUtils.marshaller(StringValue.getDefaultInstance());
      var method =
          MethodDescriptor.newBuilder(marshaller, marshaller)
              .setFullMethodName("test.Script/Run")
              .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
              .build();
      var builder =
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .addService(
                  ServerServiceDefinition.builder("test.Script")
                      .addMethod(method, ServerCalls.asyncBidiStreamingCall(this::run))
                      .build());
      if (withHealthService) {
        builder.addService(health.getHealthService());
      }
      try {
        server = builder.build().start();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private StreamObserver<StringValue> run(StreamObserver<StringValue> responses) {
      calls.incrementAndGet();
      return new StreamObserver<>() {
        private boolean open = true;

        @Override
        public void onNext(StringValue request) {
          for (String command : request.getValue().split(",", -1)) {
            execute(command);
          }
        }

        private void execute(String command) {
          switch (command) {
            case "name" -> responses.onNext(StringValue.of(name));
            case "deadline" ->
                responses.onNext(
                    StringValue.of(
                        String.valueOf(
                            Context.current().getDeadline().timeRemaining(TimeUnit.SECONDS))));
            case "hang" -> open = false;
            case "skip" -> {}
            case "two fails" -> execute(name.equals("two") ? "INTERNAL" : "skip");
            default -> {
              open = false;
              responses.onError(
                  Status.Code.valueOf(command).toStatus().withDescription("für Ann").asException());
            }
          }
        }

        @Override
        public void onError(Throwable failure) {
          cancelled.incrementAndGet();
        }

        @Override
        public void onCompleted() {
          if (open) {
            responses.onCompleted();
          }
        }
      };
    }

    String endpoint() {
      return "{ address = \"127.0.0.1:" + server.getPort() + "\" }";
    }
  }

  @BeforeAll
  static void start() {
    String config =
        """
        actormesh.external {
          single.endpoints = [ONE]
          retried.endpoints = [ONE, TWO]
          ejected.endpoints = [ONE, TWO]
          checked { endpoints = [ONE, TWO], health-check = grpc }
        }
        actormesh.services {
          checked.health.interval = 100 ms
          ejected.balance.algorithm = round-robin
        }
        """;
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(config.replace("ONE", ONE.endpoint()).replace("TWO", TWO.endpoint()))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
    ONE.server.shutdownNow();
    TWO.server.shutdownNow();
  }

  @Test
  void callsUnaryMethodWithInheritedDeadline() {
    long deadline = Ticker.system().nowNanos() + Duration.ofSeconds(100).toNanos();
    CallContext parent =
        new CallContext(
            "shop", "order", "test", Priority.NORMAL, deadline, 1, null, null, Baggage.EMPTY);
    CompletableFuture<StringValue> reply =
        GrpcClient.of(mesh.forRequest(MeshRequest.ofContext(parent)).external("single"))
            .withDeadline(Duration.ofHours(1))
            .call(RUN, StringValue.of("deadline"));

    assertThat(Integer.parseInt(join(reply).getValue())).isBetween(1, 100);
  }

  @Test
  void stubSendsTheDeadlineOfAStream() {
    var options = io.grpc.CallOptions.DEFAULT.withDeadlineAfter(100, TimeUnit.SECONDS);

    var responses =
        ClientCalls.blockingServerStreamingCall(
            stubCall(MethodDescriptor.MethodType.SERVER_STREAMING, options),
            StringValue.of("deadline"));

    assertThat(Integer.parseInt(responses.next().getValue())).isBetween(30, 100);
  }

  @Test
  void stubsUploadIsNotLimitedByTheBuiltInDeadline() {
    var call = stubCall(MethodDescriptor.MethodType.CLIENT_STREAMING, io.grpc.CallOptions.DEFAULT);

    assertThat(
            Integer.parseInt(
                ClientCalls.blockingUnaryCall(call, StringValue.of("deadline")).getValue()))
        .isGreaterThan(3600);
  }

  private static ClientCall<StringValue, StringValue> stubCall(
      MethodDescriptor.MethodType type, io.grpc.CallOptions options) {
    var marshaller = ProtoUtils.marshaller(StringValue.getDefaultInstance());
    return GrpcChannel.of(mesh.external("single"))
        .newCall(
            MethodDescriptor.newBuilder(marshaller, marshaller)
                .setFullMethodName("test.Script/Run")
                .setType(type)
                .build(),
            options);
  }

  @Test
  void errorStatusFailsWithTypedException() {
    GrpcException failure =
        (GrpcException) failure(client("single").call(RUN, StringValue.of("NOT_FOUND")));

    assertThat(failure.code()).isEqualTo(GrpcCode.NOT_FOUND);
    assertThat(failure.description()).isEqualTo("für Ann");
    assertThat(failure(client("single").call(RUN, StringValue.of("name,name"))))
        .hasMessageContaining("2 response messages");
  }

  @Test
  void retriesUnavailableOnlyIfMethodIsIdempotent() {
    int before = ONE.calls.get() + TWO.calls.get();

    assertThat(failure(client("retried").call(RUN, StringValue.of("UNAVAILABLE"))))
        .isInstanceOf(GrpcException.class);
    assertThat(ONE.calls.get() + TWO.calls.get()).isEqualTo(before + 1);

    assertThat(failure(client("retried").call(RUN.idempotent(), StringValue.of("UNAVAILABLE"))))
        .isInstanceOf(GrpcException.class);
    assertThat(ONE.calls.get() + TWO.calls.get()).isEqualTo(before + 3);
  }

  @Test
  void streamsInBothDirections() {
    assertThat(join(client("single").call(RUN, commands("skip", "skip", "name"))).getValue())
        .isEqualTo("one");
    assertThat(join(collect(client("single").stream(RUN, StringValue.of("name,name"))))).hasSize(2);
    assertThat(
            join(
                collect(
                    client("single").stream(
                        RUN,
                        commands("name").flatMapConcat(each -> Source.repeat(each).take(1000))))))
        .hasSize(1000);
    assertThat(failure(collect(client("single").stream(RUN, StringValue.of("name,ABORTED")))))
        .isInstanceOf(GrpcException.class)
        .hasMessageContaining("ABORTED");
  }

  @Test
  void deadlineAndCancellationReachServer() {
    var hanging =
        client("single")
            .withDeadline(Duration.ofMillis(200))
            .call(RUN, commands("hang").concat(Source.never()));
    assertThat(failure(hanging)).isInstanceOf(DeadlineExceeded.class);

    int before = TWO.cancelled.get() + ONE.cancelled.get();
    assertThat(
            join(
                collect(
                    client("single").stream(RUN, commands("name").concat(Source.never())).take(1))))
        .hasSize(1);
    await().atMost(TIMEOUT).until(() -> TWO.cancelled.get() + ONE.cancelled.get() > before);
  }

  @Test
  void ejectsEndpointWhoseStreamsEndWithServerFault() {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(
            () -> {
              for (int i = 0; i < 10; i++) {
                var unused =
                    join(collect(client("ejected").stream(RUN, StringValue.of("name,two fails"))));
              }
              return true;
            });
  }

  @Test
  void healthCheckExcludesServerThatIsNotServingAndAcceptsServerWithoutHealthService() {
    ONE.health.setStatus("", ServingStatus.NOT_SERVING);
    await().atMost(TIMEOUT).until(() -> servers("checked").equals(Set.of("two")));

    ONE.health.setStatus("", ServingStatus.SERVING);
    await().atMost(TIMEOUT).until(() -> servers("checked").contains("one"));
  }

  @Test
  void rejectsInvalidMethodAndMetadataNames() {
    assertThatThrownBy(() -> GrpcMethod.of("Run", StringValue.parser()))
        .hasMessageContaining("package.Service/Method");
    assertThatThrownBy(() -> client("single").withMetadata("grpc-timeout", "1S"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static Set<String> servers(String service) {
    Set<String> names = new TreeSet<>();
    for (int i = 0; i < 30; i++) {
      names.add(join(client(service).call(RUN, StringValue.of("name"))).getValue());
    }
    return names;
  }

  private static GrpcClient client(String service) {
    return GrpcClient.of(mesh.external(service));
  }

  private static Source<StringValue, NotUsed> commands(String... commands) {
    return Source.from(List.of(commands)).map(StringValue::of);
  }

  private static CompletableFuture<List<StringValue>> collect(Source<StringValue, NotUsed> source) {
    return source.runWith(Sink.seq(), mesh.node(0).system()).toCompletableFuture();
  }

  private static <T> T join(CompletableFuture<T> future) {
    return future.orTimeout(30, TimeUnit.SECONDS).join();
  }

  private static Throwable failure(CompletableFuture<?> future) {
    return join(future.handle((result, failure) -> failure));
  }
}
