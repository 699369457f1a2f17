package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static io.actormesh.runtime.client.TestClients.failure;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.router.cluster.Explanation;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests how the calling node applies routing and fault injection rules, in virtual time. */
class TrafficRuleCallsTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));

  private static final Duration SECOND = Duration.ofSeconds(1);

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  @Test
  void routesCallsByGroupOfCallingNode() {
    String rules =
        """
        errands.routes = [
          { when { group = "zone:there" }, to = "number:0" }
          { when { group = [blue, "%s"] }, to = "number:2" }
          { to = "number:1" }
        ]
        """;
    try (TestClients caller =
        new TestClients(KIT.system(), rules.formatted(TestClients.LOCAL_GROUP))) {
      caller.instances(READY, READY, READY);
      for (int i = 0; i < 10; i++) {
        assertThat(caller.call(SECOND)).isCompleted();
      }
      assertThat(caller.called).hasSize(10).containsOnly(2);
    }
  }

  @Test
  void explanationNamesMatchingRoutingRule() {
    String rules = "errands.routes = [{ to = \"number:1\", fallback = any }]";
    try (TestClients caller = new TestClients(KIT.system(), rules).instances(READY, READY)) {
      Explanation route = caller.explain().route();
      assertThat(route.picked()).isEqualTo("home/1");
      assertThat(route.because()).startsWith("routes[0] sends the call to [number:1]");
      assertThat(route.rule()).isEqualTo(route.because());
      assertThat(route.candidates())
          .extracting(Explanation.Candidate::excluded)
          .containsExactly("excluded by a routing rule", "");
    }
  }

  @Test
  void injectsFaultsOnlyIfEnabled() throws Exception {
    String rules = "errands.faults = [{ when { \"header:x-test\" = \"*\" }, refuse = on }]";
    for (Map.Entry<String, String> header :
        Map.of("Mesh-Fault", "errands=refuse", "X-Test", "on").entrySet()) {
      for (boolean allowed : List.of(true, false)) {
        try (TestClients caller =
            new TestClients(KIT.system(), rules, new VirtualTime(), allowed)) {
          caller.instances(READY);
          CompletableFuture<TestContract.Done> call =
              caller
                  .clients
                  .client(TestContract.CONTRACT)
                  .withHeader(header.getKey(), header.getValue())
                  .<TestContract.Done>ask(replyTo -> new TestContract.Run("", replyTo))
                  .toCompletableFuture();
          if (allowed) {
            assertThat(failure(call).code()).isEqualTo(FailureCode.INJECTED);
          } else {
            assertThat(call).isCompleted();
          }
          assertThat(caller.called).hasSize(allowed ? 0 : 1);
        }
      }
    }
  }

  @Test
  void faultRuleCanMatchGroupOfCallingNode() throws Exception {
    String rules =
        """
        errands.faults = [{ when { group = "%s" }, refuse = on }]
        """;
    try (TestClients inGroup =
            new TestClients(KIT.system(), rules.formatted(TestClients.LOCAL_GROUP))
                .instances(READY);
        TestClients other =
            new TestClients(KIT.system(), rules.formatted("blue")).instances(READY)) {
      assertThat(failure(inGroup.call(SECOND)).code()).isEqualTo(FailureCode.INJECTED);
      assertThat(other.call(SECOND)).isCompleted();
    }
  }
}
