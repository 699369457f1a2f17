package io.actormesh.runtime.contract;

import java.util.stream.Stream;

/** The conversion of {@link FormFile}, and the rules for where a contract can use that type. */
final class FileForms {

  /**
   * The form of a file in JSON and gRPC. It contains no address, so a client cannot refer to
   * another client's file. Its name appears in OpenAPI and {@code .proto} files.
   */
  @SuppressWarnings("ArrayRecordComponent")
  record FileData(String name, String mediaType, byte[] contents) {}

  static final TypeConversion CONVERSION =
      TypeConversion.of(FormFile.class, FileData.class, FileForms::toData, FileForms::toFile);

  private FileForms() {}

  private static FileData toData(FormFile file) {
    if (file.storage() instanceof FileContents.Inline inline) {
      return new FileData(file.name(), file.mediaType(), inline.bytes());
    }
    throw new IllegalArgumentException(FileContents.STAYS_IN_MESH);
  }

  private static FormFile toFile(FileData data) {
    if (data.mediaType().chars().anyMatch(c -> Character.isISOControl(c) && c != '\t')) {
      throw new IllegalArgumentException("the media type must not contain control characters");
    }
    // As in a multipart form, the name loses its directories.
    int directories = Math.max(data.name().lastIndexOf('/'), data.name().lastIndexOf('\\'));
    return FormFile.from(
        data.name().substring(directories + 1),
        data.mediaType(),
        new FileContents.Inline(data.contents()));
  }

  /** Reports the files of an operation that could be read only after their request has ended. */
  static void check(Operation<?> operation, ContractFindings findings) {
    String where = operation.messageType().getSimpleName();
    if (operation.oneWay() && operation.takesFiles()) {
      findings.add(
          where,
          "a one-way operation cannot take a FormFile, because the file is removed when the"
              + " request ends",
          "add a component ActorRef<Done> replyTo, and reply after reading the file");
    }
    if (Stream.of(operation.reply(), operation.replyElement(), operation.argumentElement())
        .anyMatch(shape -> shape.filter(Shapes::hasFile).isPresent())) {
      findings.add(
          where,
          "a reply or a stream element cannot contain a FormFile",
          "use byte[] or Source<byte[], NotUsed> for the contents");
    }
  }

  /** Reports a file in a type that outlives a request, such as an event or an error. */
  static void checkStored(Shape shape, ContractFindings findings) {
    if (Shapes.hasFile(shape)) {
      findings.add(
          shape.rawType().getSimpleName(),
          "the type cannot contain a FormFile, because the file is removed when its request ends",
          "copy the contents to your own storage and keep their key, or use byte[] for small"
              + " contents");
    }
  }
}
