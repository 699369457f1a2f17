package io.actormesh.testkit;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.ServiceFailed;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests services whose handlers are functions. */
@MeshTest(nodes = 1, config = "actormesh.services.bounded.throttle.instance-in-flight = 2")
@Tag("extended")
class ServiceHandlersTest {

  sealed interface Command {}

  record Run(String how, ActorRef<String> replyTo) implements Command {}

  record Add(int first, int second, int third, ActorRef<StatusReply<Integer>> replyTo)
      implements Command {}

  record Repeat(int times, ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  record Sum(Source<Integer, NotUsed> numbers, ActorRef<StatusReply<Integer>> replyTo)
      implements Command {}

  record Notify(boolean fails) implements Command {}

  record Who(ActorRef<String> replyTo) {}

  record Job(int id) {}

  static final class NotFound extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotFound(String message) {
      super(message);
    }
  }

  private static final ServiceContract<Command> DESK =
      ServiceContract.builder("desk", Command.class).errors(NotFound.class).build();
  private static final ServiceContract<Who> USERS = ServiceContract.of("users", Who.class);
  private static final ServiceContract<Who> ROOMS = ServiceContract.of("rooms", Who.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final AtomicInteger FACTORY_CALLS = new AtomicInteger();
  private static final AtomicInteger GUESTS_IN_ROOM = new AtomicInteger();
  private static final CountDownLatch MEETING = new CountDownLatch(40);
  private static final BlockingQueue<String> NOTIFIED = new LinkedBlockingQueue<>();
  private static volatile MeshCluster mesh;

  private final ServiceClient<Command> desk;

  ServiceHandlersTest(MeshCluster started) {
    desk = started.as("ann").client(DESK);
  }

  @BeforeAll
  static void remember(MeshCluster started) {
    mesh = started;
  }

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.hostWith(
            DESK,
            clients -> {
              FACTORY_CALLS.incrementAndGet();
              return desk(clients);
            })
        .hostWith(USERS, ServiceHandlersTest::users)
        .hostWith(ROOMS, Placement.keyed(), (clients, key) -> room(clients));
  }

  private static Behavior<Command> desk(ServiceClients clients) {
    return clients
        .handlers(DESK)
        .on(Run.class, Run::replyTo, ServiceHandlersTest::run)
        .onStatus(Add.class, Add::replyTo, ServiceHandlersTest::add)
        .on(
            Repeat.class,
            Repeat::replyTo,
            (repeat, bound) -> Source.range(1, repeat.times()).mapAsync(1, i -> who(bound)))
        .onStatusAsync(
            Sum.class,
            Sum::replyTo,
            (sum, bound) -> sum.numbers().runFold(0, Integer::sum, mesh.node(0).system()))
        .onOneWay(Notify.class, ServiceHandlersTest::onNotify)
        .build();
  }

  private static void onNotify(Notify notify, ServiceClients clients) throws IOException {
    if (notify.fails()) {
      throw new IOException("Disk full");
    }
    NOTIFIED.add(who(clients).join());
  }

  @SuppressWarnings("NullAway") // One case tests a function that returns null.
  private static String run(Run run, ServiceClients clients)
      throws IOException, InterruptedException {
    return switch (run.how()) {
      case "who" -> who(clients).join();
      case "meet" -> {
        MEETING.countDown();
        yield String.valueOf(MEETING.await(60, SECONDS));
      }
      case "declared" -> throw new NotFound("No such room");
      case "checked" -> throw new IOException("Disk full");
      case "overflow" -> throw new StackOverflowError();
      case "initializer" -> throw new ExceptionInInitializerError();
      default -> null;
    };
  }

  private static int add(Add add, ServiceClients clients) {
    if (add.first() < 0) {
      throw new StatusReply.ErrorMessage("Negative number");
    }
    return add.first() + add.second() + add.third();
  }

