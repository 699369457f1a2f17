package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Wallet;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmNode;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the wallets of {@link PaymentsNode} after a crash and a rolling update of three JVMs. */
@Tag("full")
@StartsJvms
class ReplayFaultsTest {
  private static final int ORDERS = 40;
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void everyStepTakesEffectOnceWithItsFirstOutcome(@TempDir Path directory) throws Exception {
    DeliveryLog log = new DeliveryLog(directory);
    try (Deployment deployment = new Deployment(PostgresDatabase.create(), log)) {
      deployment.useApplication(PaymentsNode.class);
      deployment.startCluster();
      place(deployment, 0, ORDERS / 2);
      Files.createFile(log.directory().resolve("crash"));
      place(deployment, ORDERS / 2, ORDERS);
      deployment.kill(
          await()
              .atMost(Deployment.TIMEOUT)
              .until(
                  () -> deployment.nodes().stream().filter(node -> !node.alive()).findAny(),
                  Optional::isPresent)
              .orElseThrow());
      deployment.nextRelease();
      List<JvmNode> previous = deployment.nodes();
      deployment.addNodes(previous.size());
      previous.forEach(deployment::drain);
      await()
          .atMost(Deployment.TIMEOUT)
          .pollInterval(Duration.ofMillis(200))
          .until(
              () -> {
                deployment
                    .database()
                    .execute(
                        "update actormesh_pending set next_attempt = 0 where failed_number > 0");
                return deployment.database().count("actormesh_pending") == 0;
              });

      for (int order = 0; order < ORDERS; order++) {
        String json = post(deployment, "/wallets/show", "", "{\"id\":\"" + order + "\"}");
        assertThat(new ObjectMapper().readValue(json, Wallet.Statement.class).notes())
            .containsExactlyInAnyOrder(
                "welcome",
                "debit declined",
                "bonus",
                "credit",
                "left",
                "right",
                "charge",
                "card declined");
      }
      System.out.println("Checker, replays: " + ORDERS + " orders with 9 calls each: passed");
    }
  }

  private static void place(Deployment deployment, int from, int to) {
    for (int order = from; order < to; order++) {
      var unused =
          post(
              deployment,
              "/orders/book",
              "order",
              "{\"id\":\"" + order + "\",\"note\":\"\",\"cents\":0}");
    }
  }

  /** Repeats a request until it has taken effect. */
  private static String post(Deployment deployment, String path, String key, String json) {
    return await()
        .atMost(Deployment.TIMEOUT)
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .until(
            () -> {
              JvmNode node =
                  deployment.nodes().stream().filter(JvmNode::alive).findFirst().orElseThrow();
              HttpRequest.Builder request =
                  HttpRequest.newBuilder(node.uri(path))
                      .header("Content-Type", "application/json")
                      .POST(HttpRequest.BodyPublishers.ofString(json));
              if (!key.isEmpty()) {
                request.header("Idempotency-Key", key);
              }
              return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            },
            response -> response.statusCode() == 200 || response.statusCode() == 410)
        .body();
  }
}
