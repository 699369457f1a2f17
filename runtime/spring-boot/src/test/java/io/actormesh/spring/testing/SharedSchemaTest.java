package io.actormesh.spring.testing;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.spring.autoconfigure.MeshAutoConfiguration;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/** Runs test classes with different cached contexts on one PostgreSQL schema. */
@Tag("full")
class SharedSchemaTest {

  private static volatile String url = "";

  private final List<TestContextManager> classes = new ArrayList<>();
  private PostgresDatabase database;

  /** The work of one context's node. */
  static final class Work {
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<String> entities = new CopyOnWriteArrayList<>();

    /** A starting node inspects stored keys with disabled clients, so only the last ones work. */
    final List<ServiceClients> clients = new CopyOnWriteArrayList<>();
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(MeshAutoConfiguration.class)
  static class Application {
    @Bean
    Work work() {
      return new Work();
    }

    @Bean
    MeshNodeCustomizer services(Work work) {
      return node ->
          node.hostWith(
                  Diary.CONTRACT,
                  Diary.placement(),
                  (clients, key) -> {
                    // The node inspects the behavior with numeric keys.
                    if (Character.isLetter(key.charAt(0))) {
                      work.clients.add(clients);
                      work.entities.add(key);
                    }
                    return new Diary(PersistenceId.of("diary", key));
                  })
              .consume(
                  EventConsumer.fromNow("reader", Diary.CONTRACT, Diary.Entry.class),
                  (event, clients) -> {
                    work.events.add(event.value().text());
                    return CompletableFuture.completedFuture(Done.done());
                  });
    }
  }

  @SpringBootTest(
      classes = Application.class,
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {"actormesh.state.user=shop", "actormesh.services.diary.deadline=30s"})
  static class First {
    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
      String current = url;
      properties.add("actormesh.state.url", () -> current);
    }
  }

  @TestPropertySource(properties = "actormesh.node.zone=second")
  static class Second extends First {}

  @TestPropertySource(properties = "actormesh.cluster.arbiter=postgresql")
  static class WithArbiter extends First {}

  @TestPropertySource(properties = "actormesh.node.zone=second")
  static class SecondWithArbiter extends WithArbiter {}

  @TestExecutionListeners(DependencyInjectionTestExecutionListener.class)
  static class WithOwnListeners extends First {}

  /** A test method that Spring's framework runs until it is closed. */
  private final class RunningTest implements AutoCloseable {
    private final TestContextManager manager;
    private final First instance;
    private final MeshCluster mesh;
    private final Work work;

    RunningTest(First instance) throws Exception {
      this.instance = instance;
      manager = new TestContextManager(instance.getClass());
      manager.beforeTestClass();
      manager.prepareTestInstance(instance);
      classes.add(manager);
      manager.beforeTestMethod(instance, Object.class.getMethod("toString"));
      mesh = manager.getTestContext().getApplicationContext().getBean(MeshCluster.class);
      work = manager.getTestContext().getApplicationContext().getBean(Work.class);
    }

    int append(String key, String text) {
      return get(
          mesh.client(Diary.CONTRACT)
              .<Integer>ask(replyTo -> new Diary.Append(key, text, replyTo)));
    }

    List<String> read(String key) {
      return get(mesh.client(Diary.CONTRACT)
              .<Diary.Entries>ask(replyTo -> new Diary.Read(key, replyTo)))
          .texts();
    }

    void remindNow(String key) {
      get(
          work.clients
              .get(work.clients.size() - 1)
              .reminders(Diary.CONTRACT)
              .<Done>at("ring", Instant.EPOCH, replyTo -> new Diary.Ring(key, "ring", replyTo)));
    }

