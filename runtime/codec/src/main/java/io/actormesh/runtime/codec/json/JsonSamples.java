package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.codec.value.SampleValues;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Generates example messages and replies as JSON. Each example of a request is parsed again to
 * verify that the ingress accepts it. A record whose constructor rejects every sample has no
 * example. This class is thread-safe and is not used on the request path.
 */
public final class JsonSamples {
  /**
   * The seeds from which sample values are generated, in the order in which they are tried. The
   * larger seeds are for constructors that reject small numbers.
   */
  private static final int[] ROUNDS = {1, 2, 3, 4, 5, 6, 7, 8, 20, 60, 100, 1000};

  private final JsonMessages json = new JsonMessages();

  /** Creates a generator. Examples are generated on demand. */
  public JsonSamples() {}

  /** Returns an example message, without the reply ref and the streamed argument. */
  public <C> Optional<byte[]> message(Operation<C> operation) {
    return firstValid(round -> message(operation, new SampleValues(round)));
  }

  /** Returns an example of a reply, of a part of it, or of an element of a streamed reply. */
  public Optional<byte[]> value(Shape shape) {
    return firstValid(round -> json.writeValue(shape, new SampleValues(round).value(shape)));
  }

  /** Returns an example of a component of a message, or of an element of a streamed argument. */
  public Optional<byte[]> requestValue(Shape shape) {
    return firstValid(
        round -> JsonMessages.requestSample(shape, new SampleValues(round).value(shape)));
  }

  private <C> byte[] message(Operation<C> operation, SampleValues samples) {
    byte[] written =
        json.writeMessage(operation, operation.create(samples.fields(operation.message()), null));
    json.read(operation, written, Map.of());
    return written;
  }

  private interface Round {
    byte[] of(int number);
  }

  private static Optional<byte[]> firstValid(Round samples) {
    return IntStream.of(ROUNDS)
        .mapToObj(round -> attempt(() -> samples.of(round)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<byte[]> attempt(Supplier<byte[]> supplier) {
    try {
      return Optional.of(supplier.get());
    } catch (RuntimeException rejected) {
      // The record's constructor rejected this sample, but it may accept another one.
      return Optional.empty();
    }
  }
}
