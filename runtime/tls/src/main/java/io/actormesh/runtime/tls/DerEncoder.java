package io.actormesh.runtime.tls;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Encodes ASN.1 DER, as far as needed for certificates and for keys in PKCS #8 format. */
final class DerEncoder {

  static final int INTEGER = 0x02;
  static final int BIT_STRING = 0x03;
  static final int OCTETS = 0x04;
  static final int SEQUENCE = 0x30;
  private static final int PARAMETERS = 0xa0;

  /** The object identifier 1.2.840.113549.1.1.1 (rsaEncryption), followed by NULL parameters. */
  private static final byte[] RSA = {
    0x06, 0x09, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0
  };

  /** The object identifier 1.2.840.10045.2.1 (id-ecPublicKey), to which the curve is appended. */
  private static final byte[] EC = {
    0x06, 0x07, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x02, 0x01
  };

  private DerEncoder() {}

  /** Returns the algorithm identifier for RSA keys. */
  static byte[] rsa() {
    return value(SEQUENCE, RSA);
  }

  /** Returns the algorithm identifier for EC keys on the given curve. */
  static byte[] ec(byte[] curve) {
    return value(SEQUENCE, EC, curve);
  }

  /** Wraps a key in a PKCS #8 structure (RFC 5208). */
  static byte[] pkcs8(byte[] algorithm, byte[] key) {
    return value(SEQUENCE, value(INTEGER, new byte[1]), algorithm, value(OCTETS, key));
  }

  /**
   * Returns the curve parameters of an EC private key (RFC 5915), or empty if the key omits them.
   *
   * @throws IllegalArgumentException if the bytes are not an EC private key
   */
  static Optional<byte[]> curve(byte[] key) {
    try {
      ByteBuffer fields = content(SEQUENCE, ByteBuffer.wrap(key));
      skip(INTEGER, fields);
      skip(OCTETS, fields);
      if (!fields.hasRemaining() || (fields.get(fields.position()) & 0xff) != PARAMETERS) {
        return Optional.empty();
      }
      ByteBuffer parameters = content(PARAMETERS, fields);
      byte[] curve = new byte[parameters.remaining()];
      parameters.get(curve);
      return Optional.of(curve);
    } catch (BufferUnderflowException | IndexOutOfBoundsException truncated) {
      throw new IllegalArgumentException("Truncated DER structure", truncated);
    }
  }

  private static void skip(int tag, ByteBuffer from) {
    var unused = content(tag, from);
  }

  private static ByteBuffer content(int tag, ByteBuffer from) {
    if ((from.get() & 0xff) != tag) {
      throw new IllegalArgumentException("Unexpected DER tag");
    }
    int length = from.get() & 0xff;
    if (length >= 0x80) {
      int bytes = length & 0x7f;
      length = 0;
      for (int i = 0; i < bytes; i++) {
        length = (length << 8) | (from.get() & 0xff);
      }
    }
    ByteBuffer content = from.slice(from.position(), length);
    from.position(from.position() + length);
    return content;
  }

  /** Encodes a value whose content is the concatenation of the parts. */
  static byte[] value(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    value.write(tag);
    length(value, content.size());
    value.writeBytes(content.toByteArray());
    return value.toByteArray();
  }

  private static void length(ByteArrayOutputStream out, int length) {
    if (length < 0x80) {
      out.write(length);
    } else {
      // DER requires the length to be encoded without leading zeros.
      int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / 8;
      out.write(0x80 + bytes);
      for (int i = bytes - 1; i >= 0; i--) {
        out.write(length >> (8 * i));
      }
    }
  }
}