    @Override
    public void close() {
      try {
        manager.afterTestMethod(instance, Object.class.getMethod("toString"), null);
        manager.afterTestClass();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @BeforeEach
  void createDatabase() throws Exception {
    database = PostgresDatabase.create();
    url = database.url();
  }

  @AfterEach
  void closeContexts() {
    classes.forEach(manager -> manager.getTestContext().markApplicationContextDirty(null));
    database.close();
  }

  @Test
  void idleContextTakesNoWorkAndSeesTheCurrentStateWhenItIsUsedAgain() throws Exception {
    Work idle;
    try (RunningTest test = new RunningTest(new First())) {
      idle = test.work;
      assertThat(test.append("ann", "one")).isEqualTo(1);
      await().atMost(30, SECONDS).until(() -> idle.events.contains("one"));
    }

    // The URL differs, but the schema is the same.
    url = database.url() + (url.contains("?") ? "&" : "?") + "ApplicationName=second";
    Work second;
    try (RunningTest test = new RunningTest(new Second())) {
      second = test.work;
      assertThat(test.append("ann", "two")).isEqualTo(2);
      for (int i = 0; i < 20; i++) {
        test.remindNow("key" + i);
      }
      await().atMost(30, SECONDS).until(() -> second.events.size() == 21);
      await()
          .during(Duration.ofSeconds(3))
          .until(() -> idle.events.equals(List.of("one")) && idle.entities.equals(List.of("ann")));
    }

    try (RunningTest test = new RunningTest(new First())) {
      assertThat(test.work).isSameAs(idle);
      assertThat(test.read("ann")).containsExactly("one", "two");
      assertThat(test.append("ann", "three")).isEqualTo(3);
      test.remindNow("bob");
      await().atMost(30, SECONDS).until(() -> idle.events.size() == 3);
      assertThat(idle.events).containsExactlyInAnyOrder("one", "three", "ring");
      assertThat(second.events).hasSize(21);
      test.mesh.resetState();
    }

    try (RunningTest test = new RunningTest(new Second())) {
      assertThat(test.append("ann", "after the reset")).isEqualTo(1);
      await().atMost(30, SECONDS).until(() -> second.events.contains("after the reset"));
    }
  }

  @Test
  void classThatReplacesTheListenersResumesItsCachedContext() throws Exception {
    Work first;
    try (RunningTest test = new RunningTest(new First())) {
      first = test.work;
    }
    RunningTest second = new RunningTest(new Second());
    second.close();
    // Closes the second context, so that only the first can deliver the event.
    second.manager.getTestContext().markApplicationContextDirty(null);

    try (RunningTest test = new RunningTest(new WithOwnListeners())) {
      assertThat(test.work).isSameAs(first);
      assertThat(test.append("ann", "one")).isEqualTo(1);
      await().atMost(30, SECONDS).until(() -> first.events.contains("one"));
    }
  }

  @Test
  void contextOfARunningTestIsNotSuspended() throws Exception {
    try (RunningTest first = new RunningTest(new First())) {
      assertThat(first.append("ann", "one")).isEqualTo(1);
      try (RunningTest parallel = new RunningTest(new Second())) {
        assertThat(parallel.append("bob", "one")).isEqualTo(1);
      }

      assertThat(first.append("ann", "two")).isEqualTo(2);
      assertThat(first.work.entities).containsExactly("ann");
    }
  }

  @Test
  void contextsWithAnArbiterServeTheSameEntities() throws Exception {
    try (RunningTest test = new RunningTest(new WithArbiter())) {
      assertThat(test.append("ann", "one")).isEqualTo(1);
    }
    try (RunningTest test = new RunningTest(new SecondWithArbiter())) {
      assertThat(test.append("ann", "two")).isEqualTo(2);
    }
    try (RunningTest test = new RunningTest(new WithArbiter())) {
      assertThat(test.append("ann", "three")).isEqualTo(3);
    }
  }

  @Test
  void contextIsRefusedBesideAMeshThatIsNotATestContext() {
    try (MeshNode production =
        MeshNode.builder()
            .config(
                ConfigFactory.parseString(
                        database.settings() + "actormesh.drain.quiet-period = 100 ms")
                    .withFallback(ConfigFactory.load()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .host(
                Diary.CONTRACT, Diary.placement(), key -> new Diary(PersistenceId.of("diary", key)))
            .start()) {
      assertThatThrownBy(() -> new RunningTest(new Production()))
          .hasStackTraceContaining("already runs diary")
          .hasStackTraceContaining("127.0.0.1:" + production.clusterPort());
    }
  }

  /** Has its own cache key, because Spring does not retry a context that has failed to load. */
  @TestPropertySource(properties = "actormesh.node.zone=refused")
  static class Production extends First {}
}
