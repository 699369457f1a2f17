package io.actormesh.validation;

import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.contract.Operation;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/** Validates messages with Hibernate Validator. Thread-safe. */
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
