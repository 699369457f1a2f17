package io.actormesh.runtime.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StartedPartsTest {

  private final List<String> stopped = new CopyOnWriteArrayList<>();
  private final VirtualTime time = new VirtualTime();
  private final StartedParts parts = new StartedParts(time, name -> {});

  @Test
  void partsStopInReverseOrderAfterMonitorsAndActorSystem() throws Exception {
    start("loops", StopPhase.DEFAULT);
    start("system", StopPhase.ACTOR_SYSTEM);
    start("host", StopPhase.DEFAULT);
    start("vitals", StopPhase.MONITOR);
    start("clients", StopPhase.DEFAULT);
    stopAll();
    assertThat(stopped).containsExactly("vitals", "system", "clients", "host", "loops");
  }

  @Test
  void callersCanBeStoppedAheadOfTheOtherParts() {
    start("system", StopPhase.ACTOR_SYSTEM);
    start("warm-up", StopPhase.CALLER);
    assertThat(parts.stopCallers()).isCompleted();
    assertThat(stopped).containsExactly("warm-up");
  }

  @Test
  void partThatStartsAfterShutdownIsStoppedImmediately() throws Exception {
    stopAll();
    start("warm-up", StopPhase.CALLER);
    assertThat(stopped).containsExactly("warm-up");
  }

  @Test
  void partsStopOnlyOnce() throws Exception {
    start("host", StopPhase.DEFAULT);
    assertThat(parts.stop()).isSameAs(parts.stop());
    stopAll();
    assertThat(stopped).containsExactly("host");
  }

  @Test
  void failingOrHangingPartDoesNotBlockOthers() {
    start("loops", StopPhase.DEFAULT);
    parts.add("endless", StopPhase.DEFAULT, "", part -> new CompletableFuture<>());
    parts.add(
        "failing", StopPhase.DEFAULT, "", part -> CompletableFuture.failedFuture(new Exception()));
    parts.add(
        "broken",
        "",
        part -> {
          throw new NoClassDefFoundError("com/acme/Lost");
        });

    CompletionStage<?> all = parts.stop();
    time.advance(Duration.ofMillis(1_999));
    assertThat(stopped).isEmpty();
    time.advance(Duration.ofMillis(1));

    assertThat(all).isCompleted();
    assertThat(stopped).containsExactly("loops");
  }

  @Test
  void partIsRegisteredBeforeObserverIsNotified() throws Exception {
    StartedParts failing =
        new StartedParts(
            time,
            name -> {
              throw new IllegalStateException(name);
            });
    assertThatThrownBy(() -> failing.add("host", "part", stopped::add)).hasMessage("host");
    failing.stop().toCompletableFuture().get(10, TimeUnit.SECONDS);
    assertThat(stopped).containsExactly("part");
  }

  private void start(String name, StopPhase phase) {
    parts.add(
        name,
        phase,
        name,
        part -> {
          stopped.add(part);
          return CompletableFuture.completedFuture(part);
        });
  }

  private void stopAll() throws Exception {
    parts.stop().toCompletableFuture().get(10, TimeUnit.SECONDS);
  }
}
