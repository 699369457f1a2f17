package io.actormesh.spring.autoconfigure;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.testkit.MeshCluster;
import jakarta.annotation.PreDestroy;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.DDataShardCoordinator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.embedded.jetty.JettyReactiveWebServerFactory;
import org.springframework.boot.web.embedded.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.reactive.server.AbstractReactiveWebServerFactory;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import reactor.core.publisher.Mono;

@Tag("full")
class LifecycleTest {

  private static final ServiceContract<Lookup> CACHE = ServiceContract.of("cache", Lookup.class);

  private final List<String> events = new CopyOnWriteArrayList<>();

  /** A request that reports whether the service's connections are open after a delay. */
  record Lookup(int delayMillis, ActorRef<Boolean> replyTo) {}

  /** A lifecycle bean like the connection factory of Redis. */
  static class Connections implements SmartLifecycle {
    private final int phase;
    private volatile boolean running = true;

    Connections(int phase) {
      this.phase = phase;
    }

    @Override
    public int getPhase() {
      return phase;
    }

    @Override
    public void start() {
      running = true;
    }

    @Override
    public void stop() {
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Services {
    @Bean
    Connections connections(ConfigurableEnvironment environment) {
      return new Connections(environment.getProperty("phase", Integer.class, 0));
    }

    @Bean
    CountDownLatch received() {
      return new CountDownLatch(1);
    }

    @Bean
    MeshNodeCustomizer services(Connections connections, CountDownLatch received) {
      return node -> {
        Counters.host(node);
        node.host(
            CACHE,
            () ->
                Behaviors.receiveMessage(
                    lookup -> {
                      received.countDown();
                      CompletableFuture.delayedExecutor(lookup.delayMillis(), TimeUnit.MILLISECONDS)
                          .execute(() -> lookup.replyTo().tell(connections.isRunning()));
                      return Behaviors.same();
                    }));
      };
    }
  }

  /** Records the node's readiness and the result of a call at each point of the lifecycle. */
  record Observer(MeshNode node, ServiceClient<Counters.Increment> counters, List<String> events)
      implements ApplicationRunner {

    Observer {
      events.add(
          "constructor "
              + Applications.readiness(node)
              + " "
              + Counters.increment(counters, "a").value());
    }

    @Override
    public void run(ApplicationArguments arguments) {
      events.add(
          "runner "
              + Applications.readiness(node)
              + " "
              + Counters.increment(counters, "a").value());
    }

    @EventListener(ApplicationReadyEvent.class)
    void onReady() {
      events.add("ready " + node.ready());
    }

    @EventListener(ContextClosedEvent.class)
    void onClosed() {
      events.add(
          "closed "
              + Applications.readiness(node)
              + " "
              + Counters.increment(counters, "a").value());
    }

    @PreDestroy
    void destroy() {
      events.add("destroy " + Counters.increment(counters, "a").value());
    }
  }

  @Test
  void nodeIsReadyOnlyWhileTheApplicationIsButAlwaysServesItsBeans() {
    try (var context =
        Applications.of(Services.class)
            .initializers(
                (GenericApplicationContext beans) -> {
                  beans.registerBean("events", List.class, () -> events);
                  beans.registerBean(Observer.class);
                })
            .run()) {
      MeshNode node = context.getBean(MeshNode.class);
      assertThat(Applications.readiness(node)).isEqualTo(200);

      AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
      assertThat(Applications.readiness(node)).isEqualTo(503);
      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
      assertThat(Applications.readiness(node)).isEqualTo(200);
    }

    assertThat(events)
        .containsExactly(
            "constructor 503 1", "runner 503 2", "ready true", "closed 503 3", "destroy 4");
  }

  @Test
  void peerDoesNotCallAnApplicationThatFailsToStart() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .config("actormesh.cluster { name = actormesh, profile = standard }")
            .start()) {
      AtomicReference<MeshNode> started = new AtomicReference<>();
      var application =
          Applications.of(Services.class)
              .properties("actormesh.discovery.seeds=127.0.0.1:" + mesh.node(0).clusterPort())
              .initializers(
                  (GenericApplicationContext beans) ->
                      beans.registerBean(
                          ApplicationRunner.class,
                          () ->
                              arguments -> {
                                started.set(beans.getBean(MeshNode.class));
                                mesh.client(CACHE)
                                    .withDeadline(Duration.ofMillis(300))
                                    .<Boolean>ask(replyTo -> new Lookup(0, replyTo))
                                    .join();
                              }));

      assertThatThrownBy(application::run)
          .rootCause()
          .isInstanceOfSatisfying(
              MeshFailure.class, failure -> assertThat(failure.started()).isEqualTo(Started.NO));
      assertThat(requireNonNull(started.get()).whenTerminated()).isDone();
      mesh.awaitMembers(1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, SmartLifecycle.DEFAULT_PHASE})
  void nodeDrainsBeforeTheBeansThatItUsesStop(int phase) throws InterruptedException {
    CompletableFuture<Boolean> reply;
    Connections connections;
    try (var context = Applications.of(Services.class).properties("phase=" + phase).run()) {
      connections = context.getBean(Connections.class);
      reply =
          context
              .getBean(MeshNode.class)
              .asService()
              .client(CACHE)
              .ask(replyTo -> new Lookup(500, replyTo));
      context.getBean(CountDownLatch.class).await();
    }

    assertThat(reply.join()).as("the connections were open").isTrue();
    assertThat(connections.isRunning()).isFalse();
  }

