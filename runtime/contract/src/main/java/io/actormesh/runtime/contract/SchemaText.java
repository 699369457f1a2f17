package io.actormesh.runtime.contract;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A writer for the canonical schema text of an operation. The text uses only wire names and lists
 * fields, enum constants and union members alphabetically, so equal protocols produce equal text.
 * Records and sealed interfaces are assigned a number when they first appear and are referenced by
 * that number afterwards.
 */
final class SchemaText {
  private final StringBuilder text = new StringBuilder();
  private final Map<Shape, Integer> numbers = new HashMap<>();

  /**
   * The type constructor of a field's alias. A node that cannot read a renamed field sees a changed
   * type, and therefore rejects the call instead of reading zero.
   */
  static final String RENAMED = "renamed";

  /**
   * The prefix of a droppable field's name. Such a declaration has the form of a field that no type
   * can have.
   */
  static final String DROPPABLE = "-";

  /** The separator in the declaration {@code alias>field}, which has the same form. */
  static final String ALIAS_OF = ">";

  private final boolean withAliases;

  private SchemaText(boolean withAliases) {
    this.withAliases = withAliases;
  }

  /**
   * Returns the schema of an operation as a single line of the form {@code name kind
   * #0{field:type,…} reply}. A streamed reply is written as {@code stream[type]}, and a streamed
   * argument is appended as {@code takes stream[type]}.
   */
  static String of(Operation<?> operation) {
    SchemaText schema = new SchemaText(true);
    schema
        .text
        .append(operation.name())
        .append(' ')
        .append(kind(operation.replyKind()))
        .append(' ');
    schema.append(operation.message());
    operation
        .reply()
        .ifPresent(
            reply -> {
              schema.text.append(' ');
              schema.append(reply);
            });
    operation.replyElement().ifPresent(element -> schema.append(" stream[", element));
    operation.argumentElement().ifPresent(element -> schema.append(" takes stream[", element));
    return schema.text.toString();
  }

  /** Returns the schema of a single value. It has no aliases, because views store this text. */
  static String of(Shape shape) {
    SchemaText schema = new SchemaText(false);
    schema.append(shape);
    return schema.text.toString();
  }

  private static String kind(ReplyKind kind) {
    return switch (kind) {
      case NONE -> "one-way";
      case PLAIN -> "ask";
      case STATUS -> "status";
    };
  }

  private void append(Shape shape) {
    if (shape instanceof Shape.Scalar scalar) {
      text.append(scalar.name());
    } else if (shape instanceof Shape.Constants constants) {
      appendConstants(constants);
    } else if (shape instanceof Shape.Maybe maybe) {
      // A nested Optional distinguishes a null field from an absent field. Its wire format differs
      // from that of a single Optional only in allowing null, so both types have the same schema.
      append(
          "optional[", maybe.value() instanceof Shape.Maybe inner ? inner.value() : maybe.value());
    } else if (shape instanceof Shape.Items items) {
      append(items.rawType() == java.util.Set.class ? "set[" : "list[", items.element());
    } else if (shape instanceof Shape.Entries entries) {
      text.append("map[");
      append(entries.key());
      append(",", entries.value());
    } else if (shape instanceof Shape.Reference reference) {
      text.append(reference.status() ? "status-ref" : "ref");
      reference.message().ifPresent(message -> append("[", message));
    } else if (shape instanceof Shape.Nothing) {
      text.append("nothing");
    } else {
      appendNumbered(shape);
    }
  }

  private void append(String prefix, Shape last) {
    text.append(prefix);
    append(last);
    text.append(']');
  }

  private void appendConstants(Shape.Constants constants) {
    text.append(
        constants.constants().stream()
            .flatMap(
                constant ->
                    Stream.concat(
                        Stream.of(constant.name()),
                        withAliases ? Aliases.ofConstant(constant).stream() : Stream.empty()))
            .distinct()
            .sorted()
            .collect(Collectors.joining("|", "enum(", ")")));
  }

  private void appendNumbered(Shape shape) {
    @Nullable Integer number = numbers.putIfAbsent(shape, numbers.size());
    if (number != null) {
      text.append('#').append(number);
      return;
    }
    text.append('#').append(numbers.get(shape));
    if (shape instanceof CompositeShape composite) {
      appendFields(composite);
    } else if (shape instanceof UnionShape union) {
      appendMembers(union);
    }
  }

  private void appendFields(CompositeShape composite) {
    text.append('{');
    composite.components().stream()
        .sorted(Comparator.comparing(CompositeShape.Component::name))
        .forEach(
            component -> {
              text.append(component.name()).append(':');
              append(component.shape());
              text.append(',');
            });
    List<List<String>> aliases = withAliases ? Aliases.ofComponents(composite) : List.of();
    Map<String, CompositeShape.Component> renamed = new TreeMap<>();
    for (int i = 0; i < aliases.size(); i++) {
      CompositeShape.Component component = composite.components().get(i);
      aliases.get(i).forEach(alias -> renamed.put(alias, component));
    }
    renamed.forEach(
        (alias, component) -> {
          append(alias + ':' + RENAMED + '[', component.shape());
          text.append(',');
          appendDeclaration(alias + ALIAS_OF + component.name());
        });
    if (withAliases) {
      DroppableFields.of(composite).forEach(name -> appendDeclaration(DROPPABLE + name));
    }
    text.append('}');
  }

  private void appendDeclaration(String name) {
    text.append(name).append(":nothing,");
  }

  private void appendMembers(UnionShape union) {
    text.append('<');
    Map<String, Shape> members = new TreeMap<>();
    union.members().forEach(member -> members.put(member.name(), member.shape()));
    for (UnionShape.Member member : withAliases ? union.members() : List.<UnionShape.Member>of()) {
      FormerNames.ofType(member.shape().rawType())
          .forEach(former -> members.putIfAbsent(former, member.shape()));
    }
    members.forEach(
        (name, shape) -> {
          text.append(name).append('=');
          append(shape);
          text.append(',');
        });
    text.append('>');
  }
}
