package io.actormesh.validation;

import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.contract.Operation;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Validates messages with Hibernate Validator. Thread-safe.
 *
 * <p>At startup, a node logs a warning for each constraint that it will not enforce. The causes
 * are:
 *
 * <ul>
 *   <li>This module is missing, the constraint is from {@code javax.validation}, or its group is
 *       not validated.
 *   <li>No {@code @Valid} reaches the type. Objects in a collection need it even in a stream, as in
 *       {@code Source<List<@Valid Line>, NotUsed>}.
 *   <li>The constraint is on a parameter, a static field, an array element or a method that is not
 *       a getter. In Kotlin, use {@code @field:}.
 *   <li>The constraint is on the reply reference, the type has no validator or value extractor, or
 *       the validator cannot be initialized. The node then ignores all annotations of that member,
 *       or all class-level constraints, and enforces the rest.
 *   <li>The provider rejects the class, as for an invalid {@code @GroupSequence}. The operation's
 *       requests are then not validated.
 * </ul>
 *
 * <p>That check does not cover the elements of a container with a custom {@code ValueExtractor}.
 *
 * <p>The OpenAPI document lists the standard constraints that JSON Schema can express. A type has
 * one schema, so a constraint appears only if every exposed request with that type enforces it.
 * Constraints on map keys, on the element type of a {@code Source} and within composed constraints
 * are enforced but not listed.
 */
public final class BeanValidator implements MessageValidator {

  private final Function<Exclusions, Provider> providers;
  private final Provider standard;
  private final Map<Operation<?>, Enforcement> cache =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** Creates the validator. {@link java.util.ServiceLoader} calls this constructor. */
  public BeanValidator() {
    this(exclusions -> new Provider(exclusions, null));
  }

  private BeanValidator(Function<Exclusions, Provider> providers) {
    this.providers = providers;
    this.standard = providers.apply(Exclusions.NONE);
  }

  @Override
  public MessageValidator withFactory(Function<Class<?>, Object> factory) {
    return new BeanValidator(
        exclusions -> new Provider(exclusions, new InjectedValidators(factory)));
  }

  @Override
  public Enforcement enforcementOf(Operation<?> operation) {
    return cache.computeIfAbsent(operation, this::analyze);
  }

  /** Excludes unusable annotations until the provider accepts every class that it reaches. */
  private Enforcement analyze(Operation<?> operation) {
    Exclusions exclusions = Exclusions.ofReplyReference(operation);
    while (true) {
      Provider provider =
          exclusions.equals(Exclusions.NONE) ? standard : providers.apply(exclusions);
      try {
        Coverage coverage = Coverage.of(operation, provider);
        return new Enforcement(
            coverage.checksMessage()
                ? Optional.of(messageCheck(operation, provider))
                : Optional.empty(),
            ElementCheck.of(operation, provider, coverage.checksElements()),
            coverage.enforced(),
            coverage.problems());
      } catch (Trial.Failure failure) {
        Exclusions extended = exclusions.isolate(failure.type, failure.groups(), providers);
        if (extended.equals(exclusions)) {
          Coverage none = Coverage.none(operation, provider, Gap.unusableClass(failure));
          return new Enforcement(
              Optional.empty(), Optional.empty(), none.enforced(), none.problems());
        }
        exclusions = extended;
      }
    }
  }

  private static Check messageCheck(Operation<?> operation, Provider provider) {
    ViolationPaths paths = new ViolationPaths(operation.message());
    return message ->
        ViolationPaths.sorted(
            paths.describe("", provider.violations(validator -> validator.validate(message))));
  }
}
