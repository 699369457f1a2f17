package io.actormesh.runtime.ingress.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.pekko.util.ByteString;

class LineSplitterTest {

  @Property(tries = 500, seed = "1")
  void linesAreIndependentOfChunkBoundaries(
      @ForAll("lines") List<String> lines,
      @ForAll boolean crlf,
      @ForAll boolean terminated,
      @ForAll @Size(max = 10) List<@IntRange(max = 700) Integer> splitOffsets)
      throws Exception {
    String separator = crlf ? "\r\n" : "\n";
    String text = String.join(separator, lines) + (terminated && !lines.isEmpty() ? separator : "");

    List<String> read = split(text.getBytes(StandardCharsets.UTF_8), splitOffsets);

    List<String> expected = new ArrayList<>(lines);
    if (!terminated && !expected.isEmpty() && expected.get(expected.size() - 1).isEmpty()) {
      expected.remove(expected.size() - 1);
    }
    assertThat(read).isEqualTo(expected);
  }

  /**
   * Generates lines that include two-byte characters, so that a chunk can end in the middle of a
   * character.
   */
  @Provide
  Arbitrary<List<String>> lines() {
    return Arbitraries.strings().withCharRange('a', '\u00ff').ofMaxLength(30).list().ofMaxSize(20);
  }

  @Example
  void acceptsLineAtLimitAndRejectsOneMoreByte() throws Exception {
    assertThat(split(("x".repeat(60) + "\r\n").getBytes(StandardCharsets.UTF_8), List.of()))
        .containsExactly("x".repeat(60));
    assertThatThrownBy(
            () ->
                split(("a\n" + "x".repeat(61) + "\n").getBytes(StandardCharsets.UTF_8), List.of()))
        .isInstanceOf(LineSplitter.TooLongException.class);
  }

  @Example
  void rejectsUnterminatedLineOverLimit() {
    LineSplitter splitter = new LineSplitter(60);
    splitter.add(ByteString.fromString("x".repeat(1000)));

    assertThatThrownBy(splitter::next).isInstanceOf(LineSplitter.TooLongException.class);
    assertThat(splitter.lineNumber()).isEqualTo(1);
  }

  private static List<String> split(byte[] bytes, List<Integer> splitOffsets) throws Exception {
    int[] offsets =
        splitOffsets.stream().mapToInt(offset -> Math.min(offset, bytes.length)).sorted().toArray();
    LineSplitter splitter = new LineSplitter(60);
    List<String> read = new ArrayList<>();
    int from = 0;
    for (int i = 0; i <= offsets.length; i++) {
      int to = i < offsets.length ? offsets[i] : bytes.length;
      splitter.add(ByteString.fromArray(Arrays.copyOfRange(bytes, from, to)));
      for (byte[] line = splitter.next(); line != null; line = splitter.next()) {
        read.add(new String(line, StandardCharsets.UTF_8));
      }
      from = to;
    }
    byte[] last = splitter.last();
    if (last != null) {
      read.add(new String(last, StandardCharsets.UTF_8));
    }
    return read;
  }
}
