package io.actormesh.it;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests uploads to a node whose release does not postpone their deadlines. */
@Tag("full")
@JvmMeshTest(value = AdderNode.class, seeds = 1)
@StartsJvms
class UploadReleaseTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static CompletableFuture<Long> sum(MeshNode node, Source<Long, NotUsed> numbers) {
    return node.client(AdderNode.CONTRACT).asService().ask(to -> new AdderNode.Sum(numbers, to));
  }

  @Test
  @UsesRelease("73f62d39")
  @Timeout(value = 15, unit = MINUTES)
  void earlierReleaseServesAnUploadAndEnforcesItsDeadline(JvmMesh mesh, EarlierRelease release) {
    mesh.node("earlier").jvm(release.jvmOptionsFor(AdderNode.class)).launch().awaitReady(TIMEOUT);
    var config = ConfigFactory.parseString("actormesh.services.adder.deadline = 3 s");
    try (MeshNode node =
        Driver.start(mesh, MeshNode.builder(), "none", config.withFallback(ConfigFactory.load()))) {
      await()
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .until(() -> sum(node, Source.single(7L)).get() == 7);

      assertThat(sum(node, Source.never()))
          .failsWithin(60, SECONDS)
          .withThrowableThat()
          .withCauseInstanceOf(DeadlineExceeded.class);
    }
  }
}
