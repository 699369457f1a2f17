package io.actormesh.runtime.state;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.ContractException;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.state.StateLayout.Kind;
import io.actormesh.runtime.state.StateLayout.Slot;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The layouts of the classes in one type of state, which it derives from their stored shapes on
 * demand. A class without a stored shape, as in a transient field or in a behavior with another
 * serializer, consists of its fields. Thread-safe.
 */
public final class StateLayouts {

  /** An application can build its entity again for each key, and reading a shape is slow. */
  private static final ClassValue<AtomicReference<@Nullable StateLayouts>> LATEST =
      new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable StateLayouts> computeValue(Class<?> type) {
          return new AtomicReference<>();
        }
      };

  private final List<TypeConversion> conversions;
  private final Map<Class<?>, StateLayout> stored = new ConcurrentHashMap<>();
  private final Map<Class<?>, StateLayout> inMemory = new ConcurrentHashMap<>();

  /** The layout of a place whose declaration reveals nothing, such as the root of a state. */
  final StateLayout any;

  private StateLayouts(List<TypeConversion> conversions) {
    this.conversions = conversions;
    this.any = new StateLayout(Kind.UNION, Object.class, this);
  }

  /** Returns the layouts of a type of state with the conversions of its service. */
  public static StateLayouts of(Class<?> stateType, List<TypeConversion> conversions) {
    return requireNonNull(
        LATEST
            .get(stateType)
            .updateAndGet(
                known ->
                    known != null && known.conversions.equals(conversions)
                        ? known
                        : new StateLayouts(conversions)));
  }

  /** Returns the layout of the instances of exactly this class. */
  StateLayout of(Class<?> type) {
    StateLayout known = stored.get(type);
    return known != null ? known : stored.computeIfAbsent(type, this::readStored);
  }

  /** Returns the layout that a class has without its stored shape. */
  StateLayout inMemory(Class<?> type) {
    return inMemory.computeIfAbsent(type, this::readFields);
  }

  private StateLayout readStored(Class<?> type) {
    Kind kind = inMemory(type).kind;
    if (kind != Kind.FIELDS && kind != Kind.OPAQUE) {
      return inMemory(type);
    }
    try {
      Shape shape = StoredType.of("state", List.of(type), conversions).get(0).shape();
      // The shape of a class with subclasses is a union, which includes the class itself.
      StateLayout layout = read(shape, type, new HashMap<>());
      return layout.kind == Kind.UNION ? layout.members.getOrDefault(type, inMemory(type)) : layout;
    } catch (ContractException noShape) {
      return inMemory(type);
    }
  }

  private StateLayout read(Shape shape, Type declared, Map<Shape, StateLayout> known) {
    if (shape instanceof Shape.Maybe maybe) {
      StateLayout layout = new StateLayout(Kind.OPTIONAL, Optional.class, this);
      layout.elements = read(maybe.value(), maybe.value().rawType(), known);
      layout.immutable = Immutability.ofDeclared(declared);
      return layout;
    }
    if (shape instanceof Shape.Items items) {
      StateLayout layout = new StateLayout(Kind.ITEMS, Collection.class, this);
      layout.elements = read(items.element(), items.element().rawType(), known);
      layout.immutableContent = isImmutable(items.element());
      return layout;
    }
    if (shape instanceof Shape.Entries entries) {
      StateLayout layout = new StateLayout(Kind.ENTRIES, Map.class, this);
      layout.keys = read(entries.key(), entries.key().rawType(), known);
      layout.elements = read(entries.value(), entries.value().rawType(), known);
      layout.immutableContent = isImmutable(entries.value());
      return layout;
    }
    StateLayout started = known.get(shape);
    if (started != null) {
      return started;
    }
    if (shape instanceof UnionShape union) {
      return readUnion(union, known);
    }
    if (shape instanceof CompositeShape composite && !shape.rawType().isEnum()) {
      return composite.isWrapper()
          ? readConverted(composite, 0, declared, known)
          : readComposite(composite, known);
    }
    return shape.rawType().isArray() ? inMemory(shape.rawType()) : value();
  }

  private static boolean isImmutable(Shape shape) {
    return shape instanceof Shape.Maybe maybe
        ? isImmutable(maybe.value())
        : Immutability.ofDeclared(shape.rawType());
  }

  private StateLayout readUnion(UnionShape shape, Map<Shape, StateLayout> known) {
    StateLayout layout = new StateLayout(Kind.UNION, shape.rawType(), this);
    known.put(shape, layout);
    Map<Class<?>, StateLayout> members = new HashMap<>();
    for (UnionShape.Member member : shape.members()) {
      Class<?> type = member.shape().rawType();
      members.put(type, read(member.shape(), type, known));
    }
    layout.members = members;
    return layout;
  }

  private StateLayout readConverted(
      CompositeShape owner, int component, Type declared, Map<Shape, StateLayout> known) {
    StateLayout layout = new StateLayout(Kind.CONVERTED, Object.class, this);
    if (owner.isWrapper()) {
      known.put(owner, layout);
    }
    Shape form = owner.components().get(component).shape();
    layout.conversion = value -> requireNonNull(owner.toForm(component, value));
    layout.elements = read(form, form.rawType(), known);
    layout.hasSmallForm = layout.elements.kind == Kind.VALUE && form.rawType() != String.class;
    layout.immutableContent = Immutability.ofArguments(declared);
    return layout;
  }

  private StateLayout readComposite(CompositeShape shape, Map<Shape, StateLayout> known) {
    StateLayout fields = inMemory(shape.rawType());
    if (fields.kind != Kind.FIELDS) {
      return fields;
    }
    StateLayout layout = new StateLayout(Kind.FIELDS, shape.rawType(), this);
    known.put(shape, layout);
    List<String> names = shape.components().stream().map(CompositeShape.Component::name).toList();
    List<Slot> slots = new ArrayList<>();
    for (Slot slot : fields.slots) {
      int index = names.indexOf(slot.field().getName());
      StateLayout content = any;
      if (index >= 0) {
        CompositeShape.Component component = shape.components().get(index);
        content =
            shape.isConverted(index)
                ? readConverted(shape, index, component.type(), known)
                : read(component.shape(), component.type(), known);
      }
      slots.add(new Slot(slot.field(), index >= 0, content, slot.cache()));
    }
    layout.slots = List.copyOf(slots);
    layout.immutable = fields.immutable;
    return layout;
  }

  private StateLayout readFields(Class<?> type) {
    if (Immutability.isValue(type)
        || ActorRef.class.isAssignableFrom(type)
        || org.apache.pekko.actor.ActorRef.class.isAssignableFrom(type)) {
      return value();
    }
    List<Field> fields = Immutability.fieldsOf(type);
    StateLayout layout = new StateLayout(kindOf(type, fields), type, this);
    layout.keys = any;
    layout.elements = any;
    if (layout.kind == Kind.FIELDS) {
      layout.slots =
          fields.stream()
              .map(field -> new Slot(field, isStored(field), any, new AtomicBoolean()))
              .toList();
    }
    layout.immutable =
        (layout.kind == Kind.FIELDS || layout.kind == Kind.OPAQUE) && Immutability.ofClass(type);
    return layout;
  }

  private static Kind kindOf(Class<?> type, List<Field> fields) {
    if (type.isArray()) {
      return Kind.ARRAY;
    }
    if (type == Optional.class) {
      return Kind.OPTIONAL;
    }
    if (Collection.class.isAssignableFrom(type)) {
      return Kind.ITEMS;
    }
    if (Map.class.isAssignableFrom(type)) {
      return Kind.ENTRIES;
    }
    return !Immutability.isPlatform(type) && fields.stream().allMatch(Field::trySetAccessible)
        ? Kind.FIELDS
        : Kind.OPAQUE;
  }

  /** Returns whether another serializer would store a field. */
  private static boolean isStored(Field field) {
    return !Modifier.isTransient(field.getModifiers())
        && !field.getName().contains("$")
        && Stream.of(field.getAnnotations())
            .noneMatch(each -> each.annotationType().getSimpleName().equals("JsonIgnore"));
  }

  private StateLayout value() {
    StateLayout layout = new StateLayout(Kind.VALUE, Object.class, this);
    layout.immutable = true;
    return layout;
  }
}
