package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.testkit.Feed.Item;
import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the streams of a service that uses the Kryo codec. */
@SharesMesh
@Tag("extended")
class KryoStreamsTest {

  @BeforeAll
  static void host() throws Exception {
    SharedMesh.host(Feed.CONTRACT, Feed::create, "codec = kryo");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void bidirectionalStreamEchoesElements(int callerIndex, MeshCluster mesh) throws Exception {
    ActorTestKit kit = ActorTestKit.create();
    try {
      Source<Item, NotUsed> items = Source.range(1, 3_000).map(Item::new);
      List<Item> echoed =
          mesh.node(callerIndex)
              .asService()
              .client(Feed.CONTRACT)
              .<Source<Item, NotUsed>>ask(r -> new Feed.Echo(items, r))
              .thenCompose(source -> source.runWith(Sink.seq(), kit.system()))
              .get(20, SECONDS);

      assertThat(echoed).hasSize(3_000).last().isEqualTo(new Item(3_000));
    } finally {
      kit.shutdownTestKit();
    }
  }
}
