package io.actormesh.durable.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Diaries;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exhausts the connection limit of PostgreSQL, and verifies the findings and the log. */
@Tag("full")
class DatabaseIncidentTest {

  private static final int CALLS = 100;

  @Test
  void exhaustedConnectionLimitIsOneFindingWithFewStackTraces() throws Exception {
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    try (CapturedLogs log = CapturedLogs.root();
        PostgresServer server = PostgresServer.start()) {
      server.execute("create role app login");
      server.execute("create database limited owner app");
      String settings =
          Sql.settings(server.url("limited"))
              + "\nactormesh.state.user = app\nactormesh.services.diary.deadline = 5 s";
      try (Diaries diaries = new Diaries(2, settings)) {
        diaries.awaitWritable();
        log.start();
        server.execute("alter role app connection limit 0");
        server.execute(
            "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app'");
        AtomicInteger sent = new AtomicInteger();
        AtomicInteger failed = new AtomicInteger();
        var unused =
            load.scheduleAtFixedRate(
                () -> {
                  var ignored =
                      diaries
                          .append("key-" + sent.incrementAndGet(), "text")
                          .exceptionally(failure -> failed.incrementAndGet());
                },
                0,
                40,
                TimeUnit.MILLISECONDS);

        await().atMost(Duration.ofSeconds(60)).until(() -> failed.get() >= CALLS);
        await()
            .atMost(Duration.ofSeconds(60))
            .untilAsserted(
                () ->
                    assertThat(problems(diaries))
                        .singleElement()
                        .asString()
                        .contains(
                            "CHECK-DATABASE",
                            "calls to diary are failing",
                            "too many connections",
                            "Raise the database's connection limit"));
        assertThat(log.events().stream().filter(event -> event.getThrowableProxy() != null))
            .hasSizeLessThan(failed.get() / 4);

        server.execute("alter role app connection limit -1");
        diaries.awaitWritable();
        load.shutdownNow();
      }
    } finally {
      load.shutdownNow();
    }
  }

  /** Returns the errors and warnings, except those about a busy test machine. */
  private static List<String> problems(Diaries diaries) throws IOException {
    return new ObjectMapper()
        .readTree(diaries.admin("GET", "/mesh/v1/check").body())
        .path("findings")
        .valueStream()
        .filter(finding -> !finding.path("severity").asText().equals("info"))
        .map(JsonNode::toString)
        .filter(finding -> !finding.matches(".*CHECK-WARNING.*(JVM|starved).*"))
        .toList();
  }
}
