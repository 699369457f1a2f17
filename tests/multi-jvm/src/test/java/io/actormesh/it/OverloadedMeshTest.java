package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.it.ClosedLoopLoad.Sample;
import io.actormesh.it.Counter.Serve;
import io.actormesh.it.Counter.Served;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.stream.ConcurrencyLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Overloads a mesh of three JVMs: an ingress, a service node and the test JVM. The tests cover each
 * place where limits are enforced: service instances, the ingress, callers and streams.
 */
@JvmMeshTest(value = Counter.Node.class, seeds = 1)
@Tag("full")
@StartsJvms
class OverloadedMeshTest {

  private static final long LATENCY_TARGET_NANOS = SECONDS.toNanos(1);
  private static final long WINDOW_NANOS = SECONDS.toNanos(2);
  private static final Duration DEADLINE = Duration.ofSeconds(2);
  private static final int INGRESS_LIMIT = 5;

  /**
   * The maximum fraction of the offered calls that may be sent to the overloaded service. The limit
   * allows for callers deliberately sending somewhat more calls than the service can process.
   */
  private static final double MAX_SENT_FRACTION = 0.6;

  private static final String OVERLOADED = "503 MESH-OVERLOADED, with Retry-After";

  /**
   * The services of the service node. The second service of the chain runs in the test JVM instead,
   * so that every hop crosses a JVM boundary.
   */
  private static final String SERVICES =
      Stream.of(
              Counter.GUARDED,
              Counter.OPEN,
              Counter.CALM,
              ChainedServices.FIRST,
              ChainedServices.LAST)
          .map(ServiceContract::name)
          .collect(Collectors.joining(","));

  private static final Pattern CODE = Pattern.compile("MESH-[A-Z-]+");

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static List<JvmNode> nodes = List.of();
  private static MeshNode driver;

  @BeforeAll
  static void start(JvmMesh mesh) {
    nodes =
        Driver.start(
            mesh,
            mesh.node("ingress").env("MESH_SERVICES", "none"),
            mesh.node("service")
                .env("MESH_SERVICES", SERVICES)
                .jvm("-Dactormesh.ingress.max-in-flight=" + INGRESS_LIMIT));
    driver =
        Driver.start(
            mesh,
            Counter.builder(),
            ChainedServices.SECOND.name(),
            Counter.config(ConfigFactory.load("it")));
  }

  @AfterAll
  static void stop() throws Exception {
    Driver.kill(driver);
  }

  @Test
  void excessCallsAreRejectedEarlyAndOthersServedInTime() {
    int perSecond = 3 * Counter.PER_SECOND;
    URI ingress = nodes.get(0).uri("/counter/serve");
    ServiceClient<Counter.Command> unlimited =
        driver.asService().client(Counter.OPEN).withDeadline(DEADLINE);
    try (ConstantRateLoad guarded = new ConstantRateLoad(perSecond, () -> post(ingress));
        ConstantRateLoad open = new ConstantRateLoad(perSecond, () -> ask(unlimited))) {
      // Poll, because cold JVMs on a busy machine need time to warm up. Waiting cannot cause a
      // false pass, because a service without limits never meets the condition.
      await()
          .atMost(Duration.ofSeconds(40))
          .until(
              () ->
                  goodput(guarded) > 0.5 * Counter.PER_SECOND
                      && goodput(guarded) > 3 * goodput(open)
                      && guarded.recentSamples(WINDOW_NANOS).stream()
                          .anyMatch(sample -> sample.outcome().equals(OVERLOADED))
                      && medianLatency(guarded, false) < medianLatency(guarded, true));
      System.out.printf(
          "RESULT goodput with a capacity of %d/s and %d/s offered: %.0f/s with limits,"
              + " %.0f/s without%n",
          Counter.PER_SECOND, perSecond, goodput(guarded), goodput(open));

      assertThat(guarded.recentSamples(WINDOW_NANOS))
          .extracting(Sample::outcome)
          .contains(OVERLOADED)
          .isSubsetOf(ClosedLoopLoad.OK, OVERLOADED, "504 MESH-DEADLINE", "520 MESH-DEADLINE");
    }
  }

  @Test
  void overloadOfLastServiceInChainIsShedAtIngress() {
    URI ingress = nodes.get(0).uri("/first-hop/pass");
    AtomicReference<HopCounts> before = new AtomicReference<>(HopCounts.snapshot());
    try (ConstantRateLoad load =
        new ConstantRateLoad(5 * Counter.PER_SECOND, () -> post(ingress))) {
      HopCounts recent =
          await()
              .atMost(Duration.ofSeconds(50))
              .pollInterval(Duration.ofNanos(WINDOW_NANOS))
              .until(
                  () -> {
                    HopCounts now = HopCounts.snapshot();
                    return now.since(before.getAndSet(now));
                  },
                  HopCounts::isShedEarly);
      System.out.printf("RESULT %s; goodput %.0f/s%n", recent, goodput(load));
    }
  }

