package io.actormesh.runtime.codec.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a thread's CBOR generator and parser can be reused, even after encoding or decoding
 * has failed.
 */
class CborThreadBuffersTest {

  private static final ByteBufAllocator ALLOCATOR = UnpooledByteBufAllocator.DEFAULT;

  /** A string inside an array, so that the value consists of several tokens. */
  private static final JacksonValue TEXT = new TextInArray();

  private static final JacksonValue NUMBERS = new StringToIntMap();

  @Test
  void roundTripsConsecutiveMessagesOfVaryingSizes() throws Exception {
    Random random = new Random(7);
    for (int i = 0; i < 2_000; i++) {
      String text = "a".repeat(random.nextInt(i % 50 == 0 ? 20_000 : 60)) + i;
      ByteBuf written = CborThreadBuffers.write(TEXT, text, ALLOCATOR, 1_000_000);
      assertThat(CborThreadBuffers.<Object>read(written, TEXT::read)).isEqualTo(text);
      assertThat(written.release()).isTrue();
    }
  }

  /**
   * Guards against Jackson's hash collision protection, which can reject new field names when a
   * reused parser has accumulated many names.
   */
  @Test
  @Tag("extended")
  void readsUnboundedNumberOfDistinctMapKeys() throws Exception {
    long number = 0;
    for (int message = 0; message < 1_000; message++) {
      Map<String, Integer> accounts = new HashMap<>();
      for (int i = 0; i < 200; i++) {
        accounts.put(String.format(Locale.ROOT, "DE89%018d", number++), i);
      }
      ByteBuf written = CborThreadBuffers.write(NUMBERS, accounts, ALLOCATOR, 100_000);
      assertThat(CborThreadBuffers.<Object>read(written, NUMBERS::read)).isEqualTo(accounts);
      assertThat(written.release()).isTrue();
    }
  }

  @Test
  void failureDoesNotAffectNextMessage() throws Exception {
    ByteBuf good = CborThreadBuffers.write(TEXT, "good", ALLOCATOR, 100);
    for (int length = 0; length < good.readableBytes(); length++) {
      ByteBuf truncated = good.slice(0, length);
      assertThatThrownBy(() -> CborThreadBuffers.read(truncated, TEXT::read))
          .isInstanceOfAny(IOException.class, FieldProblem.class);
      assertThatThrownBy(() -> CborThreadBuffers.write(TEXT, "too long", ALLOCATOR, 5))
          .hasMessageContaining("exceeds the limit of 5 bytes");
      assertThat(CborThreadBuffers.<Object>read(good, TEXT::read)).isEqualTo("good");
    }
    assertThat(good.release()).isTrue();
  }

  @Test
  void rejectsTrailingBytesWithoutAffectingNextMessage() throws Exception {
    ByteBuf good = CborThreadBuffers.write(TEXT, "good", ALLOCATOR, 100);
    ByteBuf twice = Unpooled.copiedBuffer(good, good);
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> CborThreadBuffers.read(twice, TEXT::read))
          .hasMessageContaining("trailing bytes");
      assertThat(CborThreadBuffers.<Object>read(good, TEXT::read)).isEqualTo("good");
    }
    assertThat(good.release() && twice.release()).isTrue();
  }

  @Test
  void supportsReentrantReadsAndWrites() throws Exception {
    ByteBuf outer = CborThreadBuffers.write(TEXT, "outer", ALLOCATOR, 100);
    String read =
        CborThreadBuffers.read(
            outer,
            in -> {
              ByteBuf inner = CborThreadBuffers.write(TEXT, "inner", ALLOCATOR, 100);
              Object innerValue = CborThreadBuffers.<Object>read(inner, TEXT::read);
              assertThat(inner.release()).isTrue();
              return innerValue + " in " + TEXT.read(in);
            });
    assertThat(read).isEqualTo("inner in outer");
    assertThat(outer.release()).isTrue();
  }

  private static final class StringToIntMap extends JacksonValue {

    @Override
    public void write(JsonGenerator out, Object value) throws IOException {
      out.writeStartObject();
      for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
        out.writeNumberField((String) entry.getKey(), (Integer) entry.getValue());
      }
      out.writeEndObject();
    }

    @Override
    public Object read(JsonParser in) throws IOException {
      Map<String, Integer> read = new HashMap<>();
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        read.put(name, in.nextIntValue(-1));
      }
      return read;
    }
  }

  private static final class TextInArray extends JacksonValue {

    @Override
    public void write(JsonGenerator out, Object value) throws IOException {
      out.writeStartArray();
      out.writeString((String) value);
      out.writeEndArray();
    }

    @Override
    public Object read(JsonParser in) throws IOException {
      expect(in, JsonToken.START_ARRAY, "an array");
      String text = in.nextTextValue();
      if (text == null || in.nextToken() != JsonToken.END_ARRAY) {
        throw FieldProblem.unreadable("expected an array with a single string");
      }
      return text;
    }
  }
}
