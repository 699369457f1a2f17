package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.it.Beacon.Identity;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Calls the {@link Beacon} singleton over HTTP, and checks the lines that it prints. */
final class Beacons {

  /** The path that returns the identity of the singleton. */
  static final String SINGLETON = "/beacon/identify";

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern LINE = Pattern.compile("BEACON (\\S+) at (\\d+)\\.");

  private Beacons() {}

  /** Sends one request, which must succeed, and returns the identity of the actor that replied. */
  static Identity call(JvmNode through, String path) throws IOException {
    Http.Response response = Http.post(through.uri(path), "{}");
    assertThat(response.status()).as("%s%s: %s", through, path, response.body()).isEqualTo(200);
    return JSON.readValue(response.body(), Identity.class);
  }

  /** Waits until the singleton replies to a call through the given node. */
  static Identity awaitSingleton(JvmNode through) {
    return await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> call(through, SINGLETON), identity -> true);
  }

  /** Waits until an instance on another node has replaced the given one. */
  static Identity awaitSuccessor(JvmNode through, Identity former) {
    return await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> call(through, SINGLETON), next -> !next.node().equals(former.node()));
  }

  /** Asserts that each instance printed its last line before the next one printed its first. */
  static void assertNoOverlap(JvmMesh mesh) {
    List<LongSummaryStatistics> lifetimes =
        LINE
            .matcher(mesh.logs())
            .results()
            .collect(
                Collectors.groupingBy(
                    line -> line.group(1),
                    Collectors.summarizingLong(line -> Long.parseLong(line.group(2)))))
            .values()
            .stream()
            .sorted(Comparator.comparingLong(LongSummaryStatistics::getMin))
            .toList();
    assertThat(lifetimes).hasSizeGreaterThan(1);
    for (int i = 1; i < lifetimes.size(); i++) {
      assertThat(lifetimes.get(i).getMin())
          .as("the start of instance %d in %s", i, lifetimes)
          .isGreaterThanOrEqualTo(lifetimes.get(i - 1).getMax());
    }
  }
}
