package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.FAILED;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.meshctl.CommandEnvironment;
import io.actormesh.meshctl.Meshctl;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.FailedPage;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.throttle.Rate;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Manages lanes and failed instances in Java, over HTTP and with meshctl, through node 0, which
 * hosts nothing. Each test has its own lanes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class LaneInterfacesTest {
  record Job() {}

  record Ping(ActorRef<Done> replyTo) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final LaneLimits DECLARED = LaneLimits.concurrency(32);
  private static final Topic<Job> NEWS = Topic.of("news", Job.class);
  private static final ServiceContract<Ping> READER =
      ServiceContract.builder("reader", Ping.class).build();
  private static final Subscription<Job, Ping> READING =
      Subscription.fromBeginning(NEWS, READER).withLanes("/", DECLARED);

  private final Set<String> healthy = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
  private final HttpClient http = HttpClient.newHttpClient();

  private final Workflow<Job> hooks = posting("hooks").retries(ofMillis(1)).lanes(DECLARED).build();
  private final Workflow<Job> startOnly =
      posting("start-only").retries(ofDays(1)).lanes(DECLARED).build();
  private final Workflow<Job> guarded =
      posting("guarded").retries(ofMillis(1)).lanes(DECLARED).build();
  private final Workflow<Job> daily = posting("daily").retries(ofDays(1)).lanes(DECLARED).build();
  private final Workflow<Job> plain = posting("plain").build();
  private final Workflow<Job> limited =
      posting("limited")
          .retries(ofMillis(1))
          .giveUpAfter(ofDays(9), (job, run) -> completedFuture(job))
          .build();

  private MeshCluster mesh;
  private WorkflowClient<Job> jobs;

  /** Starts the database and returns its settings. The default is the embedded H2 database. */
  String startDatabase() throws Exception {
    return "";
  }

  void stopDatabase() {}

  private WorkflowBuilder<Job> posting(String name) {
    return Workflow.builder(name, Job.class)
        .step(
            "post",
            (job, run) -> {
              attempts.merge(run.id(), 1, Integer::sum);
              if (!healthy.contains(run.id())) {
                throw new IOException("down\0\u001b[2J");
              }
              return completedFuture(job);
            });
  }

  @BeforeAll
  void start() throws Exception {
    String settings =
        """
        actormesh.keyed.partitions = 4
        actormesh.services.default.deadline = 30 s
        actormesh.ingress.access.rules = [{ deny = [anyone], routes = ["limited/*", "guarded/lane-resume"] }]
        actormesh.services.guarded.access.rules = [
          { deny = [anyone], operations = [lane-limit] }
          { deny = ["identity:mallory"] }
        ]
        actormesh.services.news.access.rules = [
          { allow = ["identity:ops"], operations = ["lanes.*"] }
          { allow = ["identity:audit"], operations = ["lanes.read"] }
          { allow = ["service:reader"], operations = [subscribe] }
          { deny = ["identity:audit", "identity:ann"] }
        ]
        """;
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(settings + startDatabase())
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.expose(hooks)
                        .exposeLanes(hooks)
                        .exposeLanes(guarded)
                        .exposeLanes(limited)
                        .expose(startOnly)
                        .expose(plain);
                  } else {
                    List.of(hooks, startOnly, guarded, daily, plain, limited).forEach(node::host);
                    node.host(NEWS)
                        .host(READER, Behaviors::ignore)
                        .subscribe(READING, (message, clients) -> completedFuture(Done.done()));
                  }
                })
            .start();
    jobs = hooks.client(mesh);
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
    stopDatabase();
  }

  @Test
  void pausedLaneKeepsItsJobsUntilItResumes() throws Exception {
    Lane lane = jobs.lane("paused");
    LaneLimits slow = LaneLimits.concurrency(2).withRate(Rate.perSecond(50));
    assertThat(get(lane.pause()).paused()).isTrue();
    assertThat(get(lane.limit(slow)))
        .extracting(LaneStatus::limits, LaneStatus::customLimits)
        .containsExactly(slow, true);
    healthy.add("paused");

    // The instance has the name of its lane.
    get(jobs.start("paused", new Job(), "paused"));

    eventually(() -> assertThat(get(lane.status()).waiting()).isOne());
    assertThat(attempts).doesNotContainKey("paused");
    assertThat(get(lane.resetLimit()).limits()).isEqualTo(DECLARED);
    assertThat(get(lane.resume()).paused()).isFalse();
    assertThat(phase(jobs, "paused")).isEqualTo(COMPLETED);
  }

  @Test
  void failedInstancesAreListedInPagesUntilTheyAreRetriedCanceledOrErased() throws Exception {
    for (String id : List.of("p-3", "p-1", "p-2", "p-4")) {
      fail("pages", id);
    }

    FailedPage first = get(jobs.failed("pages", 3));
    FailedPage second = get(jobs.failed("pages", 3, first.next().orElseThrow()));

    assertThat(first.instances())
        .extracting(FailedInstance::id)
        .containsExactly("p-3", "p-1", "p-2");
    assertThat(second.next()).isEmpty();
    assertThat(second.instances())
        .singleElement()
        .satisfies(
            it -> {
              assertThat(it)
                  .extracting(FailedInstance::id, FailedInstance::step, FailedInstance::attempts)
                  .containsExactly("p-4", "post", 2);
              assertThat(it.error()).startsWith("down");
            });
    healthy.add("p-1");
    get(jobs.retry("p-1"));
    get(jobs.cancel("p-2", "obsolete"));
    mesh.awaitConsumers("hooks.workflow-steps");
    assertThat(run("entities", "erase", "hooks", "p-3")).startsWith("0");
    assertThat(get(jobs.failed("pages", 3)).instances())
        .extracting(FailedInstance::id)
        .containsExactly("p-4");
    assertThat(get(jobs.lane("pages").status()).failed()).isOne();
  }

  @Test
  void bulkRetryRetriesEachInstanceOfItsLaneOnceEvenIfItFailsAgain() throws Exception {
    List<String> ids = IntStream.range(0, 100).mapToObj(i -> "b-" + i).toList();
    for (var start : ids.stream().map(id -> jobs.start(id, new Job(), "bulk")).toList()) {
      get(start);
    }
    fail("other", "b-other");
    eventually(() -> assertThat(get(jobs.lane("bulk").status()).failed()).isEqualTo(100));

    assertThat(get(jobs.retryFailed("bulk"))).isEqualTo(100);

    eventually(() -> assertThat(ids).allMatch(id -> attempts.getOrDefault(id, 0) >= 4));
    mesh.advance(Duration.ofMinutes(1));
    eventually(() -> assertThat(get(jobs.lane("bulk").status()).failed()).isEqualTo(100));
    assertThat(ids).allMatch(id -> attempts.getOrDefault(id, 0) == 4);
    assertThat(attempts).containsEntry("b-other", 2);
  }

  @Test
  void instanceCanBeRetriedInBulkAgainAsSoonAsItHasFailedAgain() throws Exception {
    fail("again", "again");
    for (int round = 2; round <= 3; round++) {
      assertThat(get(jobs.retryFailed("again"))).isOne();
      assertThat(phase(jobs, "again")).isEqualTo(FAILED);
      assertThat(attempts).containsEntry("again", 2 * round);
    }
  }

  @Test
  void httpManagesALaneWithAnyName() throws Exception {
    String name = "a%2F%C3%BC%20%22%3F";
    String lane = "/hooks/-/lanes/" + name;
    String limits = "{\"concurrency\":2,\"rate\":{\"permits\":50,\"period\":\"PT1S\",\"burst\":1}}";
    assertThat(send("PUT", lane + "/limits", limits))
        .startsWith("200")
        .contains(limits, "\"name\":\"a/ü \\\"?\"");
    assertThat(send("POST", lane + "/pause", "")).contains("\"paused\":true");
    assertThat(send("POST", lane + "/resume", "")).contains("\"paused\":false");
    assertThat(send("PUT", lane + "/limits", "{\"concurrency\":3}")).contains("\"concurrency\":3");
    assertThat(send("DELETE", lane + "/limits", "")).contains("\"customLimits\":false");
    assertThat(send("PUT", "/hooks/h-1?lane=" + name, "{}")).startsWith("202");
    assertThat(phase(jobs, "h-1")).isEqualTo(FAILED);

    assertThat(send("GET", lane, "")).contains("\"failed\":1");
    assertThat(send("GET", lane + "/failed", "")).contains("\"id\":\"h-1\"");
    assertThat(send("POST", "/hooks/h-1/retry", "")).startsWith("200");
    assertThat(phase(jobs, "h-1")).isEqualTo(FAILED);
    healthy.add("h-1");
    assertThat(send("POST", lane + "/failed/retry", "")).isEqualTo("202 {\"count\":1}");
    assertThat(phase(jobs, "h-1")).isEqualTo(COMPLETED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | /hooks/-/lanes/x/failed?limit=0      |                   | 400 | limit: 0
          GET  | /hooks/-/lanes/x/failed?cursor=x     |                   | 400 | cursor is invalid
          PUT  | /hooks/-/lanes/x/limits              | {"concurrency":0} | 400 | concurrency
          PUT  | /hooks/-/lanes/x/limits              | null              | 400 | MESH-BAD-REQUEST
          PUT  | /hooks/-/lanes/x/limits              | {"concurrency":1,"rate":{"permits":1,"period":"P999999D","burst":1}} | 400 | rate
          PUT  | /hooks/x?lane=                       | {}                | 400 | lane
          POST | /start-only/-/lanes/x/pause          |                   | 404 | MESH
          GET  | /start-only/-/lanes/x/failed         |                   | 404 | MESH
          POST | /start-only/lane-pause               | {"id":"x"}        | 405 | MESH
          POST | /plain/x/retry                       |                   | 404 | MESH
          PUT  | /guarded/x                           | {}                | 404 | MESH
          PUT  | /guarded/-/lanes/x/limits            | {"concurrency":9} | 403 | MESH-FORBIDDEN
          POST | /guarded/-/lanes/x/resume            |                   | 40  | MESH-
          GET  | /limited/-/lanes/default/failed      |                   | 40  | MESH-
          """)
  void httpRefuses(String method, String path, String body, String status, String text)
      throws Exception {
    assertThat(send(method, path, body == null ? "" : body)).startsWith(status).contains(text);
  }

  @Test
  void invalidRequestsNameTheirProblem() throws Exception {
    assertThat(send("GET", "/hooks/-/lanes/" + "x".repeat(101), ""))
        .startsWith("400")
        .contains("1 to 100");
    assertThatThrownBy(() -> get(plain.client(mesh).lane("x").pause()))
        .hasMessageContaining("has no lanes");
    assertThatThrownBy(() -> MeshNode.builder().exposeLanes(plain))
        .hasMessageContaining("neither lanes nor retries");
    assertThat(run("lanes", "limit", "hooks", "x", "--concurrency=1", "--rate=5"))
        .contains("/s, /min");
    assertThat(run("lanes", "pause", "hooks", "")).contains("lane has 0 characters");
    assertThat(run("lanes", "list", "hoks"))
        .contains("Unknown workflow or consumer", "hooks")
        .doesNotStartWith("0");
    mesh.awaitConsumers(READING.name());
    assertThat(run("lanes", "pause", READING.name(), "a/b")).contains("before the separator '/'");
    assertThatThrownBy(() -> get(mesh.as("ops").lane(READING, "a/b").limit(DECLARED)))
        .hasMessageContaining("before the separator '/'");
    assertThat(run("workflows", "retry-failed", "hooks", "--lane="))
        .contains("either --lane or --all");
  }

  @Test
  void changeOfLimitsFailsIfTheyHaveAnotherRevision() {
    String seen = "--if-revision=declared-32";
    for (int repetition = 0; repetition < 2; repetition++) {
      assertThat(run("lanes", "limit", "hooks", "r", "--concurrency=2", seen)).startsWith("0");
    }

    assertThat(run("lanes", "limit", "hooks", "r", "--concurrency=3", seen))
        .contains("changed to a concurrency of 2");
    assertThat(run("lanes", "reset", "hooks", "r", seen)).doesNotStartWith("0");
    assertThat(run("lanes", "reset", "hooks", "r", "--if-revision=custom-2")).contains("declared");
  }

  @Test
  void ruleForAWholeWorkflowCoversItsLanes() throws Exception {
    WorkflowClient<Job> denied = guarded.client(mesh.as("mallory"));
    assertThatThrownBy(() -> get(denied.lane("x").pause())).hasMessageContaining("MESH-FORBIDDEN");
    assertThatThrownBy(() -> get(denied.failed("x", 1))).hasMessageContaining("MESH-FORBIDDEN");
    assertThat(get(guarded.client(mesh.as("ann")).lane("x").status()).paused()).isFalse();
  }

  @Test
  void laneOfASubscriptionNeedsARuleOfItsTopic() throws Exception {
    LaneLimits slow = LaneLimits.concurrency(1).withRate(Rate.perSecond(3));
    mesh.awaitConsumers(READING.name());
    assertThat(get(mesh.as("ops").lane(READING, "ann").limit(slow)).limits()).isEqualTo(slow);
    assertThat(run("lanes", "pause", READING.name(), "ann"))
        .containsPattern("ann .* custom +paused");

    Lane audited = mesh.as("audit").lane(READING, "ann");

    assertThat(get(audited.status()).paused()).isTrue();
    assertThatThrownBy(() -> get(audited.resume())).hasMessageContaining("MESH-FORBIDDEN");
    assertThatThrownBy(() -> get(mesh.as("ann").lane(READING, "ann").status()))
        .hasMessageContaining("MESH-FORBIDDEN");
  }

  @Test
  void meshctlListsLanesAndRetriesTheirFailures() throws Exception {
    WorkflowClient<Job> client = guarded.client(mesh);
    get(client.start("m-1", new Job(), "z\u001b[2J"));
    assertThat(phase(client, "m-1")).isEqualTo(FAILED);
    assertThat(run("lanes", "limit", "guarded", "y", "--concurrency=2", "--rate=90/min"))
        .containsPattern("y +0 +- +0 +0 +0 +2 +90 per 60 s, burst 1 +custom +idle");
    assertThat(run("lanes", "pause", "guarded", "zz")).startsWith("0");
    mesh.awaitConsumers("guarded.workflow-steps");

    assertThat(run("lanes", "list", "guarded", "--after=y", "--limit=1"))
        .containsPattern("z\\?\\[2J +0 +- +0 +0 +1 +32")
        .contains("--after")
        .doesNotContain("zz");
    assertThat(run("workflows", "failed", "guarded"))
        .containsPattern("m-1 .* post .* 2 +down")
        .doesNotContain("\u001b");
    assertThat(run("workflows", "show", "guarded", "m-1"))
        .contains("m-1 is failed at step post.", "Lane:", "Attempts:  2")
        .doesNotContain("\u001b");
    assertThat(run("check")).contains("CHECK-FAILED-INSTANCES").doesNotContain("STUCK");
    mesh.advance(Duration.ofSeconds(10));
    eventually(
        () ->
            assertThat(metrics())
                .containsPattern("mesh_workflow_failed_instances\\{.*\"guarded\".*} 1")
                .containsPattern("mesh_lanes_paused\\{.*\"guarded\".*} 1"));
    assertThat(run("workflows", "retry", "guarded", "m-1")).startsWith("0 Retrying");
    assertThat(phase(client, "m-1")).isEqualTo(FAILED);
    healthy.add("m-1");
    assertThat(run("workflows", "retry-failed", "guarded", "--all"))
        .startsWith("0 Retrying 1 instance.");
    assertThat(phase(client, "m-1")).isEqualTo(COMPLETED);
  }

  @Test
  void failedInstanceWithALimitIsNotRunning() throws Exception {
    WorkflowClient<Job> client = limited.client(mesh);
    get(client.start("l-1", new Job()));
    assertThat(phase(client, "l-1")).isEqualTo(FAILED);
    mesh.awaitConsumers("limited.workflow-steps");

    assertThat(run("workflows")).containsPattern("limited +0 +0 +0 +0 +1 .*has failed instances");
    assertThat(run("workflows", "list", "limited")).contains("No instances are running");
    assertThat(get(client.failed("default", 1)).instances()).hasSize(1);
  }

  @Test
  void scheduledRetryIsShownAndCanBeAbandoned() {
    var unused = startOnly.client(mesh).start("s-1", new Job());

    eventually(
        () ->
            assertThat(run("workflows", "show", "start-only", "s-1"))
                .contains("Status:    retrying", "Attempts:  1", "Next:      in 2")
                .doesNotContain("Until"));

    assertThat(run("workflows", "list", "start-only"))
        .containsPattern("s-1 +RUNNING +post .* 1 .*down");
    assertThat(run("workflows", "cancel", "start-only", "s-1")).contains("which is abandoned.");
  }

  @Test
  void retryingInstancesAreCountedUntilTheyEnd() throws Exception {
    WorkflowClient<Job> client = daily.client(mesh);
    for (String id : List.of("d-1", "d-2", "d-3")) {
      get(client.start(id, new Job(), id.equals("d-3") ? "b" : "a"));
    }
    eventually(
        () -> {
          assertThat(run("workflows")).containsPattern("daily +3 +3 +0 +0 +0 .*retrying");
          assertThat(run("lanes", "list", "daily"))
              .containsPattern("a +0 +- +0 +2 +0 .*retrying\\s+b +0 +- +0 +1 +0 .*retrying");
        });
    assertThat(run("lanes", "list", "daily", "--after=a")).doesNotContainPattern("(?m)^a ");

    healthy.add("d-1");
    get(client.retry("d-1"));
    get(client.cancel("d-2", "obsolete"));
    assertThat(phase(client, "d-1")).isEqualTo(COMPLETED);
    mesh.awaitConsumers("daily.workflow-steps");
    assertThat(run("entities", "erase", "daily", "d-3")).startsWith("0");
    assertThat(run("lanes", "list", "daily")).contains("All lanes are idle");
    assertThat(run("workflows")).containsPattern("daily +0 +0 +0 +0 +0 .*running");
  }

  @Test
  void retryOfAnEarlierFailureIsRefused() throws Exception {
    fail("seen", "seen");
    String path = "/mesh/v1/workflows/hooks/retry?id=seen&failedAt=";
    String retry = "http://127.0.0.1:" + mesh.node(0).adminPort() + path;
    URI seen = URI.create(retry + get(jobs.failed("seen", 1)).instances().get(0).failedAt());

    Callable<String> click = () -> send("POST", seen, "").substring(0, 3);
    ExecutorService operators = Executors.newCachedThreadPool();
    List<String> statuses = new ArrayList<>();
    for (var status : operators.invokeAll(Collections.nCopies(8, click))) {
      statuses.add(status.get());
    }
    operators.shutdown();

    assertThat(statuses).containsOnly("200", "409").containsOnlyOnce("200");
    assertThat(phase(jobs, "seen")).isEqualTo(FAILED);
    assertThat(send("POST", seen, "")).startsWith("409");
    assertThat(send("POST", URI.create(retry), "")).startsWith("400").contains("failedAt");
    assertThat(attempts).containsEntry("seen", 4);
    assertThat(get(jobs.lane("seen").status()).retrying()).isZero();
  }

  @Test
  void bulkRetryOfARevisionOmitsLaterFailures() throws Exception {
    fail("listed", "listed-1");
    String list = run("workflows", "failed", "hooks", "--lane", "listed");
    String revision = list.replaceFirst("(?s).*Revision: (\\d+).*", "$1");
    fail("listed", "listed-2");
    String retry = "workflows retry-failed hooks --lane listed --if-revision ";

    assertThat(run((retry + revision).split(" "))).contains("Retrying 1 instance.");
    assertThat(phase(jobs, "listed-1")).isEqualTo(FAILED);
    assertThat(run((retry + revision).split(" "))).contains("Retrying 0 instances.");
    assertThat(run((retry + "latest").split(" "))).contains("The revision is invalid");
    assertThat(attempts).containsEntry("listed-1", 4).containsEntry("listed-2", 2);
  }

  @Test
  void cancellationAtAnotherStepIsRefused() throws Exception {
    fail("steps", "steps-1");

    assertThat(run("workflows", "cancel", "hooks", "steps-1", "--if-step", "ship"))
        .contains("Nothing was canceled, because the instance is at 'post'");
    assertThat(run("workflows", "cancel", "hooks", "steps-1", "--if-step", ""))
        .contains("--if-step must not be empty");
    assertThat(phase(jobs, "steps-1")).isEqualTo(FAILED);
    assertThat(run("workflows", "cancel", "hooks", "steps-1", "--if-step", "post")).startsWith("0");
    assertThat(phase(jobs, "steps-1")).isNotEqualTo(FAILED);
  }

  private void fail(String lane, String id) throws Exception {
    get(jobs.start(id, new Job(), lane));
    assertThat(phase(jobs, id)).isEqualTo(FAILED);
  }

  private static WorkflowStatus.Phase phase(WorkflowClient<Job> client, String id)
      throws Exception {
    return get(client.result(id, TIMEOUT)).phase();
  }

  @CanIgnoreReturnValue
  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(TIMEOUT).untilAsserted(assertion);
  }

  private String metrics() throws Exception {
    return send("GET", URI.create("http://127.0.0.1:" + mesh.node(1).adminPort() + "/metrics"), "");
  }

  private String send(String method, String path, String body) throws Exception {
    return send(method, mesh.uri(mesh.node(0), path), body);
  }

  /** Returns the status of the response, a space and its body. */
  private String send(String method, URI uri, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  /** Runs meshctl, and returns its exit code, a space and its output. */
  private String run(String... args) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    Map<String, String> variables =
        Map.of("MESHCTL_ADDRESS", "127.0.0.1:" + mesh.node(0).adminPort(), "HOME", "/nowhere");
    int code =
        Meshctl.run(
            new CommandEnvironment(
                writer, writer, InputStream.nullInputStream(), variables, mesh.clock(), false),
            args);
    return code + " " + output;
  }
}
