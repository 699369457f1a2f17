package io.actormesh.runtime.host.refusal;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import java.sql.SQLException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class RefusalMessagesTest {

  @Test
  void marksFailureOfDownstreamCallAsNested() {
    MeshFailure downstream =
        MeshFailure.of(FailureDetail.of(FailureCode.NO_ROUTE, "stock", "reserve", "no endpoint"));
    RuntimeException cyclic = new RuntimeException("a");
    cyclic.initCause(new RuntimeException("b", cyclic));

    assertThat(RefusalMessages.failed(downstream).nested()).isTrue();
    assertThat(RefusalMessages.failed(new CompletionException(downstream)).nested()).isTrue();
    assertThat(RefusalMessages.failed(new IllegalStateException("own")).nested()).isFalse();
    assertThat(RefusalMessages.failed(cyclic).nested()).isFalse();
  }

  @Test
  void exposesSqlStateButNotDatabaseMessage() {
    Throwable denied = new SQLException("permission denied for table event_journal", "42501");
    Throwable write =
        new IllegalStateException("not stored", new RuntimeException("batch", denied));

    assertThat(RefusalMessages.writeFailed("cart 7", write).detail())
        .contains("cart 7", "SQLSTATE 42501")
        .doesNotContain("event_journal");
  }

  @Test
  void logsOnlyFirstLineOfRootCause() {
    Throwable full = new SQLException("disk full\n  Detail: row (secret)");
    Throwable write = new IllegalStateException("not stored", new RuntimeException("batch", full));
    Throwable read = new IllegalStateException("not read: away", new SQLException("away"));

    assertThat(StoreFailures.describeFully(write)).endsWith("not stored, due to: disk full");
    assertThat(StoreFailures.describeFully(read)).endsWith(": not read: away");
  }
}
