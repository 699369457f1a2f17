package io.actormesh.grpc.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.actormesh.grpc.schema.AllTypes.Echo;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.test.RandomValues;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the codec against protobuf's {@link DynamicMessage}, with seeded random input. */
@Tag("full")
class RandomMessagesTest {
  private final SchemaClient<AllTypes> client = SchemaClient.of("all", AllTypes.class);
  private final MethodSchema<AllTypes> echo = client.method("Echo");
  private final SplittableRandom random = new SplittableRandom(4711);
  private final RandomValues values = new RandomValues(random, false);

  @Test
  void valuesSurviveBeingParsedAndSerializedByProtobuf() {
    for (int round = 0; round < 300; round++) {
      Object value = randomValue();
      DynamicMessage parsed = client.parseReply("Echo", echo.encodeReply(value, 0));
      assertNoUnknownFields(parsed);

      Echo decoded = (Echo) client.decode("Echo", asRequest(parsed));

      assertSameValue(echo.operation().reply().orElseThrow(), value, decoded.value());
    }
  }

  @Test
  void mutatedMessagesAreDecodedLikeProtobufOrRejectedWithACodecException() throws IOException {
    int accepted = 0;
    int rejected = 0;
    for (int round = 0; round < 50; round++) {
      byte[] valid = asRequest(client.parseReply("Echo", echo.encodeReply(randomValue(), 0)));
      for (int mutation = 0; mutation < 100; mutation++) {
        byte[] bytes = mutate(valid);
        Echo decoded;
        try {
          decoded = (Echo) client.decode("Echo", bytes);
        } catch (CodecException e) {
          // The codec wraps every exception, so a defect would show only in the message.
          assertThat(e.getMessage())
              .doesNotContain("Exception", "Cannot invoke", "cannot be cast", "out of bounds");
          rejected++;
          continue;
        }
        accepted++;
        DynamicMessage reference;
        try {
          reference = DynamicMessage.parseFrom(client.requestType("Echo"), bytes);
        } catch (InvalidProtocolBufferException e) {
          // Unlike protobuf, the codec does not compare the numbers of an unknown group's tags.
          assertThat(e).hasMessageContaining("end-group");
          continue;
        }
        Echo canonical = (Echo) client.decode("Echo", reference.toByteArray());
        assertThat(echo.encodeReply(decoded.value(), 0))
            .isEqualTo(echo.encodeReply(canonical.value(), 0));
      }
    }
    assertThat(accepted).isGreaterThan(100);
    assertThat(rejected).isGreaterThan(100);
  }

  /** Returns a value whose instants are in the range of {@code Timestamp}. */
  private Object randomValue() {
    while (true) {
      Object value = values.value(echo.operation().reply().orElseThrow());
      try {
        assertThat(echo.encodeReply(value, 0)).isNotEmpty();
        return value;
      } catch (CodecException e) {
        assertThat(e).hasMessageContaining("years 1 to 9999");
      }
    }
  }

  private byte[] asRequest(DynamicMessage value) {
    Descriptor type = client.requestType("Echo");
    return DynamicMessage.newBuilder(type)
        .setField(type.findFieldByName("value"), value)
        .build()
        .toByteArray();
  }

  private byte[] mutate(byte[] valid) {
    byte[] bytes =
        Arrays.copyOf(
            valid, random.nextInt(10) == 0 ? 1 + random.nextInt(valid.length) : valid.length);
    for (int i = random.nextInt(3); i >= 0; i--) {
      bytes[random.nextInt(bytes.length)] ^=
          (byte) (random.nextBoolean() ? 1 << random.nextInt(8) : random.nextInt());
    }
    return bytes;
  }

  private static void assertNoUnknownFields(Object value) {
    if (value instanceof DynamicMessage message) {
      assertThat(message.getUnknownFields().asMap()).isEmpty();
      message.getAllFields().values().forEach(RandomMessagesTest::assertNoUnknownFields);
    } else if (value instanceof List<?> elements) {
      elements.forEach(RandomMessagesTest::assertNoUnknownFields);
    }
  }

  private static void assertSameValue(Shape shape, Object expected, Object actual) {
    // The JSON codec is independent of the codec under test, and it writes all fields and arrays.
    JsonMessages json = new JsonMessages();
    assertThat(new String(json.writeValue(shape, actual), UTF_8))
        .isEqualTo(new String(json.writeValue(shape, expected), UTF_8));
  }
}
