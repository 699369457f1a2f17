package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.Shape;
import org.apache.pekko.actor.typed.ActorRef;

/** Converts the actor references in messages to and from text. Implementations are thread-safe. */
public interface ReferenceText {

  /**
   * The conversion for formats that cannot carry references, such as JSON and storage. It rejects
   * every reference.
   */
  ReferenceText UNSUPPORTED =
      new ReferenceText() {
        private static final String PROBLEM =
            "an ActorRef can be sent only between the nodes of a mesh";

        @Override
        public void prepare(Shape.Reference shape) {}

        @Override
        public String write(Shape.Reference shape, ActorRef<?> reference) {
          throw FieldProblem.unwritable(PROBLEM);
        }

        @Override
        public ActorRef<?> read(Shape.Reference shape, String text) {
          throw FieldProblem.unreadable(PROBLEM);
        }
      };

  /**
   * Prepares this node to receive the messages that other nodes send to references of the shape.
   */
  void prepare(Shape.Reference shape);

  /** Returns the conversion of the spooled files in messages. */
  default FileAddresses files() {
    return FileAddresses.UNSUPPORTED;
  }

  /** Returns the text that identifies the reference on other nodes. */
  String write(Shape.Reference shape, ActorRef<?> reference);

  /**
   * Resolves a reference.
   *
   * @throws RuntimeException if the text is malformed
   */
  ActorRef<?> read(Shape.Reference shape, String text);
}
