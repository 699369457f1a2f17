package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the seeded faults of calls, and their report. Node 0 hosts the services. */
@Tag("extended")
@MeshTest(nodes = 2, config = "actormesh.services.default.deadline = 30 s")
class SeededFaultsTest {

  private static final int CALLS = 40;
  private static final ServiceContract<Command> STATELESS = contract("stateless");
  private static final ServiceContract<Command> KEYED = contract("keyed");
  private static final AtomicInteger RUNS = new AtomicInteger();

  private final AtomicReference<ExtensionContext> context = new AtomicReference<>();

  @RegisterExtension final BeforeEachCallback contextRecorder = context::set;

  sealed interface Command {
    ActorRef<Integer> replyTo();
  }

  record Write(String id, ActorRef<Integer> replyTo) implements Command {}

  record Read(String id, ActorRef<Integer> replyTo) implements Command {}

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Read.class, OperationBuilder::idempotent)
        .build();
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.expose(STATELESS);
    if (index == 0) {
      node.host(STATELESS, SeededFaultsTest::counting)
          .host(KEYED, Placement.keyed("id"), id -> counting());
    }
  }

  private static Behavior<Command> counting() {
    return Behaviors.receiveMessage(
        command -> {
          command.replyTo().tell(RUNS.incrementAndGet());
          return Behaviors.same();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void refusedAttemptIsRetriedAndRunsOnce(int caller, MeshCluster mesh) {
    SeededFaults faults =
        mesh.injectFaults(FaultPlan.seeded(1).withKinds(FaultKind.REFUSED_ATTEMPT));
    int before = RUNS.get();

    assertThat(failures(mesh.node(caller).asService().client(STATELESS), r -> new Write("a", r)))
        .isEmpty();
    assertThat(failures(mesh.node(caller).asService().client(KEYED), r -> new Write("a", r)))
        .isEmpty();

    assertThat(RUNS.get() - before).isEqualTo(2 * CALLS);
    assertThat(faults.report())
        .contains(
            "REFUSED_ATTEMPT stateless/write, occurrence", "REFUSED_ATTEMPT keyed/write, key a");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void lostReplyFailsCallThatIsNotIdempotentAfterItHasRun(int caller, MeshCluster mesh) {
    SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(1));
    int before = RUNS.get();

    List<MeshFailure> failures =
        failures(mesh.node(caller).asService().client(STATELESS), r -> new Write("a", r));

    assertThat(RUNS.get() - before).isEqualTo(CALLS);
    assertThat(failures)
        .isNotEmpty()
        .hasSize(count(faults, FaultKind.LOST_REPLY))
        .allMatch(failure -> failure.code() == FailureCode.ENDPOINT_LOST)
        .allMatch(failure -> failure.started() == Started.MAYBE);
  }

  @Test
  void ingressReportsLostReply(MeshCluster mesh) throws Exception {
    mesh.injectFaults(FaultPlan.seeded(1));
    HttpClient http = HttpClient.newHttpClient();
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri("/stateless/write"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"id\":\"a\"}"))
            .build();
    List<String> responses = new ArrayList<>();

    for (int i = 0; i < 10; i++) {
      var response = http.send(request, BodyHandlers.ofString());
      responses.add(response.statusCode() + " " + response.body());
    }

    assertThat(responses)
        .filteredOn(response -> !response.startsWith("200"))
        .isNotEmpty()
        .allSatisfy(
            response ->
                assertThat(response).startsWith("520").contains("MESH-ENDPOINT-LOST", "maybe"));
  }

  @Test
  void idempotentCallsPassWithEverySeedBeyondTheRetryBudget(MeshCluster mesh) {
    for (int seed = 0; seed < 20; seed++) {
      SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(seed));
      int before = RUNS.get();

      assertThat(failures(mesh.node(seed % 2).asService().client(STATELESS), r -> new Read("a", r)))
          .isEmpty();

      assertThat(RUNS.get() - before).isEqualTo(CALLS + count(faults, FaultKind.LOST_REPLY));
    }
  }

  @Test
  void seedRepeatsFaultsOfEachKeyInAnyOrderOfConcurrentCalls(MeshCluster mesh) {
    List<String> first = faultsOfConcurrentCalls(mesh, 7);

    assertThat(first).isNotEmpty();
    assertThat(faultsOfConcurrentCalls(mesh, 7)).isEqualTo(first);
    assertThat(faultsOfConcurrentCalls(mesh, 8)).isNotEqualTo(first);
  }

  @Test
  void planSelectsServices(MeshCluster mesh) {
    SeededFaults faults = mesh.injectFaults(FaultPlan.random().withServices("keyed"));

    assertThat(failures(mesh.client(STATELESS), r -> new Write("a", r))).isEmpty();

    assertThat(faults.report()).hasLineCount(1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> mesh.injectFaults(FaultPlan.random().withServices("kyed")))
        .withMessageContainingAll("'kyed'", "keyed");
  }

  @Test
  void entityThatIsNotPersistentIsNeverPassivated(MeshCluster mesh) {
    SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(1).withKinds(FaultKind.RECOVERY));

    assertThat(failures(mesh.client(KEYED), r -> new Write("a", r))).isEmpty();

    assertThat(faults.report()).hasLineCount(1);
  }

  @Test
  void systemPropertyReplacesOnlyRandomSeed(MeshCluster mesh) {
    String previous = System.setProperty(FaultPlan.SEED_PROPERTY, "4711");
    try {
      assertThat(mesh.injectFaults().seed()).isEqualTo(4711);
      assertThat(mesh.injectFaults(FaultPlan.seeded(1)).seed()).isEqualTo(1);
      System.setProperty(FaultPlan.SEED_PROPERTY, "x");
      assertThatIllegalArgumentException()
          .isThrownBy(mesh::injectFaults)
          .withMessageContaining("mesh-test.seed: 'x'");
    } finally {
      System.getProperties().compute(FaultPlan.SEED_PROPERTY, (name, value) -> previous);
    }
  }

  @Test
  void failedTestPrintsSeedAndFaultsAndEndsThem(MeshCluster mesh) {
    mesh.injectFaults(FaultPlan.seeded(1));
    assertThat(failures(mesh.client(STATELESS), r -> new Write("a", r))).isNotEmpty();
    AssertionError failure = new AssertionError();

    String printed = errorOutputOf(() -> new MeshExtension().afterEach(failedWith(failure)));

    assertThat(printed)
        .contains("-Dmesh-test.seed=1", "not the thread schedule", "LOST_REPLY stateless/write");
    assertThat(failure.getSuppressed()[0]).hasMessageContaining("-Dmesh-test.seed=1");
    assertThat(failures(mesh.client(STATELESS), r -> new Write("a", r))).isEmpty();
  }

  @Test
  void faultsThatStartBeforeAllTestsAreRejected(MeshCluster mesh) {
    mesh.injectFaults();

    assertThatThrownBy(() -> new MeshExtension().beforeEach(requireNonNull(context.get())))
        .isInstanceOf(ExtensionConfigurationException.class)
        .hasMessageContaining("@BeforeEach");
  }

  private ExtensionContext failedWith(Throwable failure) {
    return (ExtensionContext)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ExtensionContext.class},
            (proxy, method, arguments) ->
                method.getName().equals("getExecutionException")
                    ? Optional.of(failure)
                    : method.invoke(requireNonNull(context.get()), arguments));
  }

  private static String errorOutputOf(Runnable action) {
    PrintStream original = System.err;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
    try {
      action.run();
    } finally {
      System.setErr(original);
    }
    return output.toString(StandardCharsets.UTF_8);
  }

  private static List<String> faultsOfConcurrentCalls(MeshCluster mesh, long seed) {
    SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(seed));
    IntStream.range(0, CALLS)
        .parallel()
        .mapToObj(
            i ->
                mesh.node(i % 2)
                    .asService()
                    .client(KEYED)
                    .<Integer>ask(r -> new Read("key-" + i % 5, r)))
        .toList()
        .forEach(CompletableFuture::join);
    return faults.report().lines().skip(1).sorted().toList();
  }

  private static int count(SeededFaults faults, FaultKind kind) {
    return (int) faults.report().lines().filter(line -> line.contains(kind.name())).count();
  }

  /** Makes consecutive calls, and returns their failures. */
  private static List<MeshFailure> failures(
      ServiceClient<Command> client, Function<ActorRef<Integer>, Command> message) {
    List<MeshFailure> failures = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      try {
        client.<Integer>ask(message).join();
      } catch (CompletionException e) {
        failures.add((MeshFailure) requireNonNull(e.getCause()));
      }
    }
    return failures;
  }
}
