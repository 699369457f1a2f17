package io.actormesh.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.codec.Shop.Command;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.test.RandomValues;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;

class RoundTripTest {
  private static final Operation<Command> FOLLOW = Shop.operation(Shop.Follow.class);

  private final JsonMessages json = new JsonMessages();

  @Provide
  Arbitrary<PayloadCodec> codecs() {
    return Arbitraries.of(List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact()));
  }

  @Provide
  Arbitrary<Operation<Command>> operations() {
    return Arbitraries.of(Shop.CONTRACT.operations());
  }

  @Provide
  Arbitrary<Operation<Command>> streaming() {
    return Arbitraries.of(FOLLOW, Shop.operation(Shop.Ticks.class));
  }

  @Property(tries = 600, seed = "1")
  void messagesRoundTrip(
      @ForAll("codecs") PayloadCodec codec,
      @ForAll("operations") Operation<Command> operation,
      @ForAll long seed) {
    Command message = randomMessage(operation, seed, codec == Codecs.kryo());
    Command decoded = Wire.request(codec, operation, Wire.request(codec, operation, message), null);
    assertDeepEquals(decoded, message);
  }

  @Property(tries = 600, seed = "1")
  void repliesRoundTrip(
      @ForAll("codecs") PayloadCodec codec,
      @ForAll("operations") Operation<Command> operation,
      @ForAll long seed) {
    RandomValues values = new RandomValues(generator(seed), codec == Codecs.kryo());
    if (operation.reply().isPresent()) {
      Object reply = values.value(operation.reply().get());
      Object decoded = Wire.reply(codec, operation, Wire.reply(codec, operation, reply));
      assertDeepEquals(decoded, reply);
    }
  }

  @Property(tries = 400, seed = "1")
  void streamElementsRoundTrip(
      @ForAll("codecs") PayloadCodec codec,
      @ForAll("streaming") Operation<Command> operation,
      @ForAll long seed) {
    RandomValues values = new RandomValues(generator(seed), codec == Codecs.kryo());
    OperationCodec<Command> operationCodec = codec.of(operation);
    Object replyElement = values.value(operation.replyElement().orElseThrow());
    Object argumentElement = values.value(operation.argumentElement().orElseThrow());
    assertDeepEquals(
        Wire.roundTripElement(operationCodec.replyElements(), replyElement), replyElement);
    assertDeepEquals(
        Wire.roundTripElement(operationCodec.argumentElements(), argumentElement), argumentElement);
  }

  @Property(tries = 200, seed = "1")
  void argumentElementsRoundTripThroughJson(@ForAll long seed) {
    Object line =
        new RandomValues(generator(seed), false).value(FOLLOW.argumentElement().orElseThrow());
    byte[] text = json.writeReply(Shop.operation(Shop.Sell.class), line);
    assertDeepEquals(json.readArgumentElement(FOLLOW, text), line);
  }

  @Property(tries = 400, seed = "1")
  void messagesRoundTripThroughJson(
      @ForAll("operations") Operation<Command> operation, @ForAll long seed) {
    Command message = randomMessage(operation, seed, false);
    byte[] text = json.writeMessage(operation, message);
    assertDeepEquals(json.read(operation, text, java.util.Map.of()), message);
  }

  private static Command randomMessage(Operation<Command> operation, long seed, boolean anyText) {
    RandomValues values = new RandomValues(generator(seed), anyText);
    return operation.create(values.fields(operation.message()), null);
  }

  private static RandomGenerator generator(long seed) {
    return new SplittableRandom(seed);
  }

  private static void assertDeepEquals(Object decoded, Object sent) {
    if (sent instanceof Shop.Arrays) {
      assertThat(decoded)
          .usingRecursiveComparison(new RecursiveComparisonConfiguration())
          .isEqualTo(sent);
    } else {
      assertThat(decoded).isEqualTo(sent);
    }
  }
}
