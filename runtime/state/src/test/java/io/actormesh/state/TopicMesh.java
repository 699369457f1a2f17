package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.awaitility.core.ThrowingRunnable;

/** The message type and the helpers that the tests of topics share. */
final class TopicMesh {

  record Note(String text) {}

  static final Topic<Note> NEWS = Topic.of("news", Note.class);

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private TopicMesh() {}

  /** Passes a message to an inbox, and leaves an error reply wrapped in its {@code StatusReply}. */
  static CompletionStage<?> put(Event<Note> message, ServiceClient<Inbox.Command> inbox) {
    return inbox.<StatusReply<Done>>ask(
        replyTo -> new Inbox.Put(message.key(), message.value().text(), replyTo));
  }

  static void eventually(ThrowingRunnable assertion) {
    await().atMost(60, SECONDS).untilAsserted(assertion);
  }

  static MeshFailure failure(CompletableFuture<?> call) throws Exception {
    Throwable failure = call.handle((reply, thrown) -> thrown).get(60, SECONDS);
    assertThat(failure).isInstanceOf(MeshFailure.class);
    return (MeshFailure) Objects.requireNonNull(failure);
  }

  static HttpResponse<String> admin(MeshNode node, String method, String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.adminPort() + path))
            .timeout(Duration.ofSeconds(30))
            .method(method, BodyPublishers.noBody())
            .build();
    return HTTP.send(request, BodyHandlers.ofString());
  }
}
