package io.actormesh.runtime.warmup;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.link.LinkTls;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.warmup.EchoService.Echo;
import io.actormesh.runtime.warmup.EchoService.Echoed;
import io.actormesh.runtime.warmup.EchoService.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends synthetic requests through a starting node while it joins the cluster. Without a warm-up,
 * the first request in a JVM takes about 100 times as long as later requests, because of class
 * loading and JIT compilation. The requests follow the regular call path through the ingress,
 * client, link and host to an actor. The number of requests is fixed and small, because real
 * traffic compiles the code as well as synthetic requests do, and nodes that start together share
 * their CPUs.
 *
 * <p>On a node with keyed services, some requests go to entities. Once the database is prepared, a
 * third of them start durable entities, which only read. With an AOT cache, the default number of
 * requests takes about a second.
 */
public final class WarmUp {

  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

  /**
   * The timeout for each blocking operation of the warm-up. It is generous because the first
   * request takes several seconds in a container that is limited to half a CPU.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The number of rounds that includes every kind of request. */
  private static final int MIN_ROUNDS = 3;

  /**
   * The number of requests in a round, which is the number of invocations after which the C1
   * compiler compiles a method. Each round creates a new loopback mesh, so that the branches taken
   * only by the first request are profiled too.
   */
  private static final int REQUESTS_PER_ROUND = 200;

  /**
   * The number of concurrent requests in a burst. Bursts exercise the branches that queue requests.
   */
  private static final int BURST_SIZE = 12;

  /**
   * The number of iterations per burst of concurrent requests. All other iterations send a single
   * request, which leaves a CPU free for the JIT compiler.
   */
  private static final int BURST_INTERVAL = 50;

  /**
   * The number of distinct entity keys in the warm-up requests. It is large enough for the JIT
   * compiler to compile the code that creates entities.
   */
  private static final int KEY_COUNT = 50;

  /**
   * The number of rounds per round that starts durable entities. That path is as long as the rest
   * of a call, and a new node needs it for every key of the partitions that it receives.
   */
  private static final int RECOVERY_INTERVAL = 3;

  private static final int TRAINING_ROUNDS = 12;
  private static final int REQUESTS_PER_TRAINING_ROUND = 1000;

  /**
   * The node components that the warm-up requests pass through.
   *
   * @param clients the environment in which the node creates its clients
   * @param tls the TLS configuration of the node's links, or null
   * @param keyed whether the node hosts a keyed service
   * @param canRecover returns whether durable entities can recover from the node's database
   * @param durableEcho creates the durable entity of a key
   */
  public record Node(
      ActorSystem<Void> system,
      LinkLoops loops,
      HostDispatchers dispatchers,
      StreamRunner streams,
      ClientEnvironment clients,
      @Nullable LinkTls tls,
      boolean keyed,
      BooleanSupplier canRecover,
      Function<String, Behavior<EchoService.Command>> durableEcho) {}

  private final Node node;
  private final Ticker ticker;
  private final long startNanos;
  private final CompletableFuture<Done> done = new CompletableFuture<>();
  private final CompletableFuture<Done> systemTerminated;
  private int rounds;
  private int directRequests;
  private int completedRequests;
  private @Nullable Exception recoveryFailure;
  private volatile boolean stopped;

  private WarmUp(Node node) {
    this.node = node;
    this.systemTerminated = node.system().getWhenTerminated().toCompletableFuture();
    this.ticker = node.clients().node().timers();
    this.startNanos = ticker.nowNanos();
  }

  /**
   * Starts a warm-up of one round per second of its maximum duration, but at least three rounds.
   *
   * @param maxDuration the maximum duration of the warm-up
   * @param ingress a supplier of the node's ingress settings, or null if the node has no ingress
   */
  public static WarmUp start(
      Node node, Duration maxDuration, @Nullable Supplier<IngressSettings> ingress) {
    WarmUp warmUp = new WarmUp(node);
    node.system()
        .dispatchers()
        .lookup(DispatcherSelector.blocking())
        .execute(() -> warmUp.run(maxDuration, ingress));
    return warmUp;
  }

  /**
   * Runs a fixed amount of the warm-up on the calling thread, so that the result does not depend on
   * the speed of the machine.
   *
   * @param ingress a supplier of the node's ingress settings, or null if the node has no ingress
   * @throws Exception if a request fails
   */
  public static void train(Node node, @Nullable Supplier<IngressSettings> ingress)
      throws Exception {
    WarmUp warmUp = new WarmUp(node);
    for (int round = 0; round < TRAINING_ROUNDS; round++) {
      int target = warmUp.completedRequests + REQUESTS_PER_TRAINING_ROUND;
      warmUp.runRound(requests -> requests < target, ingress);
      if (warmUp.recoveryFailure != null) {
        throw warmUp.recoveryFailure;
      }
    }
  }

  /**
   * Returns a stage that completes when the warm-up has ended. The stage completes normally even if
   * the warm-up fails, because the node can start without it.
   */
  public CompletionStage<Done> whenDone() {
    return done;
  }

