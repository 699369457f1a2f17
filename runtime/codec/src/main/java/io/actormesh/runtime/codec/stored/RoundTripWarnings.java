package io.actormesh.runtime.codec.stored;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.value.ContractSelfCheck;
import io.actormesh.runtime.codec.value.SampleValues;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the types whose values may not come back as they were written. The findings are warnings,
 * because an application may never write an affected value.
 */
public final class RoundTripWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(RoundTripWarnings.class);
  private static final String BACK_REFERENCE = "com.fasterxml.jackson.annotation.JsonBackReference";
  private static final int ROUNDS = 3;
  private static final int LARGE_SAMPLE = 100_003;

  /** A problem of a type, and its fix. */
  public record Warning(String problem, String fix) {}

  private RoundTripWarnings() {}

  /** Checks a message or a reply for back references and conditional conversions. */
  public static Stream<Warning> ofMessage(Shape shape) {
    return composites(shape)
        .flatMap(part -> Stream.concat(backReferences(part), changedScalars(part)));
  }

  /** Checks a stored type and all types that it contains. */
  public static Stream<Warning> ofStored(Shape shape) {
    return Stream.concat(
        ofMessage(shape),
        composites(shape).flatMap(part -> changedValue(part).or(() -> clockCheck(part)).stream()));
  }

  /** Logs the warnings of a stored type that is declared apart from a node. */
  public static void log(Shape stored) {
    ofStored(stored).forEach(warning -> LOG.warn("{}. {}", warning.problem(), warning.fix()));
  }

  private static Stream<CompositeShape> composites(Shape shape) {
    return Shapes.parts(shape).stream()
        .filter(CompositeShape.class::isInstance)
        .map(CompositeShape.class::cast)
        .filter(part -> !part.isWrapper());
  }

  private static Stream<Warning> backReferences(CompositeShape shape) {
    return IntStream.range(0, shape.components().size())
        .filter(
            i ->
                shape.declaration(i).annotations().stream()
                    .anyMatch(each -> each.annotationType().getName().equals(BACK_REFERENCE)))
        .mapToObj(
            i ->
                new Warning(
                    shape
                        + "."
                        + shape.components().get(i).name()
                        + " is a back reference, and a value with a cycle can be neither sent nor"
                        + " stored",
                    "Declare the field transient, and set it in the constructor or setter of its"
                        + " parent."));
  }

  /** Finds a conversion that applies only to large values, or that reaches a transient field. */
  private static Stream<Warning> changedScalars(CompositeShape shape) {
    Supplier<Object> samples = () -> new SampleValues(LARGE_SAMPLE).value(shape);
    return ContractSelfCheck.trySample(
            () -> {
              Object sample = samples.get();
              Object twin = samples.get();
              Object copy =
                  shape.restore(
                      IntStream.range(0, shape.components().size())
                          .mapToObj(i -> shape.value(sample, i))
                          .toArray());
              // A field that differs in the twin does not depend on the values.
              return Stream.of(shape.rawType().getDeclaredFields())
                  .filter(
                      field ->
                          !Modifier.isStatic(field.getModifiers())
                              && isEqual(field, sample, twin)
                              && !isEqual(field, sample, copy))
                  .toList();
            })
        .stream()
        .flatMap(List::stream)
        .map(
            field ->
                new Warning(
                    shape + "." + field.getName() + " changes when a value is sent or recovered",
                    "Convert the value in a static factory method, not in the constructor."));
  }

  private static boolean isEqual(Field field, Object first, Object second) {
    try {
      return field.trySetAccessible() && Objects.equals(field.get(first), field.get(second));
    } catch (IllegalAccessException e) {
      return false;
    }
  }

  private static Optional<Warning> changedValue(CompositeShape shape) {
    String fix =
        "Convert the value in a static factory method, not in the constructor or an accessor.";
    for (int round = 1; round <= ROUNDS; round++) {
      SampleValues samples = new SampleValues(round);
      Optional<String> problem =
          ContractSelfCheck.trySample(() -> samples.value(shape))
              .flatMap(sample -> roundTrip(shape, sample));
      if (problem.isPresent()) {
        return Optional.of(new Warning(problem.get(), fix));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> roundTrip(CompositeShape shape, Object sample) {
    try {
      StoredCodec codec = new StoredCodec(shape);
      byte[] bytes = codec.encode(sample);
      Object decoded = codec.decode(bytes);
      return Arrays.equals(codec.encode(decoded), bytes)
          ? Optional.empty()
          : Optional.of(
              "A stored "
                  + shape
                  + " does not come back as it was written: "
                  + ContractSelfCheck.describeChange(shape, sample, decoded)
                  + " changes");
    } catch (CodecException e) {
      return Optional.of("A stored " + shape + " cannot be read back: " + e.getMessage());
    }
  }

  private static Optional<Warning> clockCheck(CompositeShape shape) {
    Instant now = InstantSource.system().instant();
    Duration days = Duration.ofDays(2);
    return restores(shape, now.minus(days)) || !restores(shape, now.plus(days))
        ? Optional.empty()
        : Optional.of(
            new Warning(
                "The constructor of "
                    + shape
                    + " rejects a time in the past, so a stored value becomes unreadable",
                "Check the time in the command handler."));
  }

  /** Returns false only if the type itself, and not a type within it, rejects the time. */
  private static boolean restores(CompositeShape shape, Instant time) {
    return ContractSelfCheck.trySample(() -> new SampleValues(1, time).fields(shape))
        .map(fields -> ContractSelfCheck.trySample(() -> shape.restore(fields)).isPresent())
        .orElse(true);
  }
}
