package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.connection.FlowStage;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Passes on a range of a file, and fails if the file does not have its declared length. The last
 * chunk of the file is held until the stream completes, because a client considers a response
 * complete as soon as it has received the declared number of bytes.
 */
final class RangeSlice extends FlowStage<ByteString, ByteString> {
  private final ByteRange range;
  private final long offset;
  private final long length;

  /**
   * Creates the stage.
   *
   * @param offset the position in the file at which the input starts
   * @param length the declared length of the whole file
   */
  RangeSlice(ByteRange range, long offset, long length) {
    this.range = range;
    this.offset = offset;
    this.length = length;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private long position = offset;
    private @Nullable ByteString held;

    Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              onChunk(grab(in));
            }

            @Override
            public void onPull() {
              pull(in);
            }

            @Override
            public void onUpstreamFinish() {
              if (position < length) {
                failStage(wrongLength("ends after " + position + " bytes"));
              } else if (held == null) {
                completeStage();
              } else {
                emit(out, held, Logic.this::completeStage);
              }
            }
          });
    }

    private void onChunk(ByteString chunk) {
      long start = position;
      position += chunk.size();
      if (position > length) {
        failStage(wrongLength("has at least " + position + " bytes"));
        return;
      }
      ByteString part = range.slice(chunk, start);
      if (part.isEmpty()) {
        pull(in);
        return;
      }
      long until = Math.min(range.end(), position);
      if (until == length) {
        held = part;
        pull(in);
      } else {
        push(out, part);
        if (until == range.end()) {
          completeStage();
        }
      }
    }

    private IllegalStateException wrongLength(String actual) {
      return new IllegalStateException(
          "The file "
              + actual
              + ", but its Content-Length is "
              + length
              + ". Declare the length of the whole file"
              + (offset == 0 ? "." : ", and start the stream at the offset " + offset + "."));
    }
  }
}
