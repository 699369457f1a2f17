package io.actormesh.runtime.contract;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** The conversion of {@link FormFile}. */
final class FileForms {

  @SuppressWarnings("ArrayRecordComponent")
  record Carried(String name, String mediaType, byte[] contents) {}

  static final TypeConversion CONVERSION =
      new TypeConversion(
          FormFile.class,
          false,
          false,
          declared ->
              new CarriedForm(
                  Carried.class,
                  file -> carry((FormFile) file),
                  form -> restore((Carried) form),
                  new Json()));

  private static final class Json implements JsonForm {
    @Override
    public String write(Object value) {
      return "\"(file)\"";
    }

    @Override
    public Object read(String json) throws IOException {
      throw new IOException("expected a file in a multipart form");
    }
  }

  private FileForms() {}

  private static Carried carry(FormFile file) {
    try (InputStream in = file.open()) {
      return new Carried(file.name(), file.mediaType(), in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static FormFile restore(Carried form) {
    return FormFile.of(form.name(), form.mediaType(), form.contents());
  }
}
