package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Stages;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.typed.Cluster;
import org.awaitility.core.ConditionFactory;

/**
 * A node of {@link ArbiterNodes}, which may still be starting.
 *
 * @param port the cluster port, which also determines the node's name and directory
 */
record ArbiterNode(int port, CompletableFuture<MeshNode> started, AtomicBoolean ranSingleton) {

  static final int KEYS = 12;
  static final String POLICY = "/mesh/v1/policies/diary";

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  static ConditionFactory patiently(String alias) {
    return await(alias).atMost(TIMEOUT);
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  /** Waits until the node has started, and returns it. */
  MeshNode running() {
    patiently("the start of " + address()).until(started::isDone);
    return started.join();
  }

  void assertFailedStart(String... texts) {
    assertThat(started).failsWithin(TIMEOUT).withThrowableThat().withMessageContainingAll(texts);
    assertThat(ranSingleton).isFalse();
  }

  void drain() {
    assertThat(running().drain()).succeedsWithin(TIMEOUT);
    get(running().whenTerminated());
  }

  String admin(String path) {
    return ViewAdmin.get(running(), path);
  }

  void putPolicy(String text) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + running().adminPort() + POLICY))
            .header("Content-Type", "application/hocon")
            .PUT(HttpRequest.BodyPublishers.ofString(text))
            .build();
    var response = get(HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }

  int members() {
    return Cluster.get(running().system()).state().members().size();
  }

  /** Appends to a diary, and returns its number of entries. */
  CompletableFuture<Integer> append(String key) {
    return running()
        .asService()
        .client(Diary.CONTRACT)
        .<Integer>ask(replyTo -> new Diary.Append(key, "text", replyTo));
  }

  void awaitReady() {
    patiently("the readiness of " + address()).until(running()::ready);
  }

  /** Waits until this node is ready, and has written to {@value #KEYS} diaries in one pass. */
  void awaitWrites() {
    awaitReady();
    patiently("writes through " + address())
        .until(
            () -> IntStream.range(0, KEYS).allMatch(key -> Stages.succeeds(append("probe" + key))));
  }

  /** Waits until this node could continue the mesh alone. */
  void awaitVoter() {
    patiently("the vote of " + address())
        .until(
            () ->
                admin("/metrics")
                    .lines()
                    .anyMatch(line -> line.matches("mesh_cluster_arbiter_up.* 1.*")));
  }
}
