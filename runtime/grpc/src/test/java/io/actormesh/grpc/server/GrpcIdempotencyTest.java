package io.actormesh.grpc.server;

import static io.grpc.CallOptions.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class GrpcIdempotencyTest {

  public sealed interface Command {}

  public record Pay(
      String id,
      long cents,
      String note,
      Set<String> tags,
      Map<String, Integer> fees,
      ActorRef<Long> replyTo)
      implements Command {}

  public record Paid(long cents) {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("till", Command.class)
          .operation(Pay.class, op -> op.deduplicated(Duration.ofHours(1)))
          .build();

  private static final String REQUEST =
      "id: 'a' tags: 'y' tags: 'x' fees { key: 'q' value: 0 } fees { key: 'p' value: 1 } cents: ";

  private static final class Till extends EventSourcedBehavior<Command, Paid, Long> {

    Till(String id) {
      super(PersistenceId.of("till", id));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Command, Paid, Long> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Pay.class,
              pay -> Effect().persist(new Paid(pay.cents())).thenReply(pay.replyTo(), sum -> sum))
          .build();
    }

    @Override
    public EventHandler<Long, Paid> eventHandler() {
      return (sum, paid) -> sum + paid.cents();
    }
  }

  @Test
  void grpcAndJavaCallsShareTheirKeys() throws Exception {
    try (MeshCluster mesh =
            MeshCluster.builder()
                .nodes(1)
                .each(
                    (node, index) ->
                        node.host(CONTRACT, Placement.keyed("id").storing(Paid.class), Till::new)
                            .expose(CONTRACT))
                .start();
        LabClient client = new LabClient(mesh.node(0))) {
      assertThat(pay(client, "k", 5).code()).isEqualTo(Code.OK);
      assertThat(pay(client, "k", 5).code()).isEqualTo(Code.OK);
      CompletionStage<Long> repeat =
          mesh.client(CONTRACT)
              .withIdempotencyKey("k")
              .ask(
                  replyTo ->
                      new Pay("a", 5, "", Set.of("x", "y"), Map.of("p", 1, "q", 0), replyTo));
      assertThat(repeat).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(5L);

      Call reused = pay(client, "k", 6);
      assertThat(reused.code()).isEqualTo(Code.INVALID_ARGUMENT);
      assertThat(reused.metadata("mesh-code")).isEqualTo("MESH-IDEMPOTENCY-KEY-REUSED");
      assertThat(pay(client, "x".repeat(256), 5).metadata("mesh-code"))
          .isEqualTo("MESH-BAD-REQUEST");
    }
  }

  private static Call pay(LabClient client, String key, long cents) throws Exception {
    ServiceSchema<?> schema = ServiceSchema.of(ExposedService.of(CONTRACT));
    FileDescriptor file =
        FileDescriptor.buildFrom(
            FileDescriptorProto.parseFrom(schema.fileDescriptors().get(schema.fileName())),
            new FileDescriptor[0],
            true);
    DynamicMessage.Builder request =
        DynamicMessage.newBuilder(file.getServices().get(0).findMethodByName("Pay").getInputType());
    TextFormat.merge(REQUEST + cents, request);
    return client
        .start("till.v1.Till/Pay", DEFAULT, "idempotency-key", key)
        .send(request.build().toByteArray())
        .finish();
  }
}
