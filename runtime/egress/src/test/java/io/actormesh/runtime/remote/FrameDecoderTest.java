package io.actormesh.runtime.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class FrameDecoderTest {

  @Test
  void decodesFramesAtAnyChunkSizeAndSkipsUnknownAndOversizedFrames() {
    byte[] body =
        ClusterFrame.ELEMENT
            .encode("abc".getBytes(UTF_8))
            .concat(ByteString.fromArray(new byte[] {99, 0, 0, 0, 2, 5, 5}))
            .concat(ClusterFrame.ELEMENT.encode(new byte[4]))
            .concat(ClusterFrame.END.encode(new byte[0]))
            .toArray();

    for (int size = 1; size <= body.length; size++) {
      Recorder recorder = new Recorder(new ArrayList<>());
      FrameDecoder decoder = new FrameDecoder(recorder);
      for (int start = 0; start < body.length; start += size) {
        decoder.read(ByteBuffer.wrap(body, start, Math.min(size, body.length - start)));
      }
      assertThat(recorder.frames()).containsExactly("ELEMENT abc", "oversized ELEMENT 4", "END ");
    }
  }

  private record Recorder(List<String> frames) implements FrameDecoder.Listener {

    @Override
    public int maxBytes(ClusterFrame type) {
      return 3;
    }

    @Override
    public void onFrame(ClusterFrame type, byte[] body) {
      frames.add(type + " " + new String(body, UTF_8));
    }

    @Override
    public void onOversized(ClusterFrame type, long bytes) {
      frames.add("oversized " + type + " " + bytes);
    }
  }
}
