package io.actormesh.state.schema;

import io.actormesh.runtime.view.View;
import io.actormesh.state.sql.Database;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The scripts that {@code PrintTables} prints for the views of an application. */
public final class ViewScripts {

  private ViewScripts() {}

  /**
   * Returns the script for the views in the static fields of the given classes, including the
   * versions that they replace.
   *
   * @throws IllegalArgumentException if a class does not exist or has no such field
   */
  public static String of(Database database, List<String> classNames) {
    ViewSchema schema = new ViewSchema(database);
    return schema.registry()
        + classNames.stream()
            .flatMap(name -> declaredViews(name).stream())
            .flatMap(view -> view.versions().stream())
            .map(view -> schema.table(view.table()))
            .distinct()
            .collect(Collectors.joining());
  }

  private static List<View<?>> declaredViews(String className) {
    List<View<?>> views = new ArrayList<>();
    try {
      for (Field field : Class.forName(className).getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers()) && field.getType() == View.class) {
          field.setAccessible(true);
          if (field.get(null) instanceof View<?> view) {
            views.add(view);
          }
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "Failed to load the class " + className + ". Add the application to the class path", e);
    }
    if (views.isEmpty()) {
      throw new IllegalArgumentException(
          "The class " + className + " has no static field of type View");
    }
    return views;
  }
}
