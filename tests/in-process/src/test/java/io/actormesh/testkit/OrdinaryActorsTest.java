package io.actormesh.testkit;

import static io.actormesh.testkit.OrdinaryActors.block;
import static io.actormesh.testkit.OrdinaryActors.joinAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.testkit.OrdinaryActors.Command;
import io.actormesh.testkit.OrdinaryActors.Note;
import io.actormesh.testkit.OrdinaryActors.Target;
import io.actormesh.testkit.OrdinaryActors.Work;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Routers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs ordinary actors under load, which must behave in the mesh as in plain Pekko. */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class OrdinaryActorsTest {

  enum Platform {
    PEKKO,
    MESH
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static ActorTestKit pekko;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    pekko = ActorTestKit.create();
    mesh = MeshCluster.builder().nodes(1).start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
    pekko.shutdownTestKit();
  }

  @ParameterizedTest
  @EnumSource
  void jobsFinishAndTheResourceStaysOpen(Platform platform) {
    Duration job = Duration.ofSeconds(1);
    AtomicInteger timersFired = new AtomicInteger();
    AtomicInteger childrenFinished = new AtomicInteger();
    AtomicBoolean closed = new AtomicBoolean();
    Behavior<String> child =
        Behaviors.withTimers(
            timers -> {
              timers.startSingleTimer("end", job);
              return Behaviors.receiveMessage(
                  end -> {
                    childrenFinished.incrementAndGet();
                    return Behaviors.stopped();
                  });
            });
    Target target =
        host(
            platform,
            () ->
                Behaviors.setup(
                    context ->
                        Behaviors.withTimers(
                            timers ->
                                replying(
                                        () -> {
                                          block(30);
                                          timers.startSingleTimer(
                                              new Object(), new Note("fired"), job);
                                          context.spawnAnonymous(child);
                                          return 0;
                                        })
                                    .onMessage(
                                        Note.class, note -> run(timersFired::incrementAndGet))
                                    .onSignal(PostStop.class, signal -> run(() -> closed.set(true)))
                                    .build())));

    assertThat(target.load()).hasSize(100);

    await().atMost(TIMEOUT).until(() -> timersFired.get() + childrenFinished.get() == 200);
    assertThat(closed).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void readModifyWriteLosesNoUpdate(Platform platform) {
    AtomicInteger balance = new AtomicInteger();
    Target target =
        host(
            platform,
            () ->
                replying(
                        () -> {
                          int read = balance.get();
                          block(30);
                          balance.set(read + 1);
                          return read + 1;
                        })
                    .build());

    assertThat(target.load()).isEqualTo(IntStream.rangeClosed(1, 100).boxed().toList());
  }

  @ParameterizedTest
  @EnumSource
  void callsDoNotOvertakeASlowMessageOfTheSameSender(Platform platform) {
    Target target =
        host(
            platform,
            () -> {
              AtomicInteger rows = new AtomicInteger();
              return replying(rows::get)
                  .onMessage(
                      Note.class,
                      note ->
                          run(
                              () -> {
                                block(1_500);
                                rows.set(7);
                              }))
                  .build();
            });

    target.tell("import");

    assertThat(joinAll(target.send(20, 10))).containsOnly(7);
  }

  @ParameterizedTest
  @EnumSource
  void readyServiceLosesNoCallToAStash(Platform platform) {
    Supplier<Behavior<Command>> loadsSettings =
        () ->
            Behaviors.withStash(
                20,
                stash ->
                    Behaviors.withTimers(
                        timers -> {
                          timers.startSingleTimer(new Note("loaded"), Duration.ofSeconds(1));
                          return Behaviors.receive(Command.class)
                              .onMessage(
                                  Note.class, loaded -> stash.unstashAll(blocking(30).build()))
                              .onAnyMessage(command -> run(() -> stash.stash(command)))
                              .build();
                        }));
    Target target = host(platform, loadsSettings);
    target.ask();

    assertThat(target.load()).hasSize(100);
  }

  @ParameterizedTest
  @EnumSource
  void setupRunsOnce(Platform platform) {
    record Event(Platform platform) {}
    AtomicInteger setups = new AtomicInteger();
    AtomicInteger events = new AtomicInteger();
    CompletableFuture<Runnable> publish = new CompletableFuture<>();
    Target target =
        host(
            platform,
            () ->
                Behaviors.setup(
                    context -> {
                      setups.incrementAndGet();
                      var stream = context.getSystem().eventStream();
                      var adapter = context.messageAdapter(Event.class, event -> new Note("event"));
                      stream.tell(new EventStream.Subscribe<>(Event.class, adapter));
                      publish.complete(
                          () -> stream.tell(new EventStream.Publish<>(new Event(platform))));
                      return blocking(30)
                          .onMessage(Note.class, note -> run(events::incrementAndGet))
                          .build();
                    }));
    target.load();

    publish.join().run();

    await().atMost(TIMEOUT).until(() -> events.get() > 0);
    assertThat(List.of(setups.get(), events.get())).containsOnly(1);
  }

  @ParameterizedTest
  @EnumSource
  void jobsOnExecutorsAreSpreadAcrossThreeReplicas(Platform platform) {
    List<AtomicInteger> jobs = new CopyOnWriteArrayList<>();
    Supplier<Behavior<Command>> replica =
        () ->
            Behaviors.setup(
                context -> {
                  ExecutorService executor = Executors.newFixedThreadPool(2);
                  AtomicInteger accepted = new AtomicInteger();
                  jobs.add(accepted);
                  return replying(
                          () -> {
                            executor.execute(() -> block(100));
                            return accepted.incrementAndGet();
                          })
                      .onSignal(PostStop.class, signal -> run(executor::shutdownNow))
                      .build();
                });

    if (platform == Platform.PEKKO) {
      joinAll(host(platform, () -> Routers.pool(3, replica.get())).send(180, 22));
    } else {
      try (MeshCluster replicas = MeshCluster.builder().nodes(3).start()) {
        joinAll(OrdinaryActors.inMesh(replicas, replica).send(180, 22));
      }
    }

    assertThat(jobs)
        .hasSize(3)
        .allSatisfy(accepted -> assertThat(accepted).hasValueBetween(20, 110));
  }

  @ParameterizedTest
  @EnumSource
  void callsBeforeAStopCommandAreAnswered(Platform platform) {
    AtomicBoolean stopped = new AtomicBoolean();
    Target target =
        host(
            platform,
            () ->
                blocking(50)
                    .onMessage(Note.class, stop -> Behaviors.stopped())
                    .onSignal(PostStop.class, signal -> run(() -> stopped.set(true)))
                    .build());

    var replies = target.send(60, 15);
    target.tell("stop");

    assertThat(joinAll(replies)).hasSize(60);
    await().atMost(TIMEOUT).untilTrue(stopped);
  }

  @ParameterizedTest
  @EnumSource
  void peakThatFitsItsDeadlineWaits(Platform platform) {
    Target target = host(platform, () -> blocking(20).build());

    assertThat(joinAll(target.send(300, 5))).hasSize(300);
    assertThat(joinAll(target.send(30, 5))).as("the calls right after the peak").hasSize(30);
  }

  private static Target host(Platform platform, Supplier<Behavior<Command>> factory) {
    return platform == Platform.PEKKO
        ? OrdinaryActors.inPekko(pekko, factory)
        : OrdinaryActors.inMesh(mesh, factory);
  }

  private static BehaviorBuilder<Command> blocking(long millis) {
    return replying(
        () -> {
          block(millis);
          return 0;
        });
  }

  private static BehaviorBuilder<Command> replying(IntSupplier work) {
    return Behaviors.receive(Command.class)
        .onMessage(Work.class, call -> run(() -> call.replyTo().tell(work.getAsInt())));
  }

  private static Behavior<Command> run(Runnable action) {
    action.run();
    return Behaviors.same();
  }
}
