package io.actormesh.membership.formation.known;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.formation.known.SimulatedDisk.State;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KnownMeshSaverTest {

  private static final RememberedCluster ALONE = cluster(Map.of("a:1", "a"));
  private static final RememberedCluster PAIR = cluster(Map.of("a:1", "a", "b:1", "b"));

  private final VirtualTime time = new VirtualTime();
  private final SimulatedDisk disk = new SimulatedDisk();
  private final KnownMeshSaver saver = disk.restart("a:1", time, stored -> {});
  private RememberedCluster restored = RememberedCluster.NONE;

  private static RememberedCluster cluster(Map<String, String> members) {
    return new RememberedCluster(new KnownMesh(1, members), "id", "a:1");
  }

  private void saveAfterFault(State state, RememberedCluster cluster) {
    saver.save(ALONE);
    disk.setState(state);
    saver.save(cluster);
    time.advance(Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @EnumSource(names = "HEALTHY", mode = EnumSource.Mode.EXCLUDE)
  void warnsAndRetriesUntilSaveSucceeds(State state) {
    saveAfterFault(state, PAIR);
    assertThat(saver.warning().orElseThrow()).contains("Failed to save", "policies.directory");

    disk.setState(State.HEALTHY);
    time.advance(Duration.ofSeconds(2));

    assertThat(disk.load()).isEqualTo(PAIR);
    assertThat(saver.warning()).isEmpty();
    assertThat(time.pendingTimers()).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = "HEALTHY", mode = EnumSource.Mode.EXCLUDE)
  void listIsOutdatedAfterRestartDuringFault(State state) {
    saveAfterFault(state, PAIR);
    disk.restart("a:1", time, stored -> restored = stored);
    assertThat(restored).isEqualTo(ALONE.asOutdated());
  }

  @Test
  void listIsOutdatedIfAJoiningNodeFailedToBeSaved() {
    KnownMesh joining = new KnownMesh(1, ALONE.mesh().members(), false, Set.of("b:1"), Map.of());
    saveAfterFault(State.FULL, new RememberedCluster(joining, "id", "a:1"));
    disk.restart("a:1", time, stored -> restored = stored);
    assertThat(restored).isEqualTo(ALONE.asOutdated());
  }

  @Test
  void nodeWhoseFirstSaveFailedRemembersThatItWasMember() {
    disk.setState(State.FULL);
    saver.save(PAIR);
    disk.restart("a:1", time, stored -> restored = stored);
    assertThat(restored.mesh()).isEqualTo(new KnownMesh(0, Map.of("a:1", "")).asOutdated());
  }

  @Test
  void singleNodeThatStopsWithFullDiskKeepsItsList() {
    saveAfterFault(State.FULL, cluster(Map.of()));
    disk.restart("a:1", time, stored -> restored = stored);
    assertThat(restored).isEqualTo(ALONE);
  }
}
