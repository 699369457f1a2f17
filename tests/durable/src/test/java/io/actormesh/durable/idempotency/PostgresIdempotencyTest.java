package io.actormesh.durable.idempotency;

import static io.actormesh.durable.idempotency.Purses.add;
import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.idempotency.Purse.Style;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class PostgresIdempotencyTest extends IdempotencyContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }

  @Tag("full")
  @Test
  void callThatTimesOutDuringItsWriteIsAnsweredByItsRepeat() throws SQLException {
    get(add(keyed("start"), id, 0, Style.PLAIN));
    CompletionStage<Long> repeat;
    try (Connection blocker = Sql.connect(url)) {
      blocker.setAutoCommit(false);
      Sql.execute(blocker, "lock table event_journal in share mode");
      assertThat(
              failure(add(keyed("k").withDeadline(Duration.ofSeconds(1)), id, 5, Style.PLAIN))
                  .code())
          .isEqualTo(FailureCode.DEADLINE);
      await().atMost(30, SECONDS).until(() -> Purse.runs(id).get() == 2);
      repeat = add(keyed("k"), id, 5, Style.PLAIN);
      assertThat(Sql.count(url, keys())).isOne();
    }

    assertThat(get(repeat)).isEqualTo(5);
    assertThat(Purse.runs(id)).hasValue(2);
  }
}
