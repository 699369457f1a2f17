package io.actormesh.runtime.util;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 hashes. */
public final class Sha256 {
  /** A digest for each thread, because creating one costs more than hashing a short value. */
  private static final ThreadLocal<MessageDigest> DIGESTS =
      ThreadLocal.withInitial(Sha256::newDigest);

  private Sha256() {}

  public static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JVM is required to provide SHA-256", e);
    }
  }

  public static byte[] of(byte[] bytes) {
    return DIGESTS.get().digest(bytes);
  }

  /** Returns the hash in lowercase hexadecimal. */
  public static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(of(bytes));
  }

  /** Returns the hash of the text's UTF-8 encoding in lowercase hexadecimal. */
  public static String hex(String text) {
    return hex(text.getBytes(UTF_8));
  }
}
