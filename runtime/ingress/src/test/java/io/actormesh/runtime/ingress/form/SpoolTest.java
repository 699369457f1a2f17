package io.actormesh.runtime.ingress.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.config.SpoolSettings;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a budget of 100 bytes, with file operations that run only when the test permits it. */
class SpoolTest {
  private final Queue<Runnable> disk = new ArrayDeque<>();
  private Spool spool;
  private SpoolFile first;
  private SpoolFile second;

  @BeforeEach
  void create(@TempDir Path directory) {
    spool = new Spool(new SpoolSettings(directory, 100), disk::add);
    first = spool.newFile();
    second = spool.newFile();
  }

  @AfterEach
  void everythingIsReleasedOnce() {
    first.close();
    second.close();
    runDiskOperations();
    assertThat(spool.stats().usedBytes()).isZero();
  }

  private void runDiskOperations() {
    while (!disk.isEmpty()) {
      disk.remove().run();
    }
  }

  private CompletableFuture<?> append(SpoolFile file, int bytes, boolean keepIfRejected) {
    var appended = file.append(new byte[bytes], null, keepIfRejected).toCompletableFuture();
    runDiskOperations();
    return appended;
  }

  @Test
  void rejectedUploadLeavesItsSpaceToTheOtherBeforeItIsClosed() {
    append(first, 50, false).join();
    append(second, 50, false).join();

    assertThatThrownBy(append(first, 10, false)::join).hasMessageContaining("Concurrent uploads");
    assertThat(append(second, 10, false)).isCompleted();
    assertThat(spool.stats().usedBytes()).isEqualTo(60);
  }

  @Test
  void uploadThatContinuesAsAStreamKeepsItsSpace() {
    append(first, 60, true).join();

    assertThat(append(first, 60, true)).isCompletedExceptionally();
    assertThat(spool.stats().usedBytes()).isEqualTo(60);
  }

  @Test
  void spaceIsAvailableBeforeTheFileIsDeleted() {
    append(first, 60, false).join();
    first.close();

    assertThat(disk).isNotEmpty();
    spool.checkRoom(100);
    assertThat(append(second, 60, false)).isCompleted();
  }
}
