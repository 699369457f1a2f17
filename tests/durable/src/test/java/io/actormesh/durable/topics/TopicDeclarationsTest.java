package io.actormesh.durable.topics;

import static io.actormesh.fixtures.TopicMesh.NEWS;
import static io.actormesh.fixtures.TopicMesh.admin;
import static io.actormesh.fixtures.TopicMesh.eventually;
import static io.actormesh.fixtures.TopicMesh.failure;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Inbox;
import io.actormesh.fixtures.TopicMesh;
import io.actormesh.fixtures.TopicMesh.Note;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.controller.PolicyOutcome;
import io.actormesh.runtime.events.Publisher;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests invalid and conflicting declarations of topics, and their access rules. */
@MeshTest(
    nodes = 2,
    config =
        """
        actormesh.services {
          default { access.default = deny, deadline = 20 s }
          news.access.rules = [
            { allow = ["service:mail"], operations = [subscribe] }
            { allow = [anyone], operations = [publish] }
          ]
          parcels.access.default = allow
          unhosted.deadline = 500 ms
        }
        """)
@Tag("full")
class TopicDeclarationsTest {

  interface Old {
    sealed interface Parcel {}

    record Sent(String id) implements Old.Parcel {}
  }

  interface Current {
    sealed interface Parcel {}

    record Sent(String id, String carrier) implements Current.Parcel {}
  }

  interface Future {
    sealed interface Parcel {}

    record Sent(String id, String carrier, int grams) implements Future.Parcel {}

    record Lost(String id) implements Future.Parcel {}
  }

  interface Conflicting {
    record Note(int text) {}
  }

