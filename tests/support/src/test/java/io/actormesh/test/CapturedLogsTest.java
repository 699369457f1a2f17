package io.actormesh.test;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import ch.qos.logback.classic.Level;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

class CapturedLogsTest {

  private static final Logger LOG = LoggerFactory.getLogger(CapturedLogsTest.class);

  @RegisterExtension static final CapturedLogs CLASS_LOGS = CapturedLogs.of(CapturedLogsTest.class);

  @RegisterExtension final CapturedLogs logs = CapturedLogs.of(CapturedLogsTest.class);

  @BeforeAll
  static void logBeforeAllTests() {
    LOG.info("before all");
  }

  @AfterAll
  static void staticFieldCapturesWholeClass() {
    LOG.info("after all");

    assertThat(CLASS_LOGS.messages()).startsWith("before all").endsWith("after all");
  }

  @RepeatedTest(2)
  void instanceFieldCapturesOneTestAndOnlyItsLogger() {
    LOG.info("call {}", 1);
    LoggerFactory.getLogger(LOG.getName() + ".child").warn("child");
    LoggerFactory.getLogger("other").warn("other");

    assertThat(logs.messages()).containsExactly("call 1", "child");
    assertThat(logs.messages(Level.WARN)).containsExactly("child");
  }

  @Test
  void closeStopsCapturingAndRestoresLevel() {
    CapturedLogs debug = CapturedLogs.of(LOG.getName()).withLevel(Level.DEBUG);
    LOG.info("before");
    try (debug) {
      debug.start();
      LOG.debug("during");
    }
    LOG.info("after");

    assertThat(debug.messages()).containsExactly("during");
    assertThat(LOG.isDebugEnabled()).isFalse();
  }

  @Test
  void errorsIncludeOnlyWarningsWithStackTrace() {
    try (CapturedLogs errors = CapturedLogs.errors().start()) {
      LOG.info("info", new IllegalStateException());
      LOG.warn("plain warning");
      LOG.warn("warning", new IllegalStateException());
      LOG.error("error");

      assertThat(errors.messages())
          .contains("warning", "error")
          .doesNotContain("info", "plain warning");
    }
  }

  @Test
  void eventKeepsMdcOfLoggingThread() {
    MDC.put("request", "r1");
    LOG.info("served");
    MDC.remove("request");

    assertThat(logs.events().get(0).getMDCPropertyMap()).containsEntry("request", "r1");
  }

  @Test
  void blockingCaptureBlocksLoggingThreadUntilClosed() {
    CompletableFuture<Void> logged;
    try (CapturedLogs output = CapturedLogs.of(LOG.getName()).blocking().start()) {
      logged = CompletableFuture.runAsync(() -> LOG.info("from another thread"));

      output.awaitMessage("from", "thread");
      assertThat(logged).isNotDone();
    }
    assertThat(logged).succeedsWithin(30, SECONDS);
  }

  @Test
  void readingBeforeStartAndStartingTwiceFail() {
    assertThatIllegalStateException()
        .isThrownBy(CapturedLogs.root()::messages)
        .withMessageContaining("never started");
    assertThatIllegalStateException().isThrownBy(logs::start).withMessageContaining("already");
  }
}
