package io.actormesh.durable.entities;

import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static io.actormesh.test.Stages.succeeds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.entities.Recorder.Command;
import io.actormesh.durable.entities.Recorder.Kind;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Stages;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each guarantee of the service host with every kind of behavior and every placement. */
@Tag("full")
class HostGuaranteesTest {

  private static final String KEY = "k";

  private static MeshCluster mesh;

  enum PlacementKind {
    KEYED,
    SINGLETON,
    STATELESS
  }

  /**
   * A combination of behavior kind and placement. The prefix keeps the stores of different meshes
   * separate.
   */
  record Service(String prefix, Kind kind, PlacementKind place) {

    String name() {
      return (prefix + "-" + kind + "-" + place).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    ServiceContract<Command> contract() {
      return ServiceContract.of(name(), Command.class);
    }

    FakeStore store() {
      return FakeStore.of(name() + KEY);
    }

    void hostOn(MeshNodeBuilder node) {
      if (place == PlacementKind.KEYED) {
        node.host(contract(), Placement.keyed("key"), key -> kind.create(name() + key));
      } else {
        Placement placement =
            place == PlacementKind.SINGLETON ? Placement.single() : Placement.everywhere();
        node.host(contract(), placement, () -> kind.create(name() + KEY));
      }
    }
  }

  private static List<Service> services(String prefix) {
    return Stream.of(Kind.values())
        .flatMap(
            kind ->
                Stream.of(PlacementKind.values()).map(place -> new Service(prefix, kind, place)))
        .toList();
  }

  static List<Service> all() {
    return services("a");
  }

  static List<Service> keyed() {
    return all().stream().filter(service -> service.place() == PlacementKind.KEYED).toList();
  }

  static List<Service> keyedAndPersistent() {
    return keyed().stream().filter(service -> service.kind() != Kind.STASHING).toList();
  }

  static List<Service> supervised() {
    return all().stream().filter(each -> each.kind() == Kind.SUPERVISED_EVENT_SOURCED).toList();
  }

  private static MeshCluster start(List<Service> services) {
    return MeshCluster.builder()
        .nodes(1)
        .config(
            FakeStore.SETTINGS + "actormesh.services.default { deadline = 30 s, instances = 1 }")
        .each((node, index) -> services.forEach(service -> service.hostOn(node)))
        .start();
  }

