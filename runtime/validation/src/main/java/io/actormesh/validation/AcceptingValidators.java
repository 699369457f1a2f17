package io.actormesh.validation;

import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.ConstraintValidatorFactory;
import jakarta.validation.metadata.ConstraintDescriptor;
import java.lang.annotation.Annotation;
import org.hibernate.validator.constraintvalidation.HibernateConstraintValidator;
import org.hibernate.validator.constraintvalidation.HibernateConstraintValidatorInitializationContext;

/** A factory of validators that initialize the real validator, and then accept every value. */
record AcceptingValidators(ConstraintValidatorFactory real) implements ConstraintValidatorFactory {

  @Override
  @SuppressWarnings("unchecked") // The provider uses the result only as a ConstraintValidator.
  public <T extends ConstraintValidator<?, ?>> T getInstance(Class<T> type) {
    return (T) new Accepting((ConstraintValidator<Annotation, Object>) real.getInstance(type));
  }

  @Override
  public void releaseInstance(ConstraintValidator<?, ?> instance) {
    if (instance instanceof Accepting accepting) {
      real.releaseInstance(accepting.real());
    }
  }

  /** The substitute for one validator. */
  private record Accepting(ConstraintValidator<Annotation, Object> real)
      implements HibernateConstraintValidator<Annotation, Object> {

    @Override
    public void initialize(
        ConstraintDescriptor<Annotation> constraint,
        HibernateConstraintValidatorInitializationContext context) {
      if (real instanceof HibernateConstraintValidator<Annotation, Object> extended) {
        extended.initialize(constraint, context);
      }
    }

    @Override
    public void initialize(Annotation constraint) {
      real.initialize(constraint);
    }

    @Override
    public boolean isValid(Object value, ConstraintValidatorContext context) {
      return true;
    }
  }
}
