package io.actormesh.membership.formation.known;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

  private static final NodeId FIRST = new NodeId("10.0.0.1:7355", -1);
  private static final NodeId SECOND = new NodeId("[::1]:7355", 2);
  private static final NodeId THIRD = new NodeId("10.0.0.3:7355", 3);

  @TempDir Path folder;

  private static Set<NodeId> run(Path directory, NodeId process) throws IOException {
    try (DirectoryLock lock = DirectoryLock.tryAcquire(directory, process).orElseThrow()) {
      return lock.predecessors();
    }
  }

  @Test
  void holderLearnsOfAllFormerHoldersEvenAfterARename() throws IOException {
    Path directory = folder.resolve("old");
    assertThat(run(directory, FIRST)).isEmpty();
    assertThat(run(directory, SECOND)).containsExactly(FIRST);

    assertThat(run(Files.move(directory, folder.resolve("new")), THIRD))
        .containsExactlyInAnyOrder(FIRST, SECOND);
  }

  @Test
  void runningHolderKeepsOthersOut() throws IOException {
    try (DirectoryLock lock = DirectoryLock.tryAcquire(folder, FIRST).orElseThrow()) {
      assertThat(lock.predecessors()).isEmpty();
      assertThat(DirectoryLock.tryAcquire(folder, SECOND)).isEmpty();
    }

    assertThat(run(folder, THIRD)).containsExactly(FIRST);
  }

  @Test
  void copyProvesNothing() throws IOException {
    assertThat(run(folder, FIRST)).isEmpty();
    Path copy = Files.createDirectory(folder.resolve("copy"));
    Files.copy(folder.resolve("members.lock"), copy.resolve("members.lock"));

    assertThat(run(copy, SECOND)).isEmpty();
  }

  @Test
  void damagedFileProvesNothingAndIsReplaced() throws IOException {
    Files.write(folder.resolve("members.lock"), new byte[100_000]);

    assertThat(run(folder, FIRST)).isEmpty();
    assertThat(run(folder, SECOND)).containsExactly(FIRST);
  }
}
