package io.actormesh.validation;

import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import io.actormesh.runtime.codec.mapping.DeclaredConstraints;
import io.actormesh.runtime.contract.Operation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.hibernate.validator.HibernateValidatorConfiguration;
import org.hibernate.validator.cfg.ConstraintMapping;
import org.hibernate.validator.cfg.context.TypeConstraintMappingContext;

/**
 * The annotations that the provider must ignore, because they would fail valid messages.
 *
 * @param types the classes in which the provider reads only fields, getters and class-level
 *     constraints. The compiler copies the annotations of a record component to the accessor and
 *     the constructor, where the provider would also fail on them.
 * @param sources the fields, getters and classes whose annotations are ignored, with the reasons
 */
record Exclusions(Set<Class<?>> types, Map<AnnotatedElement, Gap> sources) {

  static final Exclusions NONE = new Exclusions(Set.of(), Map.of());

  /** Returns the exclusion of the reply reference, which is set after the validation. */
  static Exclusions ofReplyReference(Operation<?> operation) {
    Class<?> message = operation.message().rawType();
    Exclusions result = NONE;
    for (DeclaredConstraint each : DeclaredConstraints.of(message)) {
      boolean reference =
          (each.source() instanceof Field field && field.getType() == ActorRef.class)
              || (each.source() instanceof Method getter
                  && getter.getReturnType() == ActorRef.class);
      if (reference && operation.fields().stream().noneMatch(field -> each.isOn(field.name()))) {
        result = result.restrict(message).with(each.source(), Gap.REPLY_REFERENCE);
      }
    }
    return result;
  }

  /**
   * Adds the members of a class that fail its trial. It starts without the annotations of the
   * class, and restores them member by member.
   */
  Exclusions isolate(
      Class<?> type, Set<Class<?>> groups, Function<Exclusions, Provider> providers) {
    List<AnnotatedElement> candidates =
        sourcesOf(type).stream().filter(each -> !sources.containsKey(each)).toList();
    Exclusions result = restrict(type);
    for (AnnotatedElement candidate : candidates) {
      result = result.with(candidate, Gap.PLACEMENT);
    }
    if (failure(providers.apply(result), type, groups).isPresent()) {
      return this;
    }
    for (AnnotatedElement candidate : candidates) {
      Exclusions restored = result.without(candidate);
      result =
          failure(providers.apply(restored), type, groups)
              .map(gap -> restored.with(candidate, gap))
              .orElse(restored);
    }
    return result;
  }

  void applyTo(HibernateValidatorConfiguration configuration) {
    for (Class<?> type : types) {
      ConstraintMapping mapping = configuration.createConstraintMapping();
      TypeConstraintMappingContext<?> context = mapping.type(type).ignoreAllAnnotations();
      context.ignoreAnnotations(sources.containsKey(type));
      for (AnnotatedElement source : sourcesOf(type)) {
        if (source instanceof Field field && field.getDeclaringClass() == type) {
          context.field(field.getName()).ignoreAnnotations(sources.containsKey(source));
        } else if (source instanceof Method getter && getter.getDeclaringClass() == type) {
          context.method(getter.getName()).ignoreAnnotations(sources.containsKey(source));
        }
      }
      configuration.addMapping(mapping);
    }
  }

  private static List<AnnotatedElement> sourcesOf(Class<?> type) {
    return DeclaredConstraints.of(type).stream()
        .map(DeclaredConstraint::source)
        .filter(
            source ->
                source instanceof Class<?>
                    || source instanceof Method
                    || (source instanceof Field field && !Modifier.isStatic(field.getModifiers())))
        .distinct()
        .toList();
  }

  private static Optional<Gap> failure(Provider provider, Class<?> type, Set<Class<?>> groups) {
    try {
      provider.trial.run(type, groups);
      return Optional.empty();
    } catch (Trial.Failure failure) {
      return Optional.of(Gap.unusableMember(failure));
    }
  }

  private Exclusions restrict(Class<?> type) {
    Set<Class<?>> all = new HashSet<>(types);
    all.addAll(DeclaredConstraints.hierarchy(type));
    return new Exclusions(all, sources);
  }

  private Exclusions with(AnnotatedElement source, Gap gap) {
    Map<AnnotatedElement, Gap> all = new HashMap<>(sources);
    all.put(source, gap);
    return new Exclusions(types, all);
  }

  private Exclusions without(AnnotatedElement source) {
    Map<AnnotatedElement, Gap> all = new HashMap<>(sources);
    all.remove(source);
    return new Exclusions(types, all);
  }
}