  private static Behavior<Who> users(ServiceClients clients) {
    return clients
        .handlers(USERS)
        .onAsync(
            Who.class,
            Who::replyTo,
            (who, bound) ->
                completedFuture(
                    MeshRequest.of(who.replyTo())
                        .context()
                        .map(CallContext::identity)
                        .orElse("nobody")))
        .build();
  }

  private static Behavior<Who> room(ServiceClients clients) {
    return clients
        .handlers(ROOMS)
        .on(
            Who.class,
            Who::replyTo,
            (who, bound) -> {
              int guests = GUESTS_IN_ROOM.incrementAndGet();
              OrdinaryActors.block(30);
              GUESTS_IN_ROOM.decrementAndGet();
              return String.valueOf(guests);
            })
        .build();
  }

  private static CompletableFuture<String> who(ServiceClients clients) {
    return clients.client(USERS).ask(Who::new);
  }

  @Test
  void clientsAreBoundToTheRequestInCallsStreamsAndOneWayMessages() throws InterruptedException {
    assertThat(desk.ask(Run::new, "who").join()).isEqualTo("ann");
    assertThat(desk.ask(Repeat::new, 2).join().runWith(Sink.seq(), mesh.node(0).system()))
        .succeedsWithin(TIMEOUT)
        .isEqualTo(List.of("ann", "ann"));
    desk.tell(new Notify(false)).join();
    assertThat(NOTIFIED.poll(30, SECONDS)).isEqualTo("ann");
  }

  @Test
  void blockedFunctionsRunConcurrentlyAndShareOneFactoryCall() {
    var calls = Stream.generate(() -> desk.ask(Run::new, "meet")).limit(40).toList();

    assertThat(calls).extracting(CompletableFuture::join).containsOnly("true");
    assertThat(FACTORY_CALLS).hasValue(1);
  }

  @Test
  void limitBoundsFunctionsThatRunLongAfterTheirDeadline() {
    var bounded = ServiceContract.of("bounded", Who.class);
    AtomicInteger started = new AtomicInteger();
    CompletableFuture<String> query = new CompletableFuture<>();
    var node = mesh.node(0);
    node.host(
            bounded,
            () ->
                node.handlers(bounded)
                    .on(
                        Who.class,
                        Who::replyTo,
                        (who, bound) -> {
                          started.incrementAndGet();
                          return query.join();
                        })
                    .build())
        .toCompletableFuture()
        .join();
    var client = mesh.client(bounded).withDeadline(Duration.ofMillis(300));

    try {
      await()
          .atMost(TIMEOUT)
          .during(Duration.ofSeconds(2))
          .until(
              () -> {
                var unused = client.ask(Who::new);
                return started.get() == 2;
              });
    } finally {
      query.complete("done");
    }
  }

  @Test
  void entityRunsOneFunctionAtATime() {
    var room = mesh.client(ROOMS).forKey("101");

    var calls = Stream.generate(() -> room.ask(Who::new)).limit(20).toList();

    assertThat(calls).extracting(CompletableFuture::join).containsOnly("1");
  }

  @Test
  void statusRepliesAndStreamedArgumentsWork() {
    assertThat(desk.askWithStatus(Add::new, 1, 2, 3).join()).isEqualTo(6);
    assertThat(desk.askWithStatus(Sum::new, Source.range(1, 4)).join()).isEqualTo(10);
    assertThatThrownBy(desk.askWithStatus(Add::new, -1, 2, 3)::join)
        .hasCauseInstanceOf(Rejected.class)
        .hasMessageContaining("Negative number");
  }

  @Test
  void declaredErrorReachesTheCallerWithItsType() {
    assertThatThrownBy(desk.ask(Run::new, "declared")::join)
        .hasCauseInstanceOf(Rejected.class)
        .hasRootCauseInstanceOf(NotFound.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"checked", "overflow", "initializer", "null"})
  void failureAffectsOnlyItsOwnCall(String how) {
    assertThatThrownBy(desk.ask(Run::new, how)::join).hasCauseInstanceOf(ServiceFailed.class);

    assertThat(desk.ask(Run::new, "who").join()).isEqualTo("ann");
    assertThat(FACTORY_CALLS).hasValue(1);
  }

