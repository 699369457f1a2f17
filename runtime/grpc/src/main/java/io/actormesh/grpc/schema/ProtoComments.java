package io.actormesh.grpc.schema;

import io.actormesh.runtime.ingress.openapi.Javadocs;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the comments of a {@code .proto} file from Javadoc. Not thread-safe. */
final class ProtoComments {
  private final ProtoFile file;
  private final Javadocs javadocs = new Javadocs();

  ProtoComments(ProtoFile file) {
    this.file = file;
  }

  List<String> ofService() {
    return lines(
        javadocs.of(file.contract().protocol()),
        file.requiresKey()
            ? "Every call must carry its entity key in the metadata entry \""
                + ServiceSchema.KEY_METADATA
                + "\"."
            : "");
  }

  List<String> ofMethod(OperationSchema<?> method) {
    String note = "";
    if (method.hasHead()) {
      note = "The first request message sets \"head\", and each later message sets \"element\".";
    } else if (method.operation().oneWay()) {
      note = "One-way: the response confirms that the message was accepted.";
    }
    return lines(javadocs.of(method.operation().messageType()), note);
  }

  List<String> ofType(NamedType type) {
    return lines(Optional.ofNullable(type.label().source()).flatMap(javadocs::of), "");
  }

  List<String> ofField(MessageType message, ProtoField field) {
    String note = "";
    if (file.isOneDirectional(message, field)) {
      note =
          field.input()
              ? "Input only: absent from responses."
              : "Output only: ignored in requests.";
    }
    return lines(
        Optional.ofNullable(message.label().source())
            .flatMap(source -> javadocs.of(source, field.javaName())),
        note);
  }

  // Protoc rejects control characters, even in comments.
  private static List<String> lines(Optional<String> javadoc, String note) {
    return Stream.concat(javadoc.orElse("").lines(), note.lines())
        .map(line -> line.replaceAll("\\p{Cntrl}", " ").stripTrailing())
        .toList();
  }
}
