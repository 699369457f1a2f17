package io.actormesh.runtime.codec.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.contract.FileContents;
import io.actormesh.runtime.contract.FormFile;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * The byte string as which every codec sends a {@link FormFile} to another node. It consists of the
 * size, and of four fields with a length prefix: the name, the media type, the address and the
 * data. The data is the contents if the address is empty, and otherwise their digest.
 */
public final class FileBytes {

  private FileBytes() {}

  public static byte[] encode(FormFile file, FileAddresses addresses) {
    FileContents contents = file.storage();
    byte[][] fields = {
      file.name().getBytes(UTF_8),
      file.mediaType().getBytes(UTF_8),
      (contents instanceof FileContents.Inline ? "" : addresses.addressOf(contents))
          .getBytes(UTF_8),
      contents instanceof FileContents.Inline inline ? inline.bytes() : contents.sha256()
    };
    ByteBuffer out =
        ByteBuffer.allocate(
            Long.BYTES + Stream.of(fields).mapToInt(field -> Integer.BYTES + field.length).sum());
    out.putLong(file.size());
    for (byte[] field : fields) {
      out.putInt(field.length).put(field);
    }
    return out.array();
  }

  public static FormFile decode(byte[] bytes, FileAddresses addresses) {
    try {
      ByteBuffer in = ByteBuffer.wrap(bytes);
      long size = in.getLong();
      String name = new String(field(in), UTF_8);
      String mediaType = new String(field(in), UTF_8);
      String address = new String(field(in), UTF_8);
      byte[] data = field(in);
      if (address.isEmpty() ? size != data.length : size < 0) {
        throw malformed();
      }
      return FormFile.from(
          name,
          mediaType,
          address.isEmpty()
              ? new FileContents.Inline(data)
              : addresses.resolve(address, size, data));
    } catch (BufferUnderflowException e) {
      throw malformed();
    }
  }

  private static byte[] field(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw malformed();
    }
    byte[] field = new byte[length];
    in.get(field);
    return field;
  }

  private static FieldProblem malformed() {
    return FieldProblem.unreadable("expected a file");
  }
}