  @BeforeAll
  static void start() {
    mesh = start(all());
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static ServiceClient<Command> as(String user, Service service) {
    return mesh.client(service.contract()).withHeader("user", user);
  }

  private static CompletionStage<String> write(ServiceClient<Command> client, String label) {
    return client.ask(replyTo -> new Recorder.Write(KEY, label, replyTo));
  }

  /**
   * Starts a write and waits until the actor is executing it. The write cannot complete until the
   * store is unblocked.
   */
  private static CompletionStage<String> startBlockedWrite(Service service) {
    service.store().block();
    CompletionStage<String> blocked = write(as("first", service), "blocked");
    await().atMost(30, SECONDS).until(() -> service.store().pendingWrites() == 1);
    return blocked;
  }

  @ParameterizedTest
  @MethodSource("all")
  void commandsThatWaitForAWriteRunInOrderAndWithTheirOwnContext(Service service) {
    CompletionStage<String> blocked = startBlockedWrite(service);
    List<String> users = IntStream.range(0, 10).mapToObj(i -> "user-" + i).toList();
    List<CompletionStage<String>> calls =
        users.stream().map(user -> write(as(user, service), user)).toList();
    service.store().unblock();

    assertThat(get(blocked)).isEqualTo("first");
    assertThat(calls.stream().map(Stages::get)).isEqualTo(users);
    assertThat(service.store().labels()).containsSequence(users);
  }

  @ParameterizedTest
  @MethodSource("keyed")
  void theCommandThatWaitsForRecoveryRunsWithItsOwnContext(Service service) {
    assertThat(get(as("ann", service).<String>ask(replyTo -> new Recorder.WhoAmI("new", replyTo))))
        .isEqualTo("ann");
  }

  @ParameterizedTest
  @MethodSource("all")
  void commandsThatTheBehaviorStashedKeepTheirOwnRequest(Service service) {
    get(as("ann", service).<String>ask(replyTo -> new Recorder.Close(KEY, replyTo)));
    Supplier<CompletionStage<String>> whoAmI =
        () -> as("ann", service).ask(replyTo -> new Recorder.WhoAmI(KEY, replyTo));
    List<CompletionStage<String>> stashed = List.of(whoAmI.get(), whoAmI.get(), whoAmI.get());

    assertThat(get(as("bob", service).<String>ask(replyTo -> new Recorder.Open(KEY, replyTo))))
        .isEqualTo("bob");
    assertThat(stashed.stream().map(Stages::get)).containsOnly("ann");
    assertThat(get(whoAmI.get())).isEqualTo("ann");
  }

  @ParameterizedTest
  @MethodSource("all")
  void aCommandThatExpiresBeforeItStartsDoesNotRun(Service service) {
    CompletionStage<String> blocked = startBlockedWrite(service);
    ServiceClient<Command> shortDeadline = as("ann", service).withDeadline(Duration.ofMillis(100));
    List<CompletionStage<String>> calls =
        Stream.generate(() -> write(shortDeadline, "expired")).limit(5).toList();
    assertThat(calls).noneMatch(Stages::succeeds);
    service.store().unblock();

    get(blocked);
    get(write(as("ann", service), "last"));
    assertThat(service.store().labels()).endsWith("last").doesNotContain("expired");
  }

  @ParameterizedTest
  @MethodSource("all")
  void everyAcceptedOneWayMessageRuns(Service service) {
    CompletionStage<String> blocked = startBlockedWrite(service);
    ServiceClient<Command> client = mesh.client(service.contract());
    // The test sends more messages than Pekko Persistence can stash.
    List<CompletionStage<Done>> sent =
        Stream.<CompletionStage<Done>>generate(
                () -> client.tell(new Recorder.WriteOneWay(KEY, "one-way")))
            .limit(5000)
            .toList();
    service.store().unblock();
    get(blocked);

    int accepted = (int) sent.stream().filter(Stages::succeeds).count();
    assertThat(accepted).isPositive();
    await().atMost(30, SECONDS).until(() -> succeeds(write(client, "last")));
    assertThat(service.store().labels()).filteredOn("one-way"::equals).hasSize(accepted);
  }

  @ParameterizedTest
  @MethodSource("all")
  void anUnhandledCommandFailsItsCall(Service service) {
    MeshFailure failure =
        failure(as("ann", service).<String>ask(replyTo -> new Recorder.Unknown(KEY, replyTo)));

    assertThat(failure.code()).isEqualTo(FailureCode.UNHANDLED);
  }

  @ParameterizedTest
  @MethodSource("all")
  void aFailedWriteFailsItsCallWithTheCause(Service service) {
    MeshFailure failure = failure(write(as("ann", service), FakeStore.POISON));

    assertThat(failure).hasMessageContaining("disk full");
    assertThat(failure.started()).isNotEqualTo(Started.NO);
    await().atMost(30, SECONDS).until(() -> succeeds(write(as("ann", service), "afterwards")));
  }

  @ParameterizedTest
  @MethodSource("supervised")
  void aSupervisedExceptionFailsItsCallAndTheNextCallWaitsForRecovery(Service service) {
    MeshFailure failure =
        failure(as("ann", service).<String>ask(replyTo -> new Recorder.Fail(KEY, replyTo)));

    assertThat(failure.code()).isEqualTo(FailureCode.SERVICE_FAILED);
    assertThat(failure).hasMessageContaining("IllegalStateException: invalid command");
    assertThat(failure.started()).isEqualTo(Started.YES);
    assertThat(get(write(as("bob", service), "afterwards"))).isEqualTo("bob");
  }

  @ParameterizedTest
  @MethodSource("keyedAndPersistent")
  void aFailedRecoveryFailsTheWaitingCallAsNotStarted(Service service) {
    FakeStore store = FakeStore.of(service.name() + "unreadable");
    Supplier<CompletionStage<String>> call =
        () -> as("ann", service).ask(replyTo -> new Recorder.WhoAmI("unreadable", replyTo));
    store.readable(false);

    MeshFailure failure = failure(call.get());

    assertThat(failure.code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
    assertThat(failure.started()).isEqualTo(Started.NO);
    store.readable(true);
    await().atMost(30, SECONDS).until(() -> succeeds(call.get()));
  }

  @ParameterizedTest
  @MethodSource("keyed")
  void passivationWaitsForAcceptedMessages(Service service) {
    FakeStore store = FakeStore.of(service.name() + "passivated");
    store.delayWrites(Duration.ofMillis(20));
    for (int i = 0; i < 20; i++) {
      get(as("ann", service).tell(new Recorder.WriteOneWay("passivated", "accepted")));
    }

    get(mesh.entities(service.name()).passivate("passivated"));

    assertThat(store.labels()).hasSize(20);
  }

  @Test
  void aDrainWaitsForAcceptedMessages() {
    List<Service> services = services("d");
    try (MeshCluster draining = start(services)) {
      services.forEach(service -> service.store().delayWrites(Duration.ofMillis(50)));
      List<CompletionStage<Done>> sent = new ArrayList<>();
      for (Service service : services) {
        for (int i = 0; i < 20; i++) {
          sent.add(
              draining.client(service.contract()).tell(new Recorder.WriteOneWay(KEY, "accepted")));
        }
      }
      sent.forEach(Stages::get);

      draining.drain(draining.node(0));

      assertThat(services)
          .allSatisfy(
              service -> assertThat(service.store().labels()).as(service.name()).hasSize(20));
    }
  }
}
