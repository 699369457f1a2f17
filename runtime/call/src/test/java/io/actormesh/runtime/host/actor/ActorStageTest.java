package io.actormesh.runtime.host.actor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the transitions of a service actor's stage and phase. */
class ActorStageTest {

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          stage,       ready,       work,        exception,   wasReady
          STARTING,    READY,       TAKING_OVER, STARTING,    false
          TAKING_OVER, SERVING,     TAKING_OVER, TAKING_OVER, false
          READY,       READY,       SERVING,     READY,       true
          SERVING,     SERVING,     SERVING,     REPLACEABLE, true
          REPLACEABLE, REPLACEABLE, REPLACEABLE, REPLACEABLE, true
          """)
  void onlyAnActorThatWasReadyAndHadWorkBecomesReplaceable(
      ActorStage stage, ActorStage ready, ActorStage work, ActorStage exception, boolean wasReady) {
    assertThat(stage.onReady()).isEqualTo(ready);
    assertThat(stage.onWork()).isEqualTo(work);
    assertThat(stage.onException()).isEqualTo(exception);
    assertThat(stage.wasReady()).isEqualTo(wasReady);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          phase,      acceptsCommands, failsIntoRecovering, failsIntoRestarting
          PLAIN,      true,            false,               true
          IDLE,       true,            true,                true
          RECOVERING, false,           false,               true
          WRITING,    false,           true,                true
          RESTARTING, false,           false,               false
          """)
  void aPhaseChangeRevealsAFailure(
      ActorPhase phase, boolean acceptsCommands, boolean recovering, boolean restarting) {
    assertThat(phase.acceptsCommands()).isEqualTo(acceptsCommands);
    assertThat(phase.failsInto(ActorPhase.RECOVERING)).isEqualTo(recovering);
    assertThat(phase.failsInto(ActorPhase.RESTARTING)).isEqualTo(restarting);
    assertThat(phase.failsInto(ActorPhase.IDLE)).isFalse();
  }
}
