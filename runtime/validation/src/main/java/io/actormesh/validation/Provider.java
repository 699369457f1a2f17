package io.actormesh.validation;

import jakarta.validation.ConstraintValidatorFactory;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.MessageInterpolator;
import jakarta.validation.Validation;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.metadata.BeanDescriptor;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.validator.HibernateValidator;
import org.hibernate.validator.HibernateValidatorConfiguration;
import org.hibernate.validator.HibernateValidatorFactory;
import org.jspecify.annotations.Nullable;

/** An instance of Hibernate Validator that ignores the excluded annotations. Thread-safe. */
final class Provider {

  /** Beyond this number, only the first violation is reported, because each takes microseconds. */
  static final int MAX_VIOLATIONS = 50;

  private static final ThreadLocal<int[]> COUNT = ThreadLocal.withInitial(() -> new int[1]);

  final Exclusions exclusions;
  final Trial trial;
  private final Validator complete;
  private final Validator failFast;

  /**
   * Creates a provider, which uses the default constructors of validators if there is no factory.
   */
  Provider(Exclusions exclusions, @Nullable ConstraintValidatorFactory validators) {
    HibernateValidatorConfiguration configuration =
        Validation.byProvider(HibernateValidator.class)
            .configure()
            .addValueExtractor(new SourceExtractor());
    exclusions.applyTo(configuration);
    if (validators != null) {
      configuration.constraintValidatorFactory(validators);
    }
    HibernateValidatorFactory factory =
        configuration.buildValidatorFactory().unwrap(HibernateValidatorFactory.class);
    this.exclusions = exclusions;
    this.trial = new Trial(factory);
    this.complete =
        factory
            .usingContext()
            .messageInterpolator(new Counting(factory.getMessageInterpolator()))
            .getValidator();
    this.failFast = factory.usingContext().failFast(true).getValidator();
  }

  /** Returns the metadata of a class that has passed its {@link Trial}. */
  BeanDescriptor metadata(Class<?> type) {
    return complete.getConstraintsForClass(type);
  }

  /** Runs a validation, and returns at most {@link #MAX_VIOLATIONS} of its violations. */
  Set<? extends ConstraintViolation<?>> violations(
      Function<Validator, Set<? extends ConstraintViolation<?>>> validation) {
    int[] count = COUNT.get();
    count[0] = 0;
    try {
      return validation.apply(complete);
    } catch (ValidationException e) {
      if (count[0] <= MAX_VIOLATIONS) {
        throw e;
      }
      return validation.apply(failFast);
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
