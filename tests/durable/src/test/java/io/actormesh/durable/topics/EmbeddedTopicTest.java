package io.actormesh.durable.topics;

import static io.actormesh.fixtures.TopicMesh.NEWS;
import static io.actormesh.fixtures.TopicMesh.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Inbox;
import io.actormesh.fixtures.TopicMesh;
import io.actormesh.fixtures.TopicMesh.Note;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.node.MeshNode;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a topic on a single node with the embedded database. */
@Tag("extended")
class EmbeddedTopicTest {

  private final Inbox mail = new Inbox("mail");

  @TempDir private Path folder;

  private MeshNode start(String services) {
    return MeshNode.builder()
        .host(NEWS)
        .host(mail.contract, mail::create)
        .subscribe(Subscription.fromNow(NEWS, mail.contract), TopicMesh::put)
        .config(
            ConfigFactory.parseMap(
                Map.of(
                    "actormesh.state.directory", folder.toString(),
                    "actormesh.warm-up", "0s",
                    "actormesh.services.news.deadline", "20s")))
        .environment(
            Map.of(
                "MESH_PORT", "0",
                "MESH_HTTP_PORT", "0",
                "MESH_ADMIN_PORT", "0",
                "MESH_SERVICES", services))
        .start();
  }

  @Test
  void closedNodeHasReleasedItsDatabaseFile() throws Exception {
    start("news").close();

    try (FileChannel file =
        FileChannel.open(
            folder.resolve("actormesh/127.0.0.1-0/state.mv.db"), StandardOpenOption.WRITE)) {
      assertThat(file.tryLock()).isNotNull();
    }
  }

  @Tag("full")
  @Test
  void subscriptionCollectsMessagesAcrossRestartsWhileItsServiceIsExcluded() throws Exception {
    try (MeshNode node = start("news,mail")) {
      node.asService().publisher(NEWS).publish("key", new Note("first")).get(30, SECONDS);
      eventually(() -> assertThat(mail.received("")).containsOnly("first"));
    }
    try (MeshNode node = start("news")) {
      node.asService().publisher(NEWS).publish("key", new Note("second")).get(30, SECONDS);
    }
    assertThat(mail.received("")).containsOnly("first");

    try (MeshNode node = start("news,mail")) {
      assertThat(node.ready()).isTrue();
      eventually(() -> assertThat(mail.received("")).containsOnly("first", "second"));
    }
  }
}
