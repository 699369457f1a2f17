package io.actormesh.runtime.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret that the nodes of a mesh share. The secret itself is never sent or stored. Each of its
 * uses derives a separate value, and those derivations are part of the wire format.
 */
public record MeshSecret(String text) {

  /** The form of a secret, for messages. */
  public static final String FORMAT = "at least 32 random bytes in hexadecimal or Base64";

  /** The command that prints a new secret. */
  public static final String COMMAND = "openssl rand -hex 32";

  private static final Pattern HEXADECIMAL = Pattern.compile("\\p{XDigit}+");
  private static final Pattern BASE_64 = Pattern.compile("[A-Za-z0-9+/_-]{43,1024}={0,2}");

  /** A random secret has fewer different characters with a probability below 1e-15. */
  private static final int MIN_DIFFERENT_CHARACTERS = 8;

  /**
   * Returns the secret, or empty if the text is too short or too regular. Any client that connects
   * receives a certificate, against which it can test guesses offline.
   */
  public static Optional<MeshSecret> parse(String text) {
    boolean valid =
        BASE_64.matcher(text).matches()
            && (text.length() >= 64 || !HEXADECIMAL.matcher(text).matches())
            && text.chars().distinct().count() >= MIN_DIFFERENT_CHARACTERS;
    return valid ? Optional.of(new MeshSecret(text)) : Optional.empty();
  }

  /**
   * Returns the admin token with all permissions. It grants nothing that the holder of the secret
   * could not do as a member.
   */
  public String adminToken() {
    return HexFormat.of().formatHex(derive("admin token", new byte[0]), 0, 32);
  }

  /** Returns 64 bytes that reveal neither the secret nor the bytes for another purpose. */
  byte[] derive(String purpose, byte[] input) {
    try {
      Mac mac = Mac.getInstance("HmacSHA512");
      mac.init(new SecretKeySpec(text.getBytes(US_ASCII), mac.getAlgorithm()));
      mac.update(("actormesh 1 " + purpose + "\n").getBytes(US_ASCII));
      return mac.doFinal(input);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("This Java runtime lacks HmacSHA512", impossible);
    }
  }

  @Override
  public String toString() {
    return "(not shown)";
  }
}