  @Test
  void drainOfTheNodeStopsItsCallersFirstAndEndsTheApplication() {
    try (var context =
        Applications.of(Services.class)
            .initializers(
                (GenericApplicationContext beans) ->
                    beans.registerBean(
                        "server",
                        SmartLifecycle.class,
                        () ->
                            new Connections(SmartLifecycle.DEFAULT_PHASE - 1024) {
                              @Override
                              public void stop() {
                                events.add(
                                    "stop "
                                        + Counters.increment(
                                                beans
                                                    .getBean(MeshNode.class)
                                                    .asService()
                                                    .client(Counters.CONTRACT),
                                                "a")
                                            .value());
                                super.stop();
                              }
                            }))
            .run()) {
      var unused = context.getBean(MeshNode.class).drain();

      await().until(() -> !context.isActive());
      assertThat(events).containsExactly("stop 1");
    }
  }

  /** A slow endpoint and its clients, which write again after Spring Boot's graceful shutdown. */
  static final class Writes extends Connections implements WebHandler {
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger finished = new AtomicInteger();
    private final List<CompletableFuture<Boolean>> results = new CopyOnWriteArrayList<>();
    private final HttpClient idle = HttpClient.newHttpClient();
    private final HttpClient busy = HttpClient.newHttpClient();
    private int port;

    Writes() {
      super(SmartLifecycle.DEFAULT_PHASE - 1025);
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange) {
      started.incrementAndGet();
      return Mono.delay(Duration.ofMillis(400)).doOnNext(tick -> finished.incrementAndGet()).then();
    }

    /** Sends a request, and waits until it has reached the endpoint or has failed. */
    void send(HttpClient client) {
      int before = started.get();
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
              .version(HttpClient.Version.HTTP_1_1)
              .timeout(Duration.ofSeconds(10))
              .POST(HttpRequest.BodyPublishers.noBody())
              .build();
      var result =
          client
              .sendAsync(request, HttpResponse.BodyHandlers.discarding())
              .handle((response, failure) -> failure == null && response.statusCode() == 200);
      results.add(result);
      await()
          .pollInterval(Duration.ofMillis(5))
          .until(() -> started.get() > before || result.isDone());
    }

    int awaitSuccesses() {
      return (int) results.stream().filter(CompletableFuture::join).count();
    }

