package io.actormesh.test.runner;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The outcome of a test class.
 *
 * @param failures the name and the message of each failed test
 * @param skips the reason for each skipped test
 */
record ClassResult(int passed, List<String> failures, List<String> skips, Duration duration) {

  /** The maximum length of a message. The output file of the class has the complete text. */
  private static final int MAX_MESSAGE_LENGTH = 2_000;

  /** The prefix of the skip reasons that {@code Prerequisites} gives. */
  private static final String MISSING = "Missing prerequisite: ";

  static ClassResult failed(String message, Duration duration) {
    return new ClassResult(0, List.of(message), List.of(), duration);
  }

  ClassResult withFailure(String message) {
    return new ClassResult(
        passed, Stream.concat(failures.stream(), Stream.of(message)).toList(), skips, duration);
  }

  /** Returns the programs and system features for lack of which tests were skipped. */
  List<String> missingPrerequisites() {
    return skips.stream()
        .filter(reason -> reason.startsWith(MISSING))
        .map(reason -> reason.substring(MISSING.length()))
        .toList();
  }

  static ClassResult readFrom(DataInput in) throws IOException {
    return new ClassResult(in.readInt(), read(in), read(in), Duration.ofNanos(in.readLong()));
  }

  void writeTo(DataOutput out) throws IOException {
    out.writeInt(passed);
    write(failures, out);
    write(skips, out);
    out.writeLong(duration.toNanos());
  }

  private static List<String> read(DataInput in) throws IOException {
    List<String> messages = new ArrayList<>();
    for (int remaining = in.readInt(); remaining > 0; remaining--) {
      messages.add(in.readUTF());
    }
    return messages;
  }

  private static void write(List<String> messages, DataOutput out) throws IOException {
    out.writeInt(messages.size());
    for (String message : messages) {
      out.writeUTF(message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)));
    }
  }
}
