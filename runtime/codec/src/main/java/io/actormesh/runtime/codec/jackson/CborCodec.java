package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.FormatOperationCodec;
import io.actormesh.runtime.codec.value.ScalarText;
import io.actormesh.runtime.contract.Operation;

/**
 * The CBOR codec (RFC 8949), built on Jackson's streaming API. Readers and writers are derived from
 * the shapes of a contract, so data received from the network never selects a class to load.
 */
public final class CborCodec implements PayloadCodec {
  /**
   * The maximum nesting depth of objects and arrays, for reading and writing. Prevents a stack
   * overflow.
   */
  public static final int MAX_NESTING = 500;

  /** The maximum size of a map key in UTF-8, which is Jackson's default. */
  public static final int MAX_KEY_BYTES = 50_000;

  private static final int MAX_STRING_LENGTH = 64 * 1024 * 1024;
  static final CBORFactory FACTORY =
      CBORFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_NESTING)
                  .maxStringLength(MAX_STRING_LENGTH)
                  .maxNameLength(MAX_KEY_BYTES)
                  .maxNumberLength(ScalarText.MAX_NUMBER_LENGTH)
                  .build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(MAX_NESTING).build())
          // Interning would let a peer fill the JVM's string table.
          .disable(com.fasterxml.jackson.core.JsonFactory.Feature.INTERN_FIELD_NAMES)
          .build();

  private final ReferenceText references;

  public CborCodec(ReferenceText references) {
    this.references = references;
  }

  @Override
  public String name() {
    return "cbor";
  }

  @Override
  public <C> OperationCodec<C> of(Operation<C> operation) {
    return new FormatOperationCodec<>(operation, new CborPayloadFormat(references));
  }
}