  private static final Topic<Note> SECRETS = Topic.of("secrets", Note.class);
  private static final Inbox MAIL = new Inbox("mail");
  private static final Inbox STRANGER = new Inbox("stranger");

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(NEWS.withRetention(Duration.ofDays(1 + index)));
    if (index == 0) {
      node.host(Topic.of("parcels", Old.Parcel.class)).host(SECRETS);
      return;
    }
    node.host(MAIL.contract, MAIL::create)
        .host(STRANGER.contract, STRANGER::create)
        .expose(MAIL.contract)
        .subscribe(Subscription.fromNow(NEWS, MAIL.contract), TopicMesh::put)
        .subscribe(Subscription.fromNow(NEWS, STRANGER.contract), TopicMesh::put)
        .subscribe(
            Subscription.fromNow(Topic.of("unhosted", Note.class), MAIL.contract), TopicMesh::put)
        .subscribe(
            Subscription.fromNow(Topic.of("parcels", Note.class), STRANGER.contract),
            TopicMesh::put)
        .subscribe(
            Subscription.fromNow(Topic.of("parcels", Current.Parcel.class), MAIL.contract),
            (message, mail) ->
                mail.<Done>askWithStatus(r -> new Inbox.Put("", message.value().toString(), r)));
  }

  private static void awaitFinding(MeshCluster mesh, String... parts) {
    eventually(
        () -> assertThat(admin(mesh.node(0), "GET", "/mesh/v1/check").body()).contains(parts));
  }

  @Test
  void topicWithoutHostIsReportedToPublishersAndSubscribers(MeshCluster mesh) throws Exception {
    MeshFailure failure =
        failure(mesh.publisher(Topic.of("unhosted", Note.class)).publish(new Note("a")));

    assertThat(failure.code()).isEqualTo(FailureCode.NO_ROUTE);
    assertThat(failure).hasMessageContainingAll("topic 'unhosted'", "MeshNodeBuilder.host");
    awaitFinding(mesh, "subscription mail-from-unhosted", "hosts the topic 'unhosted'");
  }

  @Test
  void serviceIsNotATopic(MeshCluster mesh) throws Exception {
    assertThat(failure(mesh.publisher(Topic.of("stranger", Note.class)).publish(new Note("a"))))
        .hasMessageContaining("'stranger' is a service, not a topic");
  }

  @Test
  void conflictingMessageTypesAreRejected(MeshCluster mesh) throws Exception {
    MeshFailure field =
        failure(
            mesh.publisher(Topic.of("news", Conflicting.Note.class))
                .publish(new Conflicting.Note(1)));
    MeshFailure name =
        failure(mesh.publisher(Topic.of("news", Old.Sent.class)).publish(new Old.Sent("p")));

    assertThat(field.code()).isEqualTo(FailureCode.INCOMPATIBLE);
    assertThat(field).hasMessageContainingAll("message.text is string", "int");
    assertThat(name).hasMessageContainingAll("[note]", "[sent]");
    awaitFinding(mesh, "subscription stranger-from-parcels", "[parcel]");
  }

  @Test
  void conflictingRetentionsAreReported(MeshCluster mesh) {
    awaitFinding(mesh, "different retentions", "PT24H", "PT48H");
  }

  @Test
  void olderHostPreservesNewFieldsAndUnknownValuesFailOnlyTheirKeys(MeshCluster mesh)
      throws Exception {
    Publisher<Future.Parcel> publisher = mesh.publisher(Topic.of("parcels", Future.Parcel.class));

    publisher.publish("p1", new Future.Lost("p1")).get(30, SECONDS);
    publisher.publish("p2", new Future.Sent("p2", "post", 0)).get(30, SECONDS);
    publisher.publish("p3", new Future.Sent("p3", "post", 20)).get(30, SECONDS);

    eventually(() -> assertThat(MAIL.received("Sent")).containsOnly("Sent[id=p2, carrier=post]"));
    eventually(
        () ->
            assertThat(admin(mesh.node(0), "GET", "/mesh/v1/consumers/mail-from-parcels").body())
                .containsIgnoringCase("lost")
                .contains("p1", "Deploy a version of mail", "p3", "grams"));
  }

  @Test
  void accessRulesApplyToPublishersAndSubscribers(MeshCluster mesh) throws Exception {
    mesh.publisher(NEWS).publish(new Note("allowed")).get(30, SECONDS);

    eventually(() -> assertThat(MAIL.received("allowed")).isNotEmpty());
    awaitFinding(mesh, "subscription stranger-from-news", "MESH-FORBIDDEN");
    assertThat(STRANGER.received("")).isEmpty();
    assertThat(failure(mesh.publisher(SECRETS).publish(new Note("a"))).code())
        .isEqualTo(FailureCode.FORBIDDEN);
  }

  @Test
  void subscriptionPausesWhileNoRuleAllowsIt(MeshCluster mesh) throws Exception {
    Publisher<Note> publisher = mesh.publisher(NEWS);
    publisher.publish(new Note("granted")).get(30, SECONDS);
    eventually(() -> assertThat(MAIL.received("granted")).isNotEmpty());

    setRules(mesh, "access.rules = [{ allow = [anyone], operations = [publish] }]");
    try {
      publisher.publish(new Note("revoked")).get(30, SECONDS);
      eventually(
          () ->
              assertThat(admin(mesh.node(0), "GET", "/mesh/v1/consumers/mail-from-news").body())
                  .containsPattern("\"runningOn\" ?: ?\\[ ?]"));
      assertThat(MAIL.received("revoked")).isEmpty();
    } finally {
      setRules(mesh, "access.dry-run = off");
    }
    eventually(() -> assertThat(MAIL.received("revoked")).hasSize(1));
  }

  private static void setRules(MeshCluster mesh, String settings) throws Exception {
    PolicyChange change =
        new PolicyChange("news", settings, false, PolicyChange.ANY, "test", Duration.ofSeconds(10));
    assertThat(mesh.node(0).controller().change(change).toCompletableFuture().get(30, SECONDS))
        .extracting(PolicyOutcome::status)
        .isEqualTo(PolicyOutcome.Status.ACCEPTED);
  }

  @Test
  void sizeOfMessagesAndKeysIsLimited(MeshCluster mesh) throws Exception {
    Publisher<Note> publisher = mesh.publisher(NEWS);
    Note largest = new Note("x".repeat(Topic.MAX_MESSAGE_BYTES - 1000));

    publisher.publish("k".repeat(128), largest).get(30, SECONDS);

    eventually(() -> assertThat(MAIL.received("xxx").isEmpty()).isFalse());
    assertThat(failure(publisher.publish(new Note("x".repeat(Topic.MAX_MESSAGE_BYTES)))))
        .hasMessageContainingAll("MESH-TOO-LARGE", "262144");
    assertThat(failure(publisher.publish("k".repeat(129), new Note("a"))))
        .hasMessageContainingAll("MESH-BAD-REQUEST", "orderingKey", "128");
    assertThat(failure(publisher.publish("", new Note("a")))).hasMessageContaining("orderingKey");
  }

  @Test
  void topicsAndRelaysAreListedAsServicesButHaveNoHttpRoutes(MeshCluster mesh) throws Exception {
    var openApi =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(mesh.uri(mesh.node(1), "/openapi.json")).build(),
                HttpResponse.BodyHandlers.ofString());

    assertThat(openApi.body()).contains("/mail/put").doesNotContain("news");
    assertThat(admin(mesh.node(0), "GET", "/mesh/v1/services").body())
        .contains("\"news\"", "\"mail-from-news\"");
  }

  @Test
  void invalidDeclarationsAreReportedTogether() {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .host(MAIL.contract, MAIL::create)
            .host(Topic.of("mail", Note.class))
            .subscribe(Subscription.fromNow(NEWS, MAIL.contract), TopicMesh::put)
            .subscribe(Subscription.fromBeginning(NEWS, MAIL.contract), TopicMesh::put)
            .subscribe(Subscription.fromNow(NEWS, STRANGER.contract), TopicMesh::put);

    assertThatThrownBy(builder::start)
        .hasMessageContainingAll(
            "a service named mail",
            "a subscription named mail-from-news",
            "service stranger is not hosted");
    assertThatThrownBy(() -> NEWS.withRetention(Duration.ZERO)).hasMessageContaining("retention");
    assertThatThrownBy(
            () -> Subscription.fromNow(Topic.of("n".repeat(60), Note.class), MAIL.contract))
        .hasMessageContaining("at most 63");
  }
}
