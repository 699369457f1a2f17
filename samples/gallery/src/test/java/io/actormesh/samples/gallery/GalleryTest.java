package io.actormesh.samples.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gallery as a service, without HTTP. */
@Tag("full")
class GalleryTest {
  @Test
  void storesAllImagesOfAFormOrNoneIfOneIsNoPng(@TempDir Path directory) throws IOException {
    try (MeshCluster mesh =
        MeshCluster.builder().each((node, index) -> GalleryApp.declare(node, directory)).start()) {
      FormFile image = FormFile.of("a.png", "image/png", new byte[] {1, 2, 3});
      FormFile text = FormFile.of("a.txt", "text/plain", new byte[] {4});

      assertThat(upload(mesh, image, image).join()).contains("<img");
      assertThatThrownBy(upload(mesh, image, text)::join).hasMessageContaining("PNG");

      try (Stream<Path> files = Files.list(directory)) {
        assertThat(files)
            .hasSize(2)
            .allSatisfy(file -> assertThat(file).hasBinaryContent(new byte[] {1, 2, 3}));
      }
    }
  }

  @Test
  @SuppressWarnings("NullAway") // The rejected message needs no reply reference.
  void downloadRejectsANegativeOffset() {
    assertThatThrownBy(() -> new Gallery.Download(UUID.randomUUID(), -5, null))
        .hasMessage("offset: -5 (expected: >= 0)");
  }

  private static CompletableFuture<String> upload(MeshCluster mesh, FormFile... images) {
    return mesh.client(Gallery.CONTRACT)
        .<String>askWithStatus(replyTo -> new Gallery.Upload(List.of(images), replyTo))
        .toCompletableFuture();
  }
}
