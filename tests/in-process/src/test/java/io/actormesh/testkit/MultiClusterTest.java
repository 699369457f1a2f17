package io.actormesh.testkit;

import static io.actormesh.testkit.TwoClusters.setPolicy;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.CallExplanation;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.controller.PolicyOutcome.Status;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.health.HealthResult;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.remote.ClusterCall;
import io.actormesh.runtime.remote.ClusterProtocol;
import io.actormesh.test.OpenSsl;
import io.actormesh.testkit.Depot.Locate;
import io.actormesh.testkit.Depot.Located;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class MultiClusterTest {

  @TempDir private static Path folder;
  private static TwoClusters clusters;

  /** A later version of the contract, with an added field and a removed reply field. */
  sealed interface Evolved {
    record Locate(String text, int added, ActorRef<Place> replyTo) implements Evolved {}

    record Note(int text) implements Evolved {}

    record Place(String cluster, String text) {}
  }

  @BeforeAll
  static void start() throws Exception {
    clusters = new TwoClusters(folder);
    awaitServedBy(Depot.CONTRACT, "west");
  }

  @AfterAll
  static void stop() {
    clusters.close();
  }

  @AfterEach
  void reset() throws Exception {
    setPolicy(clusters.east, "depot", "");
    setPolicy(clusters.west, "depot", "");
    clusters.east.node(0).withdraw("depot").toCompletableFuture().get(30, SECONDS);
    clusters.received.clear();
    awaitServedBy(Depot.CONTRACT, "west");
  }

  private static ServiceClient<Depot.Command> depot() {
    return clusters.east.client(Depot.CONTRACT);
  }

  private static Located locate(ServiceClient<Depot.Command> client) throws Exception {
    return client.<Located>ask(replyTo -> new Locate("Grüße", replyTo)).get(30, SECONDS);
  }

  private static void awaitServedBy(ServiceContract<Depot.Command> contract, String cluster) {
    await()
        .ignoreExceptions()
        .until(() -> locate(clusters.east.client(contract)).cluster(), cluster::equals);
  }

  private static MeshFailure failureOf(CompletableFuture<?> call) throws Exception {
    return (MeshFailure)
        requireNonNull(
            call.handle((reply, failure) -> failure).get(30, SECONDS), "The call succeeded");
  }

  private static MeshFailure locateFailure(ServiceClient<Depot.Command> client) throws Exception {
    return failureOf(client.<Located>ask(replyTo -> new Locate("", replyTo)));
  }

  private static void hostInEast() throws Exception {
    clusters
        .east
        .node(0)
        .host(Depot.CONTRACT, () -> Depot.create("east", clusters.received))
        .toCompletableFuture()
        .get(30, SECONDS);
  }

  @Test
  void callKeepsItsContextInTheOtherCluster() throws Exception {
    TraceContext trace = new TraceContext(1, 2, 3, (byte) 1, "");
    CallContext parent =
        new CallContext(
            "orders",
            "place",
            "ingress@e",
            Priority.HIGH,
            System.nanoTime() + SECONDS.toNanos(15),
            2,
            trace,
            "ann",
            Baggage.EMPTY.with("tenant", "Zoë"));
    CompletableFuture<Located> reply =
        depot()
            .forRequest(MeshRequest.ofContext(parent))
            .ask(replyTo -> new Locate("Grüße", replyTo));

    Located located = reply.get(30, SECONDS);

    assertThat(located)
        .isEqualTo(
            new Located(
                "west",
                "Grüße",
                "cluster@east/orders",
                Priority.HIGH,
                2,
                "ann",
                trace.traceId(),
                Map.of("tenant", "Zoë"),
                located.remainingMillis()));
    assertThat(located.remainingMillis()).isBetween(1L, 15_000L);
  }

  @Tag("full")
  @Test
  void deadlineMayExceedTheMaximumForHttpClients() throws Exception {
    setPolicy(clusters.east, "depot", "deadline = 10 m");

    assertThat(locate(depot()).remainingMillis()).isGreaterThan(300_000);
  }

  @Tag("full")
  @Test
  void callsReturnWhenALocalEndpointAppearsAndLeaveWhenItIsWithdrawn() throws Exception {
    hostInEast();
    for (int i = 0; i < 20; i++) {
      assertThat(locate(depot()).cluster()).isEqualTo("east");
    }

    clusters.east.node(0).withdraw("depot").toCompletableFuture().get(30, SECONDS);

    assertThat(locate(depot()).cluster()).isEqualTo("west");
  }

  @Tag("full")
  @Test
  void remoteClusterIsPreferredToALastResortEndpoint() throws Exception {
    hostInEast();

    clusters.east.node(0).weight("depot", 0).toCompletableFuture().get(30, SECONDS);

    awaitServedBy(Depot.CONTRACT, "west");
  }

  @Tag("full")
  @Test
  void callsFailOverWhileAllLocalEndpointsAreUnhealthy() {
    awaitServedBy(TwoClusters.TWIN, "east");

    clusters.twinHealth = HealthResult.failed("no database");
    awaitServedBy(TwoClusters.TWIN, "west");

    clusters.twinHealth = HealthResult.ok();
    awaitServedBy(TwoClusters.TWIN, "east");
  }

  @Tag("full")
  @Test
  void callsFailOverWhileAllLocalEndpointsAreEjected() throws Exception {
    hostInEast();
    setPolicy(clusters.east, "depot", "ejection { max-share = 1, failures = 1, base-time = 3 s }");

    assertThat(failureOf(depot().<Located>ask(Depot.Crash::new)).code())
        .isEqualTo(FailureCode.SERVICE_FAILED);

    assertThat(locate(depot()).cluster()).isEqualTo("west");
    awaitServedBy(Depot.CONTRACT, "east");
  }

  @Tag("full")
  @Test
  void clustersMayUseDifferentCodecs() throws Exception {
    setPolicy(clusters.east, "depot", "codec = kryo");
    assertThat(locate(depot()).text()).isEqualTo("Grüße");
    depot().tell(new Depot.Note("kryo")).get(30, SECONDS);
    await().until(() -> clusters.received.contains(new Depot.Note("kryo")));
    contractsMayEvolveSeparately();

    setPolicy(clusters.east, "depot", "");
    setPolicy(clusters.west, "depot", "codec = kryo");
    assertThat(locate(depot()).text()).isEqualTo("Grüße");
  }

  @Tag("full")
  @Test
  void changedClientCertificateIsUsedWithoutARestart() throws Exception {
    OpenSsl certificates = clusters.certificates;
    certificates.replace("east.pem", "customer.pem");
    certificates.replace("east.key", "customer.key");
    try {
      await()
          .untilAsserted(
              () ->
                  assertThat(TwoClusters.admin(clusters.east, "/mesh/v1/check"))
                      .contains("not a trusted remote cluster", "customer"));
    } finally {
      certificates.signed("ca", "east", "/CN=east", "subjectAltName=IP:127.0.0.1");
    }

    awaitServedBy(Depot.CONTRACT, "west");
  }

  @Tag("full")
  @Test
  void authorityIsReplacedWithoutARestart() throws Exception {
    OpenSsl certificates = clusters.certificates;
    certificates.authority("next-ca");
    for (String name : List.of("east", "west", "customer")) {
      certificates.signed("next-ca", name, "/CN=" + name, "subjectAltName=IP:127.0.0.1");
    }
    certificates.signed("ca", "retired", "/CN=east", "subjectAltName=IP:127.0.0.1");
    certificates.replace("ca.key", "next-ca.key");
    certificates.replace("ca.pem", "next-ca.pem");

    await()
        .ignoreExceptions()
        .until(
            () -> clusters.requestWest("east", ClusterProtocol.HEALTH_PATH, null).statusCode(),
            status -> status == 200);

    assertThat(clusters.requestWest("retired", ClusterProtocol.HEALTH_PATH, null).statusCode())
        .isEqualTo(403);
    // A restart of west leaves east no connection that was established with the old authority.
    clusters.west.close();
    clusters.west = clusters.startWest();
    awaitServedBy(Depot.CONTRACT, "west");
  }

  @Test
  void failoverDoesNotBypassTheAccessRulesOfTheCallingCluster() throws Exception {
    setPolicy(
        clusters.east, "depot", "access.rules = [{ deny = [\"node:*\"], operations = [locate] }]");

    MeshFailure denied = locateFailure(depot());

    assertThat(denied.code()).isEqualTo(FailureCode.FORBIDDEN);
    assertThat(denied.started()).isEqualTo(Started.NO);
    depot().tell(new Depot.Note("allowed")).get(30, SECONDS);
  }

  @Tag("full")
  @Test
  void splitSendsAShareOfTheCallsToTheOtherCluster() throws Exception {
    hostInEast();
    // West has the opposite rule, which must not send the calls back.
    setPolicy(clusters.west, "depot", "routes = [{ to = cluster/east }]");
    assertThat(
            setPolicy(
                    clusters.east,
                    "depot",
                    "routes = [{ split { cluster/local = 1, cluster/west = 1 } }]")
                .status())
        .isEqualTo(Status.ACCEPTED);

    List<String> servedBy = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      servedBy.add(locate(depot()).cluster());
    }

    assertThat(Collections.frequency(servedBy, "west")).isBetween(20, 80);
  }

  @Tag("full")
  @Test
  void ruleWithoutFallbackPreventsFailover() throws Exception {
    setPolicy(clusters.east, "depot", "routes = [{ to = cluster/local, fallback = none }]");

    assertThat(locateFailure(depot()).code()).isEqualTo(FailureCode.NO_ROUTE);
  }

  @Tag("full")
  @Test
  void failuresKeepTheirCodeAndStartedStatusAndAreNotRepeated() throws Exception {
    MeshFailure rejected = failureOf(depot().<Located>askWithStatus(Depot.Reject::new));
    MeshFailure crashed = failureOf(depot().<Located>ask(Depot.Crash::new));

    assertThat(rejected.code()).isEqualTo(FailureCode.REJECTED);
    assertThat(rejected.detail().message()).isEqualTo("out of stock");
    assertThat(crashed.code()).isEqualTo(FailureCode.SERVICE_FAILED);
    assertThat(crashed.started()).isEqualTo(Started.YES);
    assertThat(clusters.received).hasSize(2);
  }

  @Tag("full")
  @Test
  void limitsOfTheReceivingClusterApply() throws Exception {
    setPolicy(clusters.west, "depot", "throttle { rate = 1, burst = 1 }, max-payload = 1 KiB");

    MeshFailure tooLarge =
        failureOf(depot().<Located>ask(replyTo -> new Locate("x".repeat(2000), replyTo)));
    MeshFailure tooLargeBody =
        failureOf(depot().<Located>ask(replyTo -> new Locate("x".repeat(2 << 20), replyTo)));
    MeshFailure limited =
        await().ignoreExceptions().until(() -> locateFailure(depot()), failure -> true);

    assertThat(tooLarge.code()).isEqualTo(FailureCode.TOO_LARGE);
    assertThat(tooLargeBody.code()).isEqualTo(FailureCode.BODY_TOO_LARGE);
    assertThat(limited.code()).isEqualTo(FailureCode.RATE_LIMIT);
    assertThat(limited.started()).isEqualTo(Started.NO);
    assertThat(limited.retryAfter()).isPresent();
    assertThat(limited.detail().limit().orElseThrow().rate()).isTrue();
  }

  @Tag("full")
  @Test
  void oneWayCallIsDelivered() throws Exception {
    depot().tell(new Depot.Note("hello")).get(30, SECONDS);

    await().until(() -> clusters.received.contains(new Depot.Note("hello")));
  }

  @Tag("full")
  @Test
  void callFailsAtItsDeadline() throws Exception {
    MeshFailure failure =
        failureOf(depot().withDeadline(Duration.ofMillis(500)).<Located>ask(Depot.Hang::new));

    assertThat(failure.code()).isEqualTo(FailureCode.DEADLINE);
  }

  @Tag("full")
  @Test
  void cancellationReachesTheOtherCluster() throws Exception {
    setPolicy(clusters.east, "depot", "deadline = 5 m");
    setPolicy(clusters.west, "depot", "throttle.caller-in-flight = 1");
    CompletableFuture<Located> call = depot().withPriority(Priority.CRITICAL).ask(Depot.Hang::new);
    await().until(() -> !clusters.received.isEmpty());
    assertThat(locateFailure(depot()).code()).isEqualTo(FailureCode.CALLER_LIMIT);

    call.cancel(false);

    awaitServedBy(Depot.CONTRACT, "west");
  }

  @Tag("full")
  @Test
  void contractsMayEvolveSeparately() throws Exception {
    ServiceClient<Evolved> client =
        clusters.east.client(ServiceContract.of("depot", Evolved.class));

    assertThat(
            client
                .<Evolved.Place>ask(replyTo -> new Evolved.Locate("a", 0, replyTo))
                .get(30, SECONDS))
        .isEqualTo(new Evolved.Place("west", "a"));
    assertThat(failureOf(client.<Evolved.Place>ask(to -> new Evolved.Locate("a", 1, to))))
        .hasMessageContainingAll("MESH-INCOMPATIBLE", "$.added");
    assertThat(failureOf(client.tell(new Evolved.Note(1))).code())
        .isEqualTo(FailureCode.INCOMPATIBLE);
  }

  @Tag("full")
  @Test
  void clustersThatNameEachOtherDoNotLoop() throws Exception {
    clusters.west.node(0).withdraw("spare").toCompletableFuture().get(30, SECONDS);

    await()
        .untilAsserted(
            () ->
                assertThat(locateFailure(clusters.east.client(TwoClusters.SPARE)))
                    .hasMessageContainingAll(
                        "MESH-NO-ROUTE", "west/127.0.0.1", "no usable endpoint"));
    // This request simulates a call that was sent before the health check reported the change.
    assertThat(
            clusters
                .requestWest("east", ClusterProtocol.CALL_PATH, encodedCall(TwoClusters.SPARE))
                .body())
        .contains("MESH-NO-ROUTE", "does not fail over again");
  }

  @Tag("full")
  @Test
  void onlyExportedServicesAreServed() throws Exception {
    assertThat(locateFailure(clusters.east.client(TwoClusters.PRIVATE)))
        .hasMessageContaining("not exported");
    assertThat(
            clusters
                .requestWest("east", ClusterProtocol.CALL_PATH, encodedCall(TwoClusters.PRIVATE))
                .body())
        .contains("not exported to cluster east");
    assertThat(TwoClusters.admin(clusters.east, "/mesh/v1/check"))
        .contains("The policy of private names remote cluster west");
  }

  @Tag("full")
  @Test
  void onlyTheConfiguredCertificateMayCallAsACluster() throws Exception {
    byte[] call = encodedCall(Depot.CONTRACT);
    assertThat(clusters.requestWest("east", ClusterProtocol.CALL_PATH, call).statusCode())
        .isEqualTo(200);

    for (String client : Arrays.asList(null, "customer", "unrelated")) {
      assertThat(clusters.requestWest(client, ClusterProtocol.CALL_PATH, call).statusCode())
          .isEqualTo(403);
      assertThat(clusters.requestWest(client, ClusterProtocol.HEALTH_PATH, null).statusCode())
          .isEqualTo(403);
      assertThat(
              clusters
                  .requestWest(
                      client,
                      "/depot/locate",
                      "{\"text\":\"a\"}".getBytes(UTF_8),
                      "Content-Type",
                      "application/json")
                  .body())
          .contains("ingress@node-0");
    }
  }

  @Tag("full")
  @Test
  void malformedCallIsRejected() throws Exception {
    byte[] call = encodedCall(Depot.CONTRACT);

    assertThat(
            clusters.requestWest("east", ClusterProtocol.CALL_PATH, Arrays.copyOf(call, 20)).body())
        .contains("MESH-BAD-REQUEST", "truncated");
    assertThat(
            clusters
                .requestWest(
                    "east", ClusterProtocol.CALL_PATH, Arrays.copyOf(call, call.length - 2))
                .body())
        .contains("MESH-NOT-READABLE");
  }

  @Tag("full")
  @Test
  void remoteCallerMatchesNoRuleForLocalCallers() throws Exception {
    setPolicy(
        clusters.west,
        "depot",
        "access { default = deny, rules = [{ allow = [ingress, \"service:*\", \"node:*\","
            + " \"group:zone:\"] }] }");
    MeshFailure denied = locateFailure(depot());
    assertThat(denied.code()).isEqualTo(FailureCode.FORBIDDEN);
    assertThat(denied).hasMessageContaining("cluster:east/node-0");

    for (String caller : List.of("cluster:east", "cluster:east/node-0", "cluster:*")) {
      setPolicy(
          clusters.west,
          "depot",
          "access { default = deny, rules = [{ allow = [\"" + caller + "\"] }] }");
      assertThat(locate(depot()).cluster()).isEqualTo("west");
    }
  }

  @Tag("full")
  @Test
  void denyRuleExcludesOperationFromRemoteCallers() throws Exception {
    setPolicy(
        clusters.west,
        "depot",
        "access.rules = [{ deny = [\"cluster:*\"], operations = [locate] },"
            + " { allow = [\"cluster:east\"] }]");

    assertThat(locateFailure(depot()).code()).isEqualTo(FailureCode.FORBIDDEN);
  }

  @Tag("full")
  @Test
  void policyThatCannotTakeEffectIsRejected() throws Exception {
    assertThat(
            setPolicy(clusters.east, "depot", "failover.clusters = [wets]").problems().toString())
        .contains("unknown remote cluster wets");
    assertThat(
            setPolicy(clusters.east, "depot", "routes = [{ to = cluster/north }]")
                .problems()
                .toString())
        .contains("unknown remote cluster north");
    assertThat(
            setPolicy(clusters.east, "single", "failover.clusters = [west]").problems().toString())
        .contains("singleton", "stateless");
    assertThat(
            setPolicy(
                    clusters.east,
                    "depot",
                    "routes = [{ when.operation = subscribe, to = cluster/west }]")
                .problems()
                .toString())
        .contains("subscribe", "actor references");
    assertThat(
            setPolicy(clusters.east, "depot", "failover.clusters = [west]").warnings().toString())
        .contains("subscribe", "actor references");
  }

  @Tag("full")
  @Test
  void operationWithActorReferencesStaysLocal() throws Exception {
    assertThat(
            failureOf(
                depot().tell(new Depot.Subscribe(clusters.east.node(0).system().ignoreRef()))))
        .hasMessageContainingAll("MESH-NO-ROUTE", "actor references");
  }

  @Tag("full")
  @Test
  void callToAnotherClusterIsNotHedged() throws Exception {
    setPolicy(clusters.east, "depot", "operations.locate { idempotent = on, hedge-after = p50 }");

    assertThat(locate(depot()).attempt()).isEqualTo(1);
    assertThat(TwoClusters.admin(clusters.east, "/metrics"))
        .contains("mesh_hedges_skipped_total{operation=\"locate\",reason=\"remote_cluster\"");
  }

  @Tag("full")
  @Test
  void explainMetricsAndGraphShowTheRemoteEndpoint() throws Exception {
    String endpoint = "west/127.0.0.1:" + clusters.westPort;
    Locate message = new Locate("", clusters.east.node(0).system().ignoreRef());

    CallExplanation explanation =
        depot().explain(Depot.CONTRACT.operationOf(message), message, CallOptions.DEFAULT);

    assertThat(explanation.route().picked()).isEqualTo(endpoint);
    assertThat(explanation.route().because()).contains("failover.clusters");
    assertThat(TwoClusters.admin(clusters.east, "/metrics")).contains(endpoint);
    assertThat(TwoClusters.admin(clusters.west, "/metrics")).contains("cluster@east/node-0");
    await()
        .untilAsserted(
            () ->
                assertThat(TwoClusters.admin(clusters.east, "/mesh/v1/graph")).contains(endpoint));
  }

  @Tag("full")
  @Test
  void callFailsClearlyWhileTheOtherClusterIsDown() throws Exception {
    clusters.west.close();
    try {
      await()
          .untilAsserted(
              () ->
                  assertThat(locateFailure(depot()))
                      .hasMessageContainingAll(
                          "MESH-NO-ROUTE", "No remote cluster is available", "west/127.0.0.1"));
      assertThat(TwoClusters.admin(clusters.east, "/mesh/v1/check"))
          .contains("of remote cluster west is unavailable");
    } finally {
      clusters.west = clusters.startWest();
    }
  }

  private static byte[] encodedCall(ServiceContract<Depot.Command> contract) {
    Locate message = new Locate("text", clusters.east.node(0).system().ignoreRef());
    Operation<Depot.Command> operation = contract.operationOf(message);
    ByteBuf payload =
        Codecs.cbor().of(operation).encodeRequest(message, ByteBufAllocator.DEFAULT, 1024);
    try {
      OperationKey key =
          new OperationKey(contract.name(), operation.name(), "cbor", operation.schema(), false);
      return new ClusterCall(
              key,
              "orders",
              Duration.ofSeconds(20),
              Priority.NORMAL,
              1,
              null,
              "ann",
              CallValues.NONE,
              false)
          .encode(payload);
    } finally {
      payload.release();
    }
  }
}
