package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.host.instance.LocalRoundTrips;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.AwkwardValues.Sample;
import io.actormesh.testkit.AwkwardValues.Value;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the outcomes of local and remote calls that carry {@link AwkwardValues}. */
@Tag("full")
class CallParityTest {

  sealed interface Command {}

  record Put(Value value, ActorRef<String> replyTo) implements Command {}

  record Get(Sample sample, ActorRef<Value> replyTo) implements Command {}

  record Upload(Source<Value, NotUsed> values, ActorRef<String> replyTo) implements Command {}

  record Download(Sample sample, ActorRef<Source<Value, NotUsed>> replyTo) implements Command {}

  /** The part of a call that carries the value. */
  private enum Part {
    MESSAGE,
    REPLY,
    REQUEST_STREAM,
    REPLY_STREAM
  }

  private static final String FAILED = "failed: ";

  /** One service for each codec. */
  private static final List<ServiceContract<Command>> CONTRACTS =
      List.of(ServiceContract.of("cbor", Command.class), ServiceContract.of("kryo", Command.class));

  private static MeshCluster start(int nodes, String config) {
    return MeshCluster.builder()
        .nodes(nodes)
        .config(
            """
                actormesh.services.cbor { codec = cbor, max-payload = 64 KiB }
                actormesh.services.kryo { codec = kryo, max-payload = 64 KiB }
                """
                + config)
        .each(
            (node, index) -> {
              if (index == 0) {
                CONTRACTS.forEach(contract -> node.host(contract, CallParityTest::service));
              }
            })
        .start();
  }

  private static Behavior<Command> service() {
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof Put put) {
            put.replyTo().tell(put.value().toString());
          } else if (message instanceof Get get) {
            get.replyTo().tell(get.sample().value.get());
          } else if (message instanceof Download download) {
            download.replyTo().tell(Source.single(download.sample().value.get()));
          } else if (message instanceof Upload upload) {
            var unused =
                upload
                    .values()
                    .runWith(Sink.<Value>head(), context.getSystem())
                    .handle(
                        (value, failure) -> failure == null ? value.toString() : describe(failure))
                    .thenAccept(upload.replyTo()::tell);
          }
          return Behaviors.same();
        });
  }

  private static String describe(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof MeshFailure mesh) {
        return FAILED + mesh.code();
      }
    }
    return failure.toString();
  }

  /** Returns the text that the receiver of the value sees, or the code of the failure. */
  private static String outcome(
      MeshNode caller, ServiceContract<Command> contract, Part part, Sample sample)
      throws Exception {
    var client = caller.asService().client(contract);
    CompletionStage<?> result =
        switch (part) {
          case MESSAGE -> client.<String>ask(r -> new Put(sample.value.get(), r));
          case REPLY -> client.<Value>ask(r -> new Get(sample, r));
          case REQUEST_STREAM ->
              client.<String>ask(r -> new Upload(Source.single(sample.value.get()), r));
          case REPLY_STREAM ->
              client
                  .<Source<Value, NotUsed>>ask(r -> new Download(sample, r))
                  .thenCompose(values -> values.runWith(Sink.<Value>head(), caller.system()));
        };
    try {
      return result.toCompletableFuture().get(30, SECONDS).toString();
    } catch (ExecutionException e) {
      return describe(e);
    }
  }

  @Test
  void strictLocalCallHasTheOutcomeOfRemoteCall() throws Exception {
    SoftAssertions softly = new SoftAssertions();
    try (MeshCluster mesh = start(2, "")) {
      for (ServiceContract<Command> contract : CONTRACTS) {
        for (Sample sample : Sample.values()) {
          for (Part part : Part.values()) {
            String label = contract.name() + " " + part + " " + sample;
            String remote = outcome(mesh.node(1), contract, part, sample);
            String local = outcome(mesh.node(0), contract, part, sample);

            if (sample.received == null) {
              softly
                  .assertThat(remote)
                  .as(label)
                  .matches(FAILED + ".*(SERIALIZABLE|READABLE|TOO_LARGE)");
            } else {
              softly.assertThat(remote).as(label).isEqualTo(sample.received);
            }
            // The host decodes a local reply, so it reports a reply that cannot be read.
            boolean unreadableReply =
                part == Part.REPLY && sample == Sample.REJECTED_BY_CONSTRUCTOR;
            softly
                .assertThat(local)
                .as(label)
                .isEqualTo(unreadableReply ? FAILED + "REPLY_NOT_SERIALIZABLE" : remote);
          }
        }
      }
    }
    softly.assertAll();
  }

  @Test
  void unserializedLocalCallHasTheRemoteOutcomeOfLosslessValue() throws Exception {
    try (MeshCluster mesh = start(1, "actormesh-testkit.serialize-local-calls = off")) {
      for (Sample sample : Sample.values()) {
        for (Part part : sample.lossless ? List.of(Part.values()) : List.<Part>of()) {
          assertThat(outcome(mesh.node(0), CONTRACTS.get(0), part, sample))
              .as("%s %s", part, sample)
              .isEqualTo(sample.received);
        }
      }
    }
  }

  @Test
  void warnModeOnlyLogsValuesThatNeedOneNode() throws Exception {
    CapturedLogs log = CapturedLogs.of(LocalRoundTrips.class).start();
    try (log;
        MeshCluster mesh = start(1, "actormesh-testkit.serialize-local-calls = warn")) {
      MeshNode node = mesh.node(0);
      for (Part part : Part.values()) {
        assertThat(outcome(node, CONTRACTS.get(0), part, Sample.ENTITY_PROXY)).contains("Ann");
        assertThat(outcome(node, CONTRACTS.get(0), part, Sample.OVERRIDING_SUBCLASS))
            .contains("Bo");
        assertThat(outcome(node, CONTRACTS.get(1), part, Sample.TRANSIENT_FIELD))
            .isEqualTo("token=t");
      }
      assertThat(
              node.asService()
                  .client(CONTRACTS.get(0))
                  .<Value>ask(r -> new Get(Sample.ANONYMOUS_MEMBER, r))
                  .get(30, SECONDS))
          .isExactlyInstanceOf(AwkwardValues.Coupon.class);
    }
    List<String> warnings = log.messages();
    assertThat(warnings).hasSize(2 * Part.values().length);
    assertThat(warnings.get(0)).contains("message of cbor/put", "customer", "including(");
    assertThat(warnings.get(1)).contains("message of kryo/put", "Session.token");
  }
}