    @Override
    public void stop() {
      // The client reuses the busy connection only after its response has arrived.
      var unused = awaitSuccesses();
      send(idle);
      send(busy);
      super.stop();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"netty", "jetty"})
  void webServerAnswersEveryStartedRequestBeforeItStops(String name) {
    AbstractReactiveWebServerFactory server =
        name.equals("netty")
            ? new NettyReactiveWebServerFactory(0)
            : new JettyReactiveWebServerFactory(0);
    server.setAddress(InetAddress.getLoopbackAddress());
    server.setShutdown(Shutdown.GRACEFUL);
    Writes writes = new Writes();
    Connections beforeServerStops =
        new Connections(SmartLifecycle.DEFAULT_PHASE - 2047) {
          @Override
          public void stop() {
            events.add("in flight " + (writes.started.get() - writes.finished.get()));
            super.stop();
          }
        };
    try (var context =
        Applications.of()
            .web(WebApplicationType.REACTIVE)
            .initializers(
                (GenericApplicationContext beans) -> {
                  beans.registerBean(AbstractReactiveWebServerFactory.class, () -> server);
                  beans.registerBean("webHandler", Writes.class, () -> writes);
                  beans.registerBean(Connections.class, () -> beforeServerStops);
                  beans.registerBean(
                      HttpHandler.class,
                      () -> WebHttpHandlerBuilder.applicationContext(beans).build());
                })
            .run()) {
      writes.port =
          context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
      writes.send(writes.idle);
      assertThat(writes.awaitSuccesses()).isEqualTo(1);
      writes.send(writes.busy);
      if (name.equals("netty")) {
        // Reactor Netty loses a request only in a race with the start of its graceful shutdown.
        SmartLifecycle filter = context.getBean(NettyResponses.class);
        assertThat(filter.getPhase())
            .isGreaterThan(
                context.getBean("webServerGracefulShutdown", SmartLifecycle.class).getPhase());
        filter.stop();
        writes.send(writes.idle);
        assertThat(writes.started).hasValue(2);
      }
    }

    assertThat(writes.results).hasSizeGreaterThanOrEqualTo(4);
    assertThat(writes.awaitSuccesses()).isEqualTo(writes.started.get());
    assertThat(events).containsExactly("in flight 0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shardCoordinatorIsQuietUnlessItsLevelIsSet(boolean levelSet) {
    Logger pekko = (Logger) LoggerFactory.getLogger("org.apache.pekko");
    Level original = pekko.getLevel();
    try (var context =
        Applications.of()
            .initializers(beans -> pekko.setLevel(levelSet ? Level.INFO : null))
            .run()) {
      var filter =
          ((ExtendedActorSystem) context.getBean(MeshNode.class).system().classicSystem())
              .logFilter();
      String path = "pekko://actormesh/system/sharding/%sCoordinator/singleton/coordinator";
      String keyed = path.replace("%s", "actormesh-keyed-cart");
      Class<?> type = DDataShardCoordinator.class;

      assertThat(filter.isInfoEnabled(type, keyed)).isEqualTo(levelSet);
      assertThat(filter.isWarningEnabled(type, keyed)).isTrue();
      assertThat(filter.isInfoEnabled(type, path.replace("%s", "Cart"))).isTrue();
      pekko.setLevel(Level.DEBUG);
      assertThat(filter.isInfoEnabled(type, keyed)).isTrue();
    } finally {
      pekko.setLevel(original);
    }
  }

  @Test
  void removalOfTheNodeEndsTheApplication() {
    try (var context = Applications.of().run()) {
      Cluster cluster = Cluster.get(context.getBean(MeshNode.class).system().classicSystem());
      cluster.down(cluster.selfAddress());

      await().until(() -> !context.isActive());
    }
  }

  @Test
  void nodeIsReadyWithoutSpringApplicationAndSurvivesAPause() {
    try (var context = new AnnotationConfigApplicationContext()) {
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(
              new MapPropertySource(
                  "ports", Map.of("actormesh.cluster.port", 0, "actormesh.admin.port", 0)));
      context.register(Applications.Starter.class);
      context.refresh();
      context.stop();
      context.start();

      assertThat(Applications.readiness(context.getBean(MeshNode.class))).isEqualTo(200);
    }
  }
}