  @Test
  void failureOfAOneWayMessageIsLogged() {
    try (CapturedLogs logs = CapturedLogs.errors().start()) {
      desk.tell(new Notify(true)).join();

      logs.awaitMessage("desk/notify failed");
    }
  }

  @Test
  void drainWaitsForTheStageOfAOneWayMessage() {
    var jobs = ServiceContract.of("jobs", Job.class);
    CompletableFuture<Done> work = new CompletableFuture<>();
    CompletableFuture<Done> started = new CompletableFuture<>();
    var node = mesh.node(0);
    node.host(
            jobs,
            () ->
                node.handlers(jobs)
                    .onOneWayAsync(
                        Job.class,
                        (job, bound) -> {
                          started.complete(Done.getInstance());
                          return work;
                        })
                    .build())
        .toCompletableFuture()
        .join();
    mesh.client(jobs).tell(new Job(1)).join();
    assertThat(started).succeedsWithin(TIMEOUT);

    CompletionStage<Done> withdrawn = node.withdraw("jobs");

    await().during(Duration.ofMillis(500)).until(() -> !withdrawn.toCompletableFuture().isDone());
    work.complete(Done.getInstance());
    assertThat(withdrawn).succeedsWithin(Duration.ofSeconds(5));
  }

  @Test
  void operationWithoutAHandlerIsReportedAtStartup() {
    var incomplete = ServiceContract.of("incomplete", Command.class);
    var node = mesh.node(0);

    var hosted =
        node.host(
            incomplete,
            () ->
                node.handlers(incomplete)
                    .on(Run.class, Run::replyTo, ServiceHandlersTest::run)
                    .build());

    assertThatThrownBy(hosted.toCompletableFuture()::join)
        .hasMessageContainingAll("incomplete has no handler for", "Add", "Notify");
  }

  @Test
  void handlerOfTheWrongKindOrASecondHandlerIsRejected() {
    var handlers = mesh.handlers(DESK).on(Run.class, Run::replyTo, ServiceHandlersTest::run);

    assertThatThrownBy(() -> handlers.on(Run.class, Run::replyTo, ServiceHandlersTest::run))
        .hasMessageContaining("already has a handler");
    assertThatThrownBy(() -> handlers.onOneWay(Add.class, (add, bound) -> {}))
        .hasMessageContaining("has a reply");
    assertThatThrownBy(() -> handlers.onOneWay(Command.class, (any, bound) -> {}))
        .hasMessageContaining("an operation of service desk");
  }

  @Test
  void interceptorAroundTheFunctionsIsReported() {
    var wrapped = ServiceContract.of("wrapped", Who.class);
    try (CapturedLogs logs = CapturedLogs.root().start()) {
      mesh.node(0)
          .host(
              wrapped,
              () ->
                  Behaviors.supervise(users(mesh.node(0))).onFailure(SupervisorStrategy.restart()))
          .toCompletableFuture()
          .join();

      logs.awaitMessage("wrapped runs its functions as an ordinary actor");
    }
  }

  @Test
  void pekkoTestKitRunsTheBehavior() {
    var users = MeshStubs.client(USERS, who -> who.replyTo().tell("stub"));
    BehaviorTestKit<Command> kit = BehaviorTestKit.create(desk(MeshStubs.clients(users)));
    TestInbox<String> names = TestInbox.create();
    TestInbox<StatusReply<Integer>> sums = TestInbox.create();

    kit.run(new Run("who", names.getRef()));
    kit.run(new Add(-1, 0, 0, sums.getRef()));

    names.expectMessage("stub");
    assertThat(sums.receiveMessage().getError()).hasMessage("Negative number");
  }
}
