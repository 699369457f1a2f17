package io.actormesh.membership.formation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class JoinProgressTest {

  private static final DiscoveredNodes PODS =
      new DiscoveredNodes(
          "pods",
          "greeter",
          Optional.empty(),
          Optional.empty(),
          3,
          Duration.ofSeconds(5),
          true,
          7627);

  private static final List<HostPort> TWO_NODES =
      List.of(new HostPort("10.0.0.1", 7627), new HostPort("10.0.0.2", 7627));

  private final Logger logger = (Logger) LoggerFactory.getLogger(JoinProgress.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final JoinProgress progress = new JoinProgress(PODS.describe());

  @BeforeEach
  void attachAppender() {
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void detachAppender() {
    logger.detachAppender(log);
  }

  @Test
  void logsFailedLookupWithFixImmediatelyAndAgainAfterOneMinute() {
    var failure = new CompletionException(new MembershipException("The API is down", "Start it."));

    for (int i = 0; i < 13; i++) {
      progress.onFailure(failure);
    }

    assertThat(lines())
        .hasSize(2)
        .allMatch(line -> line.endsWith("pods 'greeter' failed: The API is down. Fix: Start it."));
    assertThat(progress.problem().fix()).isEqualTo("Start it.");
  }

  @Test
  void logsWaitReasonOnlyIfItPersists() {
    String reason = JoinDiagnosis.formationBlocker(PODS, TWO_NODES, List.of());

    progress.onWaiting(reason);
    progress.onWaiting(reason);
    assertThat(lines()).isEmpty();
    progress.onWaiting(reason);
    progress.onWaiting(reason);

    assertThat(lines()).containsExactly(reason);
    assertThat(reason).contains("10.0.0.2:7627", "requires 3 nodes", "required-nodes");
  }

  @Test
  void unresponsiveNodesTakePrecedenceInWaitReason() {
    assertThat(
            JoinDiagnosis.formationBlocker(PODS, TWO_NODES, List.of("greeter-2 (10.0.0.2:7627)")))
        .startsWith("No response from [greeter-2 (10.0.0.2:7627)]")
        .contains("delete the pod");
  }

  @Test
  void logsNothingWhileMeshFormsNormally() {
    DiscoveredNodes pair =
        new DiscoveredNodes(
            "pods", "x", Optional.empty(), Optional.empty(), 2, Duration.ofSeconds(5), true, 7627);

    for (int i = 0; i < 20; i++) {
      progress.onWaiting(JoinDiagnosis.formationBlocker(pair, TWO_NODES, List.of()));
    }

    assertThat(lines()).isEmpty();
  }

  /** Returns the logged lines, after the background thread has written all of them. */
  private List<String> lines() {
    String end = UUID.randomUUID().toString();
    NonBlockingLogger.of(JoinProgress.class).warn(end);
    await().until(() -> messages().anyMatch(end::equals));
    log.list.removeIf(event -> event.getFormattedMessage().equals(end));
    return messages().toList();
  }

  private Stream<String> messages() {
    return log.list.stream().map(ILoggingEvent::getFormattedMessage);
  }
}
