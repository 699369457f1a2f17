package io.actormesh.spring.autoconfigure;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.testkit.MeshCluster;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

@Tag("extended")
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
          context.getBean(MeshNode.class).client(CACHE).ask(replyTo -> new Lookup(500, replyTo));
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
