package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.route.FieldKind;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Converts the values that HTML controls submit to the values of parameters. */
final class FormControls {
  private static final Set<String> CHECKED = Set.of("on", "true", "1", "yes");
  private static final Set<String> UNCHECKED = Set.of("off", "false", "0", "no");

  private FormControls() {}

  /** Returns the values to bind, which are none if the component counts as absent. */
  static List<String> values(Component component, List<String> submitted) {
    Shape shape = component.shape();
    Shape element = JsonText.carried(FieldKind.element(shape));
    List<String> filled = submitted.stream().filter(value -> !value.isEmpty()).toList();
    if (FieldKind.isRepeated(shape)) {
      return element.rawType() == String.class ? submitted : filled;
    }
    if (element instanceof Shape.Scalar scalar && scalar.name().equals("boolean")) {
      // A browser omits a checkbox that is not checked.
      return filled.isEmpty() && component.type() == boolean.class
          ? List.of("false")
          : checkbox(filled);
    }
    // An empty hidden field makes a page submit the name even if no option is selected.
    return filled.isEmpty() ? submitted.stream().limit(1).toList() : filled;
  }

  /** Returns whether a further value of a single-valued component would replace the given ones. */
  static boolean isPlaceholder(Component component, List<String> submitted) {
    return submitted.stream().allMatch(String::isEmpty)
        || (JsonText.carried(FieldKind.element(component.shape())) instanceof Shape.Scalar scalar
            && scalar.name().equals("boolean")
            && values(component, submitted).equals(List.of("false")));
  }

  /** Reads a checkbox, which may precede or follow a hidden field with its unchecked value. */
  private static List<String> checkbox(List<String> values) {
    List<String> lower = values.stream().map(value -> value.toLowerCase(Locale.ROOT)).toList();
    if (lower.isEmpty()
        || !lower.stream()
            .allMatch(value -> CHECKED.contains(value) || UNCHECKED.contains(value))) {
      return values;
    }
    return List.of(Boolean.toString(lower.stream().anyMatch(CHECKED::contains)));
  }
}
