package io.actormesh.runtime.host.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.host.FakeCall;
import io.actormesh.runtime.host.HostFixture;
import io.actormesh.runtime.host.Probe.Command;
import io.actormesh.runtime.host.Probe.Say;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.CallLimit;
import io.actormesh.runtime.policy.CallLimit.At;
import io.actormesh.runtime.policy.CallLimit.Most;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.throttle.Rate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the {@code throttle.limits} that the serving node enforces. */
class ServedLimitsTest {

  private static final CallMatch SAY =
      new CallMatch(Map.of(CallAttribute.parse("operation").orElseThrow(), Set.of("say")));
  private static final Optional<CallLimit.Key> EACH_CLIENT =
      Optional.of(new CallLimit.Key(Optional.empty()));

  private final HostFixture mesh = new HostFixture();
  private final List<ActorRef<String>> replyRefs = new CopyOnWriteArrayList<>();

  @BeforeEach
  void serve() {
    mesh.serve(this::neverReplying);
  }

  @AfterEach
  void close() {
    mesh.close();
  }

  private Behavior<Command> neverReplying() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Say.class,
            say -> {
              replyRefs.add(say.replyTo());
              return Behaviors.same();
            })
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  private void limit(At at, Optional<CallLimit.Key> key, Most threshold) {
    CallLimit limit = new CallLimit("some", at, SAY, Set.of(), key, threshold, false);
    mesh.with(new HostFixture.Policy().limits(limit));
  }

  private FakeCall say() {
    return mesh.call(mesh.say("x"));
  }

  private LimitSnapshot limitStats() {
    return mesh.host.limitStats().get(0).limits().get(0);
  }

  @Test
  void inFlightLimitAppliesToAllCallers() {
    limit(At.SERVICE, Optional.empty(), new Most.InFlight(2));
    FakeCall first = say();
    FakeCall second = mesh.call(mesh.say("x").withTimeout(HostFixture.SHORT_DEADLINE));
    await().until(() -> replyRefs.size() == 2);
    assertThat(say().awaitRefusal()).isEqualTo(RefusalReason.IN_FLIGHT_LIMIT);
    assertThat(mesh.call(mesh.note("other")).await().kind()).isEqualTo("accepted");
    assertThat(limitStats().inFlight()).isEqualTo(2);
    assertThat(limitStats().refused()).hasSize(1);

    replyRefs.get(0).tell("done");
    assertThat(first.awaitReply()).isEqualTo("done");
    mesh.skipToDeadline(second);
    assertThat(second.awaitRefusal()).isEqualTo(RefusalReason.UNANSWERED);
    await().until(() -> limitStats().inFlight() == 0);
    // A call that was admitted under a limit releases its slot even if the limit has since been
    // removed.
    FakeCall third = say();
    await().until(() -> replyRefs.size() == 3);
    mesh.with(new HostFixture.Policy());
    replyRefs.get(2).tell("done");
    assertThat(third.awaitReply()).isEqualTo("done");
    limit(At.SERVICE, Optional.empty(), new Most.InFlight(2));
    await().until(() -> limitStats().inFlight() == 0);
  }

  @Test
  void rateLimitAppliesPerClient() {
    limit(At.SERVICE, EACH_CLIENT, new Most.Calls(Rate.perSecond(1).withBurst(1)));
    FakeCall otherClientCall = mesh.say("x");
    otherClientCall.identity = "bob";
    say();
    FakeCall rejected = say();
    assertThat(rejected.awaitRefusal()).isEqualTo(RefusalReason.RATE_LIMIT);
    assertThat(rejected.awaitLimit()).isEqualTo(new LimitReached("throttle.limits.some", 1, true));
    mesh.call(otherClientCall);
    await().until(() -> replyRefs.size() == 2);

    // Anonymous clients are identified by their address, regardless of the ingress that they use.
    mesh.call(from(7, "ingress@n1"));
    mesh.call(from(8, "ingress@n1"));
    assertThat(mesh.call(from(7, "ingress@n2")).awaitRefusal()).isEqualTo(RefusalReason.RATE_LIMIT);
    await().until(() -> replyRefs.size() == 4);
  }

  private FakeCall from(int client, String ingress) {
    FakeCall call = mesh.say("x");
    call.identity = null;
    call.client = client;
    call.caller = ingress;
    return call;
  }

  @Test
  void clientSideLimitIsNotEnforcedAgainByServer() {
    limit(At.CALLER, Optional.empty(), new Most.InFlight(1));
    say();
    say();
    await().until(() -> replyRefs.size() == 2);
    assertThat(mesh.host.limitStats().get(0).limits()).isEmpty();
  }
}
