package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests a state class with a lazy cache, whose fold also returns a constant. */
class CachesAndConstantsTest {

  enum Change {
    APPENDED,
    CLEARED
  }

  record Apply(String id, Change change, int times, ActorRef<Integer> replyTo) {}

  static final class Text {
    List<String> words = new ArrayList<>();
    private transient @Nullable Integer length;

    int length() {
      Integer known = length == null ? words.size() : length;
      length = known;
      return known;
    }
  }

  private static final ServiceContract<Apply> TEXT = ServiceContract.of("text", Apply.class);

  private final List<String> constant = new ArrayList<>();

  private Text fold(Text text, Change change) {
    text.length = null;
    if (change == Change.CLEARED) {
      text.words = constant;
    } else {
      text.words.add("word");
    }
    return text;
  }

  @Test
  void cacheKeepsTheSnapshotsAndAModifiedConstantIsNamed() throws Exception {
    String url =
        "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    DurableEntity<Apply, Change, Text> entity =
        DurableEntity.builder(TEXT, Change.class, Text.class)
            .emptyState(id -> new Text())
            .fold(this::fold)
            .on(
                Apply.class,
                Apply::replyTo,
                (text, apply) ->
                    persistAll(Collections.nCopies(apply.times(), apply.change()), Text::length))
            .build();
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(Sql.settings(url) + "actormesh.services.text.deadline = 60 s")
            .each((node, index) -> node.host(entity, Placement.keyed("id")))
            .start()) {
      ServiceClient<Apply> client = mesh.client(TEXT);
      assertThat(get(client.ask(Apply::new, "ann", Change.APPENDED, 250))).isEqualTo(250);
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> Sql.count(url, "snapshot where persistence_id = 'text|ann'") == 1);

      get(client.ask(Apply::new, "ann", Change.CLEARED, 1));
      assertThatThrownBy(() -> get(client.ask(Apply::new, "ann", Change.APPENDED, 1)))
          .hasMessageContaining("The fold of service text returns a shared ArrayList");
    }
  }
}