  /**
   * The number of calls that reached each service of the chain, and the number that the ingress
   * shed because of overload.
   */
  private record HopCounts(long shed, long first, long second, long last) {

    private static final Set<String> ARRIVED =
        Set.of("mesh_instance_started_total", "mesh_instance_refused_total");

    static HopCounts snapshot() {
      URI service = nodes.get(1).adminUri("/metrics");
      URI driverMetrics = URI.create("http://127.0.0.1:" + driver.adminPort() + "/metrics");
      try {
        return new HopCounts(
            CallCounts.sum(
                nodes.get(0).adminUri("/metrics"),
                Set.of("mesh_caller_refused_total"),
                Map.of("service", ChainedServices.FIRST.name(), "limit", "overload")),
            CallCounts.sum(service, ARRIVED, Map.of("service", ChainedServices.FIRST.name())),
            CallCounts.sum(
                driverMetrics, ARRIVED, Map.of("service", ChainedServices.SECOND.name())),
            CallCounts.sum(service, ARRIVED, Map.of("service", ChainedServices.LAST.name())));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    boolean isShedEarly() {
      double max = MAX_SENT_FRACTION * (shed + first);
      return last > 0 && first < max && second < max;
    }

    HopCounts since(HopCounts before) {
      return new HopCounts(
          shed - before.shed, first - before.first, second - before.second, last - before.last);
    }
  }

  /** Returns the recent number of calls per second that succeeded within the latency target. */
  private static double goodput(ConstantRateLoad load) {
    long count =
        load.recentSamples(WINDOW_NANOS).stream()
            .filter(
                sample ->
                    sample.ok() && sample.endNanos() - sample.startNanos() <= LATENCY_TARGET_NANOS)
            .count();
    return count * 1e9 / WINDOW_NANOS;
  }

  /** Returns the recent median latency of either the successful or the failed calls. */
  private static double medianLatency(ConstantRateLoad load, boolean served) {
    List<Sample> samples =
        load.recentSamples(WINDOW_NANOS).stream().filter(sample -> sample.ok() == served).toList();
    return ClosedLoopLoad.percentile(
        samples, 0.5, sample -> sample.endNanos() - sample.startNanos());
  }

  private static CompletableFuture<String> ask(ServiceClient<Counter.Command> counter) {
    return counter
        .<Served>ask(Serve::new)
        .handle((served, failure) -> served != null ? ClosedLoopLoad.OK : Relay.errorCode(failure));
  }

  private static CompletableFuture<String> post(URI uri) {
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .header("Mesh-Deadline", DEADLINE.toMillis() + "ms")
            .POST(BodyPublishers.ofString("{}"))
            .build();
    return HTTP.sendAsync(request, BodyHandlers.ofString()).thenApply(OverloadedMeshTest::outcome);
  }

  private static String outcome(HttpResponse<String> response) {
    if (response.statusCode() == 200) {
      return ClosedLoopLoad.OK;
    }
    Matcher code = CODE.matcher(response.body());
    return response.statusCode()
        + (code.find() ? " " + code.group() : "")
        + (response.headers().firstValue("Retry-After").isPresent() ? ", with Retry-After" : "");
  }

  @Test
  void ingressEnforcesMaxInFlight() {
    URI ingress = nodes.get(1).uri("/calm-counter/serve");
    // Repeat the burst, because on a busy machine the first requests may not be in flight at the
    // same time.
    await()
        .atMost(Duration.ofSeconds(30))
        .until(
            () ->
                IntStream.range(0, 4 * INGRESS_LIMIT).mapToObj(i -> post(ingress)).toList().stream()
                    .map(CompletableFuture::join)
                    .anyMatch("503 MESH-INGRESS-LIMIT, with Retry-After"::equals));
  }

  @Test
  void callerEnforcesInFlightLimitAndStreamStaysBelowIt() throws Exception {
    ServiceClient<Counter.Command> counter = driver.asService().client(Counter.CALM);
    List<String> outcomes =
        IntStream.range(0, 2 * Counter.CALLER_LIMIT).mapToObj(i -> ask(counter)).toList().stream()
            .map(CompletableFuture::join)
            .toList();
    assertThat(outcomes).contains(ClosedLoopLoad.OK, "MESH-CALLER-LIMIT");

    var limiter = new ConcurrencyLimiter("stream", new FixedLimit(Counter.CALLER_LIMIT / 2));
    assertThat(
            Source.range(1, 2 * Counter.CALLER_LIMIT)
                .via(
                    ConcurrencyLimit.flow(
                        limiter, System::nanoTime, i -> counter.<Served>ask(Serve::new)))
                .runWith(Sink.seq(), driver.system())
                .toCompletableFuture()
                .get(30, SECONDS))
        .hasSize(2 * Counter.CALLER_LIMIT);
  }
}
