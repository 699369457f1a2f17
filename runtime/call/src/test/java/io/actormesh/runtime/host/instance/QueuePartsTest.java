package io.actormesh.runtime.host.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.host.FakeCall;
import io.actormesh.runtime.host.HostFixture;
import io.actormesh.runtime.host.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

@NullUnmarked // The test passes null for unused dependencies.
class QueuePartsTest {

  private static HostedCall<Probe.Command> call() {
    return new HostedCall<>(
        FakeCall.local(HostFixture.key("say"), "x"), HostFixture.binding("say"), null);
  }

  @Test
  void instanceCallsGrowBeyondInitialCapacityAndSupportRemoval() {
    InstanceCalls<Probe.Command> live = new InstanceCalls<>();
    List<HostedCall<Probe.Command>> calls = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      HostedCall<Probe.Command> call = call();
      calls.add(call);
      live.add(call);
    }
    AtomicInteger found = new AtomicInteger();
    live.forEach(call -> found.incrementAndGet());
    assertThat(found).hasValue(500);
    calls.forEach(live::remove);
    assertThat(live.isEmpty()).isTrue();
  }
}
