package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The shapes that occur in the requests and in the replies of a set of operations. A type that is
 * reached only through a hidden field does not occur. Not thread-safe.
 */
public final class ReachableShapes {
  private final Set<Shape> inRequests = new LinkedHashSet<>();
  private final Set<Shape> inReplies = new LinkedHashSet<>();
  private final Set<CompositeShape> messages = new HashSet<>();
  private final Map<CompositeShape, ObjectMapping> mappings = new HashMap<>();

  /** Creates an empty set. */
  public ReachableShapes() {}

  /** Adds the shapes of an operation's message, reply and stream elements. */
  public void add(Operation<?> operation) {
    messages.add(operation.message());
    visit(operation.message(), false);
    operation.argumentElement().ifPresent(shape -> visit(shape, false));
    operation.reply().ifPresent(shape -> visit(shape, true));
    operation.replyElement().ifPresent(shape -> visit(shape, true));
  }

  /** Adds a shape that clients receive outside a reply, such as that of a declared error. */
  void addReply(Shape shape) {
    visit(shape, true);
  }

  private void visit(Shape shape, boolean reply) {
    if ((reply ? inReplies : inRequests).add(shape)) {
      children(shape, reply).forEach(child -> visit(child, reply));
    }
  }

  private List<? extends Shape> children(Shape shape, boolean reply) {
    if (shape instanceof CompositeShape composite) {
      ValueMapping single = isMessage(composite) ? ValueMapping.NONE : ValueMapping.of(composite);
      return (reply ? single.value() : single.creator())
          .map(conversion -> List.of(conversion.shape()))
          .orElseGet(
              () ->
                  mapping(composite).fields().stream()
                      .filter(reply ? JsonField::inReplies : JsonField::inRequests)
                      .map(JsonField::shape)
                      .toList());
    }
    if (shape instanceof UnionShape union) {
      return union.members().stream().map(UnionShape.Member::shape).toList();
    }
    if (shape instanceof Shape.Maybe maybe) {
      return List.of(maybe.value());
    }
    if (shape instanceof Shape.Items items) {
      return List.of(items.element());
    }
    return shape instanceof Shape.Entries entries
        ? List.of(entries.key(), entries.value())
        : List.of();
  }

  /** Returns the mapping of a shape, which this object caches. */
  public ObjectMapping mapping(CompositeShape shape) {
    return mappings.computeIfAbsent(shape, ObjectMapping::of);
  }

  /** Returns the shapes that occur in requests. */
  public Set<Shape> inRequests() {
    return Collections.unmodifiableSet(inRequests);
  }

  /** Returns the shapes that occur in replies. */
  public Set<Shape> inReplies() {
    return Collections.unmodifiableSet(inReplies);
  }

  boolean isMessage(CompositeShape shape) {
    return messages.contains(shape);
  }
}
