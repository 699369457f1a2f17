package io.actormesh.validation;

import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import io.actormesh.runtime.codec.mapping.DeclaredConstraints;
import jakarta.validation.ConstraintValidatorFactory;
import jakarta.validation.Path;
import jakarta.validation.TraversableResolver;
import jakarta.validation.Valid;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.metadata.BeanDescriptor;
import jakarta.validation.metadata.PropertyDescriptor;
import java.lang.annotation.ElementType;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objenesis.ObjenesisStd;

/**
 * Trial validations at startup. The provider resolves and initializes a constraint validator only
 * on first use, so its metadata does not reveal an unusable constraint.
 *
 * <p>A trial calls no constructor of a message and no {@code isValid} method, because either could
 * reject artificial values.
 */
final class Trial {

  private static final String INITIALIZATION_FAILED = "HV000032";
  private static final String EXTRACTION_FAILED = "HV000221";

  /** The failure of the provider on the declarations of a class. */
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final Class<?> type;
    private final Class<?>[] groups;

    Failure(Class<?> type, Class<?>[] groups, Throwable cause) {
      super(describe(cause), cause);
      this.type = type;
      this.groups = groups;
    }

    Set<Class<?>> groups() {
      return Set.of(groups);
    }

    private static String describe(Throwable thrown) {
      List<String> messages = new ArrayList<>();
      for (Throwable each = thrown; each != null && messages.size() < 3; each = each.getCause()) {
        // This message would name the substitute instead of the real validator.
        if (!hasCode(each, INITIALIZATION_FAILED)) {
          messages.add(
              each instanceof ValidationException
                  ? String.valueOf(each.getMessage())
                  : each.toString());
        }
      }
      String text = String.join(" Caused by ", messages);
      return text.replaceAll("\\s+", " ").replaceFirst("\\.$", "");
    }
  }

  /** A bean whose field is annotated with {@code Valid}. */
  private record Cascading(@Valid Object value) {}

  /** A bean that has a violation whenever the provider reaches it. */
  private record Invalid(@AssertTrue boolean value) {}

  private final Validator real;
  private final Validator properties;
  private final Validator classes;

  Trial(ValidatorFactory factory) {
    ConstraintValidatorFactory accepting =
        new AcceptingValidators(factory.getConstraintValidatorFactory());
    real = factory.getValidator();
    properties = factory.usingContext().constraintValidatorFactory(accepting).getValidator();
    classes =
        factory
            .usingContext()
            .constraintValidatorFactory(accepting)
            .traversableResolver(new NoProperties())
            .getValidator();
  }

  /** Throws a {@link Failure} unless the provider can apply the constraints of the groups. */
  void run(Class<?> type, Set<Class<?>> groups) {
    Class<?>[] all = groups.toArray(Class<?>[]::new);
    List<DeclaredConstraint> declared = DeclaredConstraints.of(type);
    try {
      BeanDescriptor bean = real.getConstraintsForClass(type);
      for (PropertyDescriptor property : bean.getConstrainedProperties()) {
        String name = property.getPropertyName();
        runProperty(type, name, null, all);
        declared.stream()
            .filter(each -> each.isOn(name))
            .forEach(each -> runProperty(type, name, TrialValues.of(each), all));
      }
      if (bean.hasConstraints() && !Modifier.isAbstract(type.getModifiers())) {
        runClassLevel(type, all);
      }
    } catch (RuntimeException | LinkageError e) {
      throw new Failure(type, all, e);
    }
  }

  private void runProperty(Class<?> type, String name, @Nullable Object value, Class<?>[] groups) {
    try {
      properties.validateValue(type, name, value, groups);
    } catch (ValidationException e) {
      // A custom value extractor, or that of a getter with another type, rejects the trial value.
      if (!(e.getCause() instanceof ClassCastException && hasCode(e, EXTRACTION_FAILED))) {
        throw e;
      }
    }
  }

  private static boolean hasCode(Throwable thrown, String code) {
    return String.valueOf(thrown.getMessage()).startsWith(code);
  }

  private void runClassLevel(Class<?> type, Class<?>[] groups) {
    try {
      classes.validate(new ObjenesisStd(false).newInstance(type), groups);
    } catch (ValidationException e) {
      throw e;
    } catch (RuntimeException inconclusive) {
      // A DefaultGroupSequenceProvider has read the uninitialized instance.
    }
  }

  /** Returns whether {@code Valid} on a field reaches a bean that the function has wrapped. */
  boolean cascadesThrough(UnaryOperator<Object> containers) {
    return !real.validate(new Cascading(containers.apply(new Invalid(false)))).isEmpty();
  }

  /** A resolver that limits a validation to the class-level constraints. */
  private static final class NoProperties implements TraversableResolver {
    @Override
    public boolean isReachable(
        Object bean, Path.Node property, Class<?> root, Path path, ElementType type) {
      return false;
    }

    @Override
    public boolean isCascadable(
        Object bean, Path.Node property, Class<?> root, Path path, ElementType type) {
      return false;
    }
  }
}
