package io.actormesh.samples.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gallery as a service, without HTTP. */
@Tag("full")
class GalleryTest {
  @Test
  void storesAnImageAndDeletesAnIncompleteOne(@TempDir Path directory) throws IOException {
    try (MeshCluster mesh =
        MeshCluster.builder().each((node, index) -> GalleryApp.declare(node, directory)).start()) {
      Source<byte[], NotUsed> image = Source.single(new byte[] {1, 2, 3});
      Source<byte[], NotUsed> broken = image.concatLazy(Source.failed(new IOException("Lost")));

      Gallery.Stored stored = upload(mesh, image).join();
      assertThatThrownBy(upload(mesh, broken)::join).isInstanceOf(CompletionException.class);

      assertThat(directory.resolve(stored.id() + ".png")).hasBinaryContent(new byte[] {1, 2, 3});
      try (Stream<Path> files = Files.list(directory)) {
        assertThat(files).hasSize(1);
      }
    }
  }

  private static CompletableFuture<Gallery.Stored> upload(
      MeshCluster mesh, Source<byte[], NotUsed> image) {
    return mesh.client(Gallery.CONTRACT)
        .<Gallery.Stored>askWithStatus(replyTo -> new Gallery.Upload("image/png", image, replyTo))
        .toCompletableFuture();
  }
}