  /** Stops the warm-up early and returns a stage that completes when it has ended. */
  public CompletionStage<Done> stop() {
    stopped = true;
    return done;
  }

  private void run(Duration maxDuration, @Nullable Supplier<IngressSettings> ingress) {
    try {
      long maxRounds = Math.max(MIN_ROUNDS, maxDuration.toSeconds());
      do {
        int target = completedRequests + REQUESTS_PER_ROUND;
        runRound(requests -> requests < target && shouldContinue(maxDuration), ingress);
      } while (rounds < maxRounds && shouldContinue(maxDuration));
      Duration elapsed = elapsed();
      LOG.info(
          "Warmed up with {} requests in {} ms{}",
          completedRequests,
          elapsed.toMillis(),
          elapsed.compareTo(maxDuration) < 0
              ? ""
              : "; the limit actormesh.warm-up ended it early, so the first calls may be slow");
    } catch (Throwable t) {
      // Throwable is caught so that a LinkageError from an incompatible library does not fail the
      // node's startup. Only the requests that use that library will fail.
      if (!stopped) {
        LOG.warn(
            "Warm-up failed after {} requests; the first calls may be slow", completedRequests, t);
      }
    } finally {
      done.complete(Done.getInstance());
    }
  }

  /** Runs a round for as long as {@code proceed} accepts the total number of completed requests. */
  private void runRound(IntPredicate proceed, @Nullable Supplier<IngressSettings> ingress)
      throws Exception {
    int round = rounds++;
    if (round % RECOVERY_INTERVAL == RECOVERY_INTERVAL - 1
        && recoveryFailure == null
        && node.canRecover().getAsBoolean()) {
      recoverEntities(proceed);
      return;
    }
    LoopbackMesh mesh = new LoopbackMesh(node, node.keyed() && round % 2 == 0);
    try {
      await(mesh.serve(key -> EchoService.create()));
      if (ingress == null) {
        repeat(proceed, () -> newDirectRequester(mesh, KEY_COUNT));
      } else {
        sendHttpRequests(proceed, mesh, ingress.get());
      }
    } finally {
      await(mesh.close());
    }
  }

  /**
   * Starts durable entities for new keys. They store nothing, so each costs the database a lookup.
   */
  private void recoverEntities(IntPredicate proceed) throws Exception {
    LoopbackMesh mesh = new LoopbackMesh(node, true);
    try {
      await(mesh.serve(node.durableEcho()));
      List<Requester> burst =
          Collections.nCopies(BURST_SIZE, newDirectRequester(mesh, Integer.MAX_VALUE));
      do {
        send(burst);
      } while (proceed.test(completedRequests));
    } catch (ExecutionException | TimeoutException e) {
      // The node's health check reports the database, and the other rounds do not need it.
      recoveryFailure = e;
      LOG.debug("The warm-up continues without durable entities", e);
    } finally {
      await(mesh.close());
    }
  }

  private Requester newDirectRequester(LoopbackMesh mesh, int keys) {
    ServiceClient<EchoService.Command> client = mesh.clients().client(EchoService.CONTRACT);
    List<Item> items = List.of(new Item("one", 1, 0.5));
    return () -> {
      String name = "warm-up-" + directRequests++ % keys;
      CompletionStage<Echoed> reply = client.ask(replyTo -> new Echo(name, items, replyTo));
      return () -> await(reply);
    };
  }

  private void sendHttpRequests(IntPredicate proceed, LoopbackMesh mesh, IngressSettings settings)
      throws Exception {
    LoopbackIngress ingress = await(LoopbackIngress.open(node, settings, mesh));
    try {
      repeat(proceed, ingress::client);
    } finally {
      await(ingress.close());
    }
  }

  private void repeat(IntPredicate proceed, Supplier<Requester> requesterFactory) throws Exception {
    List<Requester> requesters = Stream.generate(requesterFactory).limit(BURST_SIZE).toList();
    try {
      for (int iteration = 1; iteration == 1 || proceed.test(completedRequests); iteration++) {
        send(iteration % BURST_INTERVAL == 0 ? requesters : requesters.subList(0, 1));
      }
    } finally {
      for (Requester requester : requesters) {
        requester.close();
      }
    }
  }

  private void send(List<Requester> batch) throws Exception {
    List<Callable<?>> replies = new ArrayList<>();
    for (Requester requester : batch) {
      replies.add(requester.send());
    }
    for (Callable<?> reply : replies) {
      var unused = reply.call();
      completedRequests++;
    }
  }

  private boolean shouldContinue(Duration maxDuration) {
    return !stopped && elapsed().compareTo(maxDuration) < 0;
  }

  private Duration elapsed() {
    return Duration.ofNanos(ticker.nowNanos() - startNanos);
  }

  /**
   * Waits for a stage, but not beyond the termination of the actor system that would complete it.
   */
  private <T> T await(CompletionStage<T> stage) throws Exception {
    CompletableFuture<T> result = stage.toCompletableFuture();
    CompletableFuture.anyOf(result, systemTerminated).get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    if (!result.isDone()) {
      throw new CancellationException("The actor system has terminated");
    }
    return result.get(0, TimeUnit.NANOSECONDS);
  }
}
