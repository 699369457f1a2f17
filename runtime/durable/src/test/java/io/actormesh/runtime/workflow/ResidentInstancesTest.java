package io.actormesh.runtime.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResidentInstancesTest {
  private static final int MIB = 1 << 20;

  @Test
  void passivatesTheLeastRecentlyUsedLargeInstancesButNeverTheCurrentOne() {
    List<String> passivated = new ArrayList<>();
    ResidentInstances resident = new ResidentInstances(3 * MIB, passivated::add);
    List.of("a", "b", "c", "a").forEach(id -> resident.onUsed(id, MIB));
    resident.onUsed("small", 1000);
    assertThat(passivated).isEmpty();

    resident.onUsed("d", MIB);
    assertThat(passivated).containsExactly("b");

    resident.onUsed("huge", 4 * MIB);
    assertThat(passivated).containsExactly("b", "c", "a", "d");
  }
}
