package io.actormesh.runtime.ingress.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagedBufferTest {

  private final Random random = new Random(1);
  private final PagedBuffer buffer = new PagedBuffer();

  @ParameterizedTest
  @ValueSource(ints = {1, 1000, 16_384, 70_000})
  void returnsWhatWasAppendedAcrossPagesAndReuses(int chunkBytes) {
    for (int size : new int[] {100_000, 0, 7, 16_384, 16_385, 32_768, 3}) {
      byte[] content = new byte[size];
      random.nextBytes(content);
      for (int from = 0; from < size; from += chunkBytes) {
        buffer.append(content, from, Math.min(size, from + chunkBytes));
      }

      assertThat(buffer.size()).isEqualTo(size);
      assertThat(buffer.take()).isEqualTo(content);
    }
  }
}
