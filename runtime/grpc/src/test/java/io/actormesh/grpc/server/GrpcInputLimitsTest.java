package io.actormesh.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.StringValue;
import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.runtime.contract.ProtoNumber;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.testkit.MeshCluster;
import io.grpc.CallOptions;
import io.grpc.Status.Code;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the limits of the upload routes apply to the gRPC method of their operation. */
@Tag("full")
class GrpcInputLimitsTest {
  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("files", Command.class);

  public sealed interface Command {}

  public record Upload(Source<byte[], NotUsed> file, ActorRef<String> replyTo) implements Command {}

  @SuppressWarnings("ArrayRecordComponent") // A raw body binds to an array.
  public record Attach(@ProtoNumber(1) String type, byte[] file, ActorRef<String> replyTo)
      implements Command {}

  private static Behavior<Command> service() {
    return Behaviors.receive(
        (context, command) -> {
          if (command instanceof Attach attach) {
            attach.replyTo().tell("attached");
            return Behaviors.same();
          }
          Upload upload = (Upload) command;
          var unused =
              upload
                  .file()
                  .runFold(0, (sum, chunk) -> sum + chunk.length, context.getSystem())
                  .thenAccept(sum -> upload.replyTo().tell(sum.toString()));
          return Behaviors.same();
        });
  }

  private static Call upload(LabClient client, int... sizes) throws Exception {
    Call call = client.start("files.v1.Files/Upload", CallOptions.DEFAULT);
    for (int size : sizes) {
      call.send(BytesValue.of(ByteString.copyFrom(new byte[size])).toByteArray());
    }
    return call.finish();
  }

  private static MeshCluster start() {
    return MeshCluster.builder()
        .nodes(1)
        .each(
            (node, index) ->
                node.host(CONTRACT, GrpcInputLimitsTest::service)
                    .expose(
                        CONTRACT,
                        http ->
                            http.withDefaultRoutes()
                                .put(
                                    "/small",
                                    Upload.class,
                                    route -> route.rawBody("file", "*/*").maxBody(100))
                                .put(
                                    "/large",
                                    Upload.class,
                                    route -> route.rawBody("file", "*/*").maxBody(300))
                                .put(
                                    "/attachment",
                                    Attach.class,
                                    route ->
                                        route
                                            .rawBody("file", "application/octet-stream")
                                            .fileType("file", "type"))))
        .start();
  }

  @Test
  void smallestMaxBodyLimitsTheTotalSizeOfAClientStream() throws Exception {
    try (MeshCluster mesh = start();
        LabClient client = new LabClient(mesh.node(0))) {
      assertThat(upload(client, 50, 50).replies).containsExactly("100");
      Call tooLarge = upload(client, 50, 51);
      assertThat(tooLarge.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
      assertThat(tooLarge.status().getDescription()).contains("limit of 100 bytes");
    }
  }

  private static Call attach(LabClient client, String type) throws Exception {
    Call call = client.start("files.v1.Files/Attach", CallOptions.DEFAULT);
    call.send(StringValue.of(type).toByteArray());
    return call.finish();
  }

  @Test
  void omittedMediaTypeCountsAsOctetsAndAWrongOneIsAnInvalidArgument() throws Exception {
    try (MeshCluster mesh = start();
        LabClient client = new LabClient(mesh.node(0))) {
      assertThat(attach(client, "").replies).containsExactly("attached");
      Call wrong = attach(client, "text/html");
      assertThat(wrong.code()).isEqualTo(Code.INVALID_ARGUMENT);
      assertThat(wrong.status().getDescription()).contains("expected: application/octet-stream");
    }
  }
}
