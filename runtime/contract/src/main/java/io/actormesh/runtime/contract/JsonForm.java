package io.actormesh.runtime.contract;

import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a converted type for which a library defines it.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface JsonForm {

  String write(Object value) throws IOException;

  /** Reads JSON whose syntax, size and depth have been checked. */
  @Nullable Object read(String json) throws IOException;

  /**
   * The form of a type that external clients cannot use.
   *
   * @hidden
   */
  record Unavailable(String problem, String fix) implements JsonForm {
    @Override
    public String write(Object value) {
      return "\"(binary)\"";
    }

    @Override
    public Object read(String json) throws IOException {
      throw new IOException(problem);
    }
  }
}
