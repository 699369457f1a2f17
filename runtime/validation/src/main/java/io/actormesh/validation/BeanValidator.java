package io.actormesh.validation;

import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.mapping.DeclaredConstraints;
import io.actormesh.runtime.contract.Shape;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.MessageInterpolator;
import jakarta.validation.Validation;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates messages with the Bean Validation provider on the class path. Thread-safe. */
public final class BeanValidator implements MessageValidator {

  /** Beyond this number, only the first violation is reported, because each takes microseconds. */
  private static final int MAX_VIOLATIONS = 50;

  private static final ThreadLocal<int[]> COUNT = ThreadLocal.withInitial(() -> new int[1]);

  private final Validator complete;
  private final Validator failFast;

  /** Creates the validator. {@link java.util.ServiceLoader} calls this constructor. */
  public BeanValidator() {
    ValidatorFactory factory = Validation.buildDefaultValidatorFactory();
    complete =
        factory
            .usingContext()
            .messageInterpolator(new Counting(factory.getMessageInterpolator()))
            .getValidator();
    failFast =
        Validation.byDefaultProvider()
            .configure()
            .addProperty("hibernate.validator.fail_fast", "true")
            .buildValidatorFactory()
            .getValidator();
  }

  @Override
  public Optional<MessageValidator.Check> checkOf(Shape shape) {
    if (DeclaredConstraints.objects(shape).stream()
        .noneMatch(each -> complete.getConstraintsForClass(each.rawType()).isBeanConstrained())) {
      return Optional.empty();
    }
    ViolationPaths paths = new ViolationPaths(shape);
    return Optional.of(
        value -> {
          Set<ConstraintViolation<Object>> found = validate(value);
          return found.isEmpty()
              ? null
              : found.stream()
                  .limit(MAX_VIOLATIONS)
                  .map(paths::describe)
                  .sorted()
                  .collect(Collectors.joining("; "));
        });
  }

  private Set<ConstraintViolation<Object>> validate(Object value) {
    int[] count = COUNT.get();
    count[0] = 0;
    try {
      return complete.validate(value);
    } catch (ValidationException e) {
      if (count[0] <= MAX_VIOLATIONS) {
        throw e;
      }
      return failFast.validate(value);
    }
  }

  /** Ends a validation that has found too many violations, for which the API has no other means. */
  private record Counting(MessageInterpolator delegate) implements MessageInterpolator {
    @Override
    public String interpolate(String template, MessageInterpolator.Context context) {
      if (++COUNT.get()[0] > MAX_VIOLATIONS) {
        throw new ValidationException("Too many violations");
      }
      return delegate.interpolate(template, context);
    }

    @Override
    public String interpolate(String template, MessageInterpolator.Context context, Locale locale) {
      return delegate.interpolate(template, context, locale);
    }
  }
}
