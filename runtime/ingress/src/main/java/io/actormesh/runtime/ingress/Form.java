package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.FormFile;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The fields and files of an {@code application/x-www-form-urlencoded} or {@code
 * multipart/form-data} request. Immutable.
 *
 * <p>A part is a file if it has a file name, or a media type other than text, JSON or XML. A file
 * input in which the user has selected nothing is absent, and so is an empty file without a name.
 * Files are readable until the request ends.
 */
public final class Form {
  private final Map<String, List<String>> fields = new LinkedHashMap<>();
  private final Map<String, List<FormFile>> files = new LinkedHashMap<>();

  /**
   * Creates a form.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Form(Map<String, List<String>> fields, Map<String, List<FormFile>> files) {
    fields.forEach((name, values) -> this.fields.put(name, List.copyOf(values)));
    files.forEach((name, values) -> this.files.put(name, List.copyOf(values)));
  }

  /** Returns the first value of a field, or empty if the form has no such field. */
  public Optional<String> field(String name) {
    return fields(name).stream().findFirst();
  }

  /** Returns all values of a field, in the order in which the client sent them. */
  public List<String> fields(String name) {
    return fields.getOrDefault(name, List.of());
  }

  /** Returns the first file of an input, or empty if the form has no such file. */
  public Optional<FormFile> file(String name) {
    return files(name).stream().findFirst();
  }

  /** Returns all files of an input, in the order in which the client sent them. */
  public List<FormFile> files(String name) {
    return files.getOrDefault(name, List.of());
  }

  /** Returns the names of the fields, followed by those of the file inputs. */
  public Set<String> names() {
    Set<String> names = new LinkedHashSet<>(fields.keySet());
    names.addAll(files.keySet());
    return Collections.unmodifiableSet(names);
  }

  /** Returns the names without the values, which may be passwords. */
  @Override
  public String toString() {
    return "Form" + names();
  }
}
