package io.actormesh.runtime.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

class DrainSequenceTest {

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final List<String> log = new ArrayList<>();
  private final DrainSequence sequence =
      new DrainSequence(new SlowSteps(), time, Duration.ofSeconds(10));
  private boolean consulResponds = true;
  private boolean ingressIsIdle;
  private boolean voteIsSpare = true;

  @Test
  void stepsRunInOrderAndGetOneSecondEachAfterTheDrainTimeout() {
    CompletionStage<Duration> drained = sequence.drain();

    time.advance(Duration.ofMinutes(1));

    assertThat(log)
        .containsExactly(
            "0 s: announce",
            "0 s: drain ingress",
            "0 s: drain streams within 10 s",
            "0 s: terminate ingress within 10 s",
            "10 s: flush tells within 0 s",
            "10 s: hand off partitions within 1 s",
            "11 s: hand off singletons within 1 s",
            "12 s: drain host within 1 s",
            "13 s: stop shard regions",
            "13 s: flush tells within 0 s",
            "13 s: drain links",
            "13 s: deregister",
            "13 s: flush telemetry");
    assertThat(drained).isCompletedWithValue(Duration.ofSeconds(13));
  }

  @Test
  void bufferedTellsLeaveHalfOfTheTimeToTheHandoffs() {
    ingressIsIdle = true;
    var unused = sequence.drain();

    time.advance(Duration.ofMinutes(1));

    assertThat(log)
        .containsSequence("0 s: flush tells within 5 s", "5 s: hand off partitions within 5 s");
  }

  @Test
  void removedNodeSkipsItsPeersAndStopsAfterTwoSecondsIfAStepHangs() {
    consulResponds = false;

    CompletionStage<Void> stopped = sequence.stopAfterRemoval();

    assertThat(log)
        .containsExactly(
            "0 s: abort",
            "0 s: terminate ingress within 1 s",
            "0 s: drain host within 1 s",
            "0 s: deregister",
            "0 s: flush telemetry");
    time.advance(Duration.ofMillis(1_999));
    assertThat(stopped).isNotDone();
    time.advance(Duration.ofMillis(1));
    assertThat(stopped).isCompleted();
  }

  @Test
  void nodeWhoseVoteIsNeededCompletesItsCallsButDoesNotLeave() {
    voteIsSpare = false;
    var unused = sequence.drain();

    time.advance(Duration.ofMinutes(1));

    assertThat(log)
        .noneMatch(step -> step.contains("hand off"))
        .containsSubsequence(
            "10 s: drain host within 1 s",
            "11 s: stop stateful work",
            "11 s: stop without leaving");
  }

  @Test
  void removedNodeThatKeptServingCompletesItsCallsBeforeItClosesItsClients() {
    ingressIsIdle = true;
    CompletionStage<?> stopped = sequence.drainAfterRemoval();

    time.advance(Duration.ofMinutes(1));

    assertThat(log)
        .containsSubsequence("0 s: drain ingress", "0 s: drain host within 10 s", "10 s: abort");
    assertThat(stopped).isCompleted();
  }

  /** Steps that use up every timeout that they receive. */
  private final class SlowSteps implements DrainSteps {

    @Override
    public CompletionStage<?> announce() {
      return instant("announce");
    }

    @Override
    public CompletionStage<?> drainIngress() {
      return instant("drain ingress");
    }

    @Override
    public CompletionStage<?> drainStreams(Duration timeout) {
      return ingressIsIdle ? instant("drain streams") : slow("drain streams", timeout);
    }

    @Override
    public CompletionStage<?> terminateIngress(Duration timeout) {
      return ingressIsIdle ? instant("terminate ingress") : slow("terminate ingress", timeout);
    }

    @Override
    public CompletionStage<?> flushTells(Duration timeout) {
      return slow("flush tells", timeout);
    }

    @Override
    public List<Function<Duration, CompletionStage<Done>>> featureDrains() {
      return List.of(
          timeout -> slow("hand off partitions", timeout),
          timeout -> slow("hand off singletons", timeout));
    }

    @Override
    public CompletionStage<?> drainHost(Duration timeout) {
      return slow("drain host", timeout);
    }

    @Override
    public void stopShardRegions() {
      record("stop shard regions");
    }

    @Override
    public CompletionStage<?> drainLinks() {
      return instant("drain links");
    }

    @Override
    public CompletionStage<?> deregister() {
      CompletionStage<Done> done = instant("deregister");
      return consulResponds ? done : new CompletableFuture<>();
    }

    @Override
    public CompletionStage<?> flushTelemetry() {
      return instant("flush telemetry");
    }

    @Override
    public void abort() {
      record("abort");
    }

    @Override
    public void stopStatefulWork() {
      record("stop stateful work");
    }

    @Override
    public CompletionStage<Boolean> awaitSpareVote(Duration timeout) {
      return CompletableFuture.completedFuture(voteIsSpare);
    }

    @Override
    public void stopWithoutLeaving() {
      record("stop without leaving");
    }

    private CompletionStage<Done> instant(String step) {
      record(step);
      return CompletableFuture.completedFuture(Done.getInstance());
    }

    private CompletionStage<Done> slow(String step, Duration timeout) {
      record(step + " within " + timeout.toSeconds() + " s");
      return time.completeOnTimeout(new CompletableFuture<>(), Done.getInstance(), timeout);
    }

    private void record(String step) {
      log.add(time.nowMillis() / 1_000 + " s: " + step);
    }
  }
}
