package io.actormesh.grpc.schema;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.codec.FieldProblem;
import java.io.IOException;

/** Utility methods for reading untrusted messages with a {@link CodedInputStream}. */
final class ProtoInput {
  private ProtoInput() {}

  /**
   * Skips an unknown field. Groups are skipped here, because {@link CodedInputStream#skipField}
   * recurses without a limit before protobuf 3.25.5, and an application can choose that version.
   */
  static void skip(CodedInputStream in, int tag) throws IOException {
    int openGroups = 0;
    for (int next = tag; ; next = in.readTag()) {
      int wireType = WireFormat.getTagWireType(next);
      if (wireType == WireFormat.WIRETYPE_START_GROUP) {
        openGroups++;
      } else if (wireType == WireFormat.WIRETYPE_END_GROUP) {
        openGroups--;
      } else if (next == 0 || !in.skipField(next)) {
        throw truncated();
      }
      if (openGroups < 0) {
        throw FieldProblem.unreadable("malformed: unexpected end-group tag");
      }
      if (openGroups == 0) {
        return;
      }
    }
  }

  /** Converts an exception, and shortens protobuf's paragraph about truncated input. */
  static FieldProblem whileReading(Exception thrown) {
    return thrown instanceof IOException
            && String.valueOf(thrown.getMessage()).contains("ended unexpectedly")
        ? truncated()
        : FieldProblem.whileReading(thrown);
  }

  private static FieldProblem truncated() {
    return FieldProblem.unreadable("malformed: the message ends in the middle of a field");
  }
}
