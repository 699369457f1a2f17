package io.actormesh.validation;

import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorFactory;
import java.util.function.Function;

/** A factory that lets a dependency injection container create the constraint validators. */
record InjectedValidators(Function<Class<?>, Object> container)
    implements ConstraintValidatorFactory {

  @Override
  public <T extends ConstraintValidator<?, ?>> T getInstance(Class<T> type) {
    return type.cast(container.apply(type));
  }

  @Override
  public void releaseInstance(ConstraintValidator<?, ?> instance) {
    // The validators live as long as the node.
  }
}
