package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * A startup check that detects records whose constructor or accessors modify their values. It
 * encodes and decodes samples of all messages, replies and stream elements of a contract. Samples
 * that a constructor rejects are inconclusive and are skipped.
 */
public final class ContractSelfCheck {
  private static final int ROUNDS = 8;
  private static final int MAX_BYTES = 16 * 1024 * 1024;
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

  private final PayloadCodec codec;
  private final List<String> findings = new ArrayList<>();

  private ContractSelfCheck(PayloadCodec codec) {
    this.codec = codec;
  }

  /**
   * Checks all operations of the contract.
   *
   * @return the findings, each of which names the field and the fix; empty if the check passes
   */
  public static List<String> check(ServiceContract<?> contract, PayloadCodec codec) {
    ContractSelfCheck check = new ContractSelfCheck(codec);
    contract.operations().forEach(operation -> check.checkOperation(contract.name(), operation));
    return List.copyOf(check.findings);
  }

  private <C> void checkOperation(String service, Operation<C> operation) {
    OperationCodec<C> codecUnderTest = codec.of(operation);
    @Nullable ActorRef<?> replyTo = operation.oneWay() ? null : PlaceholderRef.INSTANCE;
    // Each check stops at its first finding, because later rounds would report the same problem
    // with different sample values.
    boolean requestOk = true;
    boolean replyOk = true;
    boolean elementOk = true;
    boolean argumentOk = true;
    for (int round = 1; round <= ROUNDS; round++) {
      SampleValues samples = new SampleValues(round);
      String location = service + "/" + operation.name();
      requestOk = requestOk && checkRequest(location, operation, codecUnderTest, samples, replyTo);
      replyOk = replyOk && checkReply(location, operation, codecUnderTest, samples);
      elementOk =
          elementOk
              && checkElement(
                  location + " reply element",
                  operation.replyElement(),
                  codecUnderTest.replyElements(),
                  samples);
      argumentOk =
          argumentOk
              && checkElement(
                  location + " argument element",
                  operation.argumentElement(),
                  codecUnderTest.argumentElements(),
                  samples);
    }
  }

  private <C> boolean checkRequest(
      String location,
      Operation<C> operation,
      OperationCodec<C> codecUnderTest,
      SampleValues samples,
      @Nullable ActorRef<?> replyTo) {
    Optional<C> sample =
        trySample(() -> operation.create(samples.fields(operation.message()), replyTo));
    return sample.isEmpty()
        || roundTrip(
            location,
            operation.message(),
            sample.get(),
            value -> codecUnderTest.encodeRequest(value, HEAP, MAX_BYTES),
            bytes -> codecUnderTest.decodeRequest(bytes, replyTo));
  }

  private <C> boolean checkReply(
      String location,
      Operation<C> operation,
      OperationCodec<C> codecUnderTest,
      SampleValues samples) {
    Optional<Object> sample =
        operation.reply().flatMap(shape -> trySample(() -> samples.value(shape)));
    return sample.isEmpty()
        || roundTrip(
            location + " reply",
            operation.reply().orElseThrow(),
            sample.get(),
            value -> codecUnderTest.encodeReply(value, HEAP, MAX_BYTES),
            codecUnderTest::decodeReply);
  }

  private boolean checkElement(
      String location, Optional<Shape> shape, ElementCodec codecUnderTest, SampleValues samples) {
    Optional<Object> sample = shape.flatMap(present -> trySample(() -> samples.value(present)));
    return sample.isEmpty()
        || roundTrip(
            location,
            shape.orElseThrow(),
            sample.get(),
            value -> codecUnderTest.encode(value, HEAP, MAX_BYTES),
            codecUnderTest::decode);
  }

  public static <T> Optional<T> trySample(Supplier<T> supplier) {
    try {
      return Optional.of(supplier.get());
    } catch (RuntimeException | AssertionError rejected) {
      return Optional.empty();
    }
  }

  private <T> boolean roundTrip(
      String location,
      Shape shape,
      T sample,
      Function<T, ByteBuf> encode,
      Function<ByteBuf, T> decode) {
    try {
      ByteBuf bytes = encode.apply(sample);
      T decoded = decode.apply(bytes);
      if (!encode.apply(decoded).equals(bytes)) {
        findings.add(
            location
                + ": "
                + describeChange(shape, sample, decoded)
                + " changed in a round trip through "
                + codec.name()
                + ". Fix: do not modify the value in a constructor or accessor");
        return false;
      }
      return true;
    } catch (CodecException failure) {
      findings.add(
          location
              + ": "
              + failure.getMessage()
              + " (codec: "
              + codec.name()
              + "). Fix: make the record's constructor accept the values that its accessors"
              + " return");
      return false;
    }
  }

  public static String describeChange(Shape shape, Object sample, Object decoded) {
    if (shape instanceof CompositeShape composite) {
      for (int i = 0; i < composite.components().size(); i++) {
        if (!Objects.deepEquals(composite.value(sample, i), composite.value(decoded, i))) {
          CompositeShape.Component changed = composite.components().get(i);
          Object value = composite.value(sample, i);
          return "field "
              + changed.name()
              + (changed.shape() instanceof UnionShape && value != null
                  ? " (" + value.getClass().getSimpleName() + ")"
                  : "");
        }
      }
    }
    return "the value";
  }
}
