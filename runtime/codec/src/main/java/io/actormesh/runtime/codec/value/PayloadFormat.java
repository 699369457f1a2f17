package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;

/** The factory of the codecs for the payloads of one operation, in one wire format. */
public interface PayloadFormat {

  /**
   * Returns a codec that encodes a message, and decodes it to the array of its fields. The message
   * itself can be created only together with its reply ref and streamed argument.
   */
  ElementCodec message(CompositeShape shape);

  /** Returns the codec of a reply or a stream element. */
  ElementCodec value(Shape shape);
}
