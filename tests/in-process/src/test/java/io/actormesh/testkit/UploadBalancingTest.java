package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.router.cluster.Explanation;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.test.CapturedLogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what node 0 learns from uploads about the two remote endpoints of a service. */
@Tag("full")
class UploadBalancingTest {
  private static final Locker LOCKER = new Locker();
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(3)
            .environment(index -> Map.of("MESH_SERVICES", index > 0 ? "all" : "none"))
            .config("actormesh.services.locker { deadline = 60 s, ejection.failures = 1 }")
            .each((node, index) -> LOCKER.declare(node))
            .start();
    mesh.awaitVisible("locker", 2);
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static ServiceClient<Locker.Command> locker() {
    return mesh.node(0).client(Locker.CONTRACT).asService();
  }

  private static List<Explanation.Candidate> endpoints() {
    var message = new Locker.Echo(1, mesh.node(0).system().ignoreRef());
    return locker().explain(message).route().candidates();
  }

  /** Starts an upload of one byte, which then waits for its end. */
  private static CompletableFuture<Long> startUpload(CompletableFuture<byte[]> end) {
    long before = LOCKER.received.get();
    Source<byte[], NotUsed> file =
        Source.single(new byte[1]).concatLazy(Source.completionStage(end));
    CompletableFuture<Long> reply = locker().ask(to -> new Locker.Post(file, to));
    await().until(() -> LOCKER.received.get() > before);
    return reply;
  }

  @Test
  void uploadsThatWaitForTheirCallersAreNoLoad() throws Exception {
    CompletableFuture<byte[]> end = new CompletableFuture<>();
    List<CompletableFuture<Long>> uploads = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      uploads.add(startUpload(end));
    }

    // The reply carries a load report, which may still count its own call.
    locker().<Long>ask(to -> new Locker.Echo(1, to)).get(30, SECONDS);
    assertThat(endpoints().stream().mapToDouble(Explanation.Candidate::calls).sum()).isLessThan(4);

    end.complete(new byte[1]);
    assertThat(uploads)
        .allSatisfy(each -> assertThat(each).succeedsWithin(30, SECONDS).isEqualTo(2L));
  }

  @Test
  void uploadThatUsesUpItsDeadlineEjectsNoEndpoint() {
    // The first stream loads many classes, which must not use up the short deadline.
    assertThat(startUpload(CompletableFuture.completedFuture(new byte[1])))
        .succeedsWithin(30, SECONDS);
    try (var logs = CapturedLogs.of("io.actormesh.runtime.node").start()) {
      CompletableFuture<Long> reply =
          locker()
              .withDeadline(Duration.ofSeconds(4))
              .ask(to -> new Locker.Hang(true, Source.never(), to));

      assertThat(reply)
          .failsWithin(30, SECONDS)
          .withThrowableThat()
          .withCauseInstanceOf(DeadlineExceeded.class);
      assertThat(logs.messages()).noneMatch(message -> message.startsWith("Ejected endpoint"));
    }
  }
}
