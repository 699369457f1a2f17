package io.actormesh.client;

import static io.actormesh.client.Outcomes.failure;
import static io.actormesh.client.Outcomes.reply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The failures of workflow calls, against scripted servers in virtual time. */
class WorkflowCallsTest {
  public record Hook(String url) {}

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final ManualTimers time = new ManualTimers();
  private final ScriptedIngress a = new ScriptedIngress();
  private final ScriptedIngress b = new ScriptedIngress();

  WorkflowCallsTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    a.close();
    b.close();
  }

  private HttpWorkflowClient<Hook> hooks(URI... urls) {
    return MeshClient.builder(urls).token(() -> "secret").build(time).workflow("hooks", Hook.class);
  }

  private static String status(String phase) {
    return "{\"id\":\"m\",\"phase\":\"" + phase + "\",\"state\":{\"url\":\"u\"},\"later\":1}";
  }

  @Test
  void startIsRepeatedAtAnotherIngressWithItsToken() throws Exception {
    var call = hooks(a.url(), b.url()).start("m/1", new Hook("u"), "a&b c");
    a.next().socket().close();
    var request = b.next();
    request.reply(status("RUNNING"));

    assertThat(request.line()).startsWith("PUT /hooks/m%2F1?lane=a%26b%20c ");
    assertThat(request.headers()).containsEntry("authorization", "Bearer secret");
    assertThat(reply(call).state()).isEqualTo(new Hook("u"));
  }

  @Test
  void errorPageOfAProxyIsNotAnUnknownInstance() throws Exception {
    var call = hooks(a.url()).status("m");
    a.next().respond(404, "<h1>Not found</h1>");

    assertThat(failure(call).code()).isEqualTo(FailureCode.NOT_FOUND);
  }

  @Test
  void requestWithoutABodyMayHaveStartedUnlessItsConnectionWasRefused() throws Exception {
    Duration once = Duration.ofMillis(60);
    var lost = hooks(a.url()).withDeadline(once).lane("l").resetLimit();
    // The JDK's client repeats only GET and HEAD by itself.
    a.next().socket().close();
    assertThat(failure(lost).started()).isEqualTo(Started.MAYBE);

    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(a.address(), 0));
      var refused =
          hooks(URI.create("http://127.0.0.1:" + closed.getLocalPort()))
              .withDeadline(once)
              .lane("l")
              .resetLimit();
      assertThat(failure(refused).started()).isEqualTo(Started.NO);
    }
  }

  @Test
  void resultOutlastsTheDeadlinesOfItsQueries() throws Exception {
    var result = hooks(a.url()).result("m", Duration.ofDays(365_000));
    a.next().reply(status("RUNNING"));
    time.runNext(PAUSE);
    a.next().fail(FailureCode.DEADLINE, "maybe");
    time.runNext(PAUSE);
    a.next().reply(status("FAILED"));

    assertThat(reply(result).phase()).isEqualTo(HttpWorkflowStatus.Phase.FAILED);
  }

  @Test
  void resultSendsNoQueryAfterItsTimeoutDuringAnOutage() throws Exception {
    var result = hooks(a.url()).result("m", Duration.ofMillis(5));
    a.next().fail(FailureCode.DEADLINE, "maybe");
    time.runNext(PAUSE);

    assertThatThrownBy(() -> reply(result)).hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void resultEndsAtItsTimeout() throws Exception {
    var result = hooks(a.url()).result("m", Duration.ZERO);
    a.next().reply(status("RUNNING"));

    assertThatThrownBy(() -> reply(result)).hasCauseInstanceOf(TimeoutException.class);
  }
}
