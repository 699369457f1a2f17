package io.actormesh.runtime.codec.jackson;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborTree.Elements;
import io.actormesh.runtime.codec.jackson.CborTree.Fields;
import io.actormesh.runtime.codec.jackson.CborTree.Tagged;
import io.actormesh.runtime.codec.value.FieldNote;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** A record or class within an encoded value, divided into its known and its unknown fields. */
final class StoredObject {
  /**
   * The place of an object within the enclosing object.
   *
   * @param path the name of the field, followed by any map keys
   * @param index the position in a list or set, or -1 if the object is not an element
   */
  record Place(List<String> path, int index) {
    static final Place ROOT = new Place(List.of(), -1);

    Place in(String name) {
      return new Place(Stream.concat(path.stream(), Stream.of(name)).toList(), index);
    }

    boolean isMapValue() {
      return path.size() > 1 && index < 0;
    }
  }

  private static final String ID = "id";

  private final CompositeShape shape;
  private final RecordFields rules;
  private final Place place;
  private final Map<String, Object> encoded;
  private final FieldNote note;
  private final Map<String, Object> known = new HashMap<>();
  private final Map<String, Object> unknown = new LinkedHashMap<>();
  private final List<StoredObject> children = new ArrayList<>();

  private StoredObject(
      CompositeShape shape,
      Fields fields,
      Place place,
      Function<CompositeShape, RecordFields> allRules) {
    this.shape = shape;
    this.rules = allRules.apply(shape);
    this.place = place;
    this.encoded = fields.byName();
    this.note = noteOf(encoded);
    encoded.forEach(
        (name, value) -> {
          int tag = JacksonRecord.tagOf(name);
          int position = rules.position(tag, note);
          if (position >= 0 && isSuperseded(name, shape.components().get(position))) {
            unknown.put(name, value);
          } else if (position >= 0 && !JacksonRecord.isNullMarker(name)) {
            Component component = shape.components().get(position);
            Place inner = Place.ROOT.in(component.name());
            known.put(component.name(), scan(component.shape(), value, inner, allRules, children));
          } else if (!name.equals(FieldNote.NAME) && rules.isUnknown(tag, note)) {
            unknown.put(name, value);
          }
        });
  }

  /** Returns whether a field has an alias as its name, but is not the component's value. */
  private boolean isSuperseded(String name, Component component) {
    return !name.equals(component.name()) && encoded.containsKey(component.name());
  }

  private static FieldNote noteOf(Map<String, Object> encoded) {
    if (!(encoded.get(FieldNote.NAME) instanceof ByteBuffer buffer)) {
      return FieldNote.ABSENT;
    }
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return FieldNote.parse(bytes);
  }

  /** Returns the outermost objects of a {@link CborTree}. */
  static List<StoredObject> in(
      Shape shape, Object tree, Function<CompositeShape, RecordFields> rules) {
    List<StoredObject> found = new ArrayList<>();
    var unused = scan(shape, tree, Place.ROOT, rules, found);
    return found;
  }

  /** Adds the outermost objects of a node to {@code found}, and returns its known content. */
  private static Object scan(
      Shape shape,
      Object tagged,
      Place place,
      Function<CompositeShape, RecordFields> rules,
      List<StoredObject> found) {
    Object node = tagged instanceof Tagged wrapper ? wrapper.value() : tagged;
    if (shape instanceof Shape.Maybe maybe) {
      return scan(maybe.value(), node, place, rules, found);
    }
    if (shape instanceof Shape.Items items && node instanceof Elements elements) {
      List<Object> content = new ArrayList<>();
      for (Object element : elements.all()) {
        Place inner = new Place(place.path(), content.size());
        content.add(scan(items.element(), element, inner, rules, found));
      }
      return content;
    }
    if (!(node instanceof Fields fields)) {
      return node;
    }
    if (shape instanceof CompositeShape composite) {
      StoredObject object = new StoredObject(composite, fields, place, rules);
      found.add(object);
      return object.known;
    }
    Map<String, Object> content = new HashMap<>();
    fields
        .byName()
        .forEach(
            (name, value) -> {
              if (shape instanceof Shape.Entries entries) {
                String key = currentKey(entries.key(), name);
                content.put(key, scan(entries.value(), value, place.in(key), rules, found));
              } else if (shape instanceof UnionShape union) {
                UnionShape.Member member = member(union, name);
                content.put(member.name(), scan(member.shape(), value, place, rules, found));
              }
            });
    return content;
  }

  private static String currentKey(Shape key, String stored) {
    return key instanceof Shape.Constants
        ? MapKeyText.write(MapKeyText.of(key, JacksonFormat.STORED).read(stored))
        : stored;
  }

  private static UnionShape.Member member(UnionShape union, String name) {
    return Stream.concat(
            union.members().stream().filter(member -> member.name().equals(name)),
            union.members().stream()
                .filter(member -> FormerNames.ofType(member.shape().rawType()).contains(name)))
        .findFirst()
        .orElseThrow();
  }

  Place place() {
    return place;
  }

  List<StoredObject> children() {
    return children;
  }

  static List<StoredObject> withDescendants(List<StoredObject> objects) {
    return objects.stream().flatMap(object -> object.withDescendants()).toList();
  }

  /** Returns this object and all objects within it, outer ones first. */
  Stream<StoredObject> withDescendants() {
    return Stream.concat(
        Stream.of(this), children.stream().flatMap(child -> child.withDescendants()));
  }

  /** Returns a key that is equal for objects that the current release cannot tell apart. */
  Object content() {
    return List.of(shape, known);
  }

  /** Returns a key that is equal for the objects of one type under one field or map key. */
  Object location() {
    return List.of(shape, place.path(), place.index() < 0);
  }

  /** Returns the type and the value of the field {@code id}, if the object has that field. */
  Optional<Object> id() {
    return Optional.ofNullable(known.get(ID)).map(id -> List.of(shape, id));
  }

  /** Returns the names of the fields that could identify an element, best first. */
  List<String> identifyingFields() {
    return Stream.concat(
            shape.components().stream().filter(each -> each.name().equals(ID)),
            shape.components().stream().filter(StoredObject::canIdentify))
        .map(Component::name)
        .toList();
  }

  Optional<Object> valueOf(String field) {
    return Optional.ofNullable(known.get(field));
  }

  /** Returns the values of the unknown fields, for comparison with those of another object. */
  Object unknownContent() {
    return unknown;
  }

  private static boolean canIdentify(Component component) {
    Shape wrapped = TypeChanges.wrapped(component.shape());
    Class<?> type = (wrapped == null ? component.shape() : wrapped).rawType();
    return type == String.class || type == UUID.class || component.name().endsWith("Id");
  }

  /** Returns the unknown fields that have a value, in the form {@code Line.note}. */
  Stream<String> unknownFields() {
    return unknown.keySet().stream()
        .filter(name -> !JacksonRecord.isNullMarker(name))
        .map(name -> shape + "." + FieldProblem.sanitize(name));
  }

  /** Adds an earlier object's unknown fields to the tree, and returns whether it had any. */
  boolean adoptUnknownFields(StoredObject earlier) {
    if (earlier.unknown.isEmpty() && !earlier.note.omitsAny(earlier::isUnknown)) {
      return false;
    }
    encoded.putAll(earlier.unknown);
    FieldNote merged = note.withEntriesOf(earlier.note, earlier::isUnknown);
    encoded.put(FieldNote.NAME, ByteBuffer.wrap(merged.toBytes()));
    return true;
  }

  private boolean isUnknown(int tag) {
    return rules.isUnknown(tag, note);
  }
}
