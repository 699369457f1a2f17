package io.actormesh.runtime.tls;

import io.actormesh.runtime.tls.TlsFileException.Part;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;

/** Reads a private key from a PEM file: PKCS #8, PKCS #1 or SEC 1. */
final class PemKey {

  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA");
  private static final String FIX_DECRYPT =
      "Decrypt it with 'openssl pkey -in <file> -out <new file>' and make the new file readable"
          + " only by the node's user";
  private static final String FIX_KEY_FORMAT =
      "Set it to a PEM file with a PRIVATE KEY, RSA PRIVATE KEY or EC PRIVATE KEY block";

  private PemKey() {}

  static PrivateKey read(Path file) throws TlsFileException {
    List<PemBlock> blocks = PemBlock.read(Part.KEY, file);
    for (PemBlock block : blocks) {
      if (!block.label().endsWith("PRIVATE KEY")) {
        continue;
      }
      if (block.label().startsWith("ENCRYPTED") || block.headers().contains("ENCRYPTED")) {
        throw new TlsFileException(Part.KEY, file, "contains an encrypted key", FIX_DECRYPT);
      }
      return key(file, pkcs8(file, block, blocks));
    }
    throw new TlsFileException(Part.KEY, file, "contains no private key", FIX_KEY_FORMAT);
  }

  private static byte[] pkcs8(Path file, PemBlock block, List<PemBlock> all)
      throws TlsFileException {
    byte[] der = block.der().toArray();
    try {
      return switch (block.label()) {
        case "PRIVATE KEY" -> der;
        case "RSA PRIVATE KEY" -> DerEncoder.pkcs8(DerEncoder.rsa(), der);
        case "EC PRIVATE KEY" -> DerEncoder.pkcs8(DerEncoder.ec(curve(der, all)), der);
        default ->
            throw new TlsFileException(
                Part.KEY,
                file,
                "contains an unsupported key format: " + block.label(),
                FIX_KEY_FORMAT);
      };
    } catch (IllegalArgumentException malformed) {
      throw new TlsFileException(Part.KEY, file, "contains a malformed key", FIX_KEY_FORMAT);
    }
  }

  private static byte[] curve(byte[] key, List<PemBlock> all) {
    return DerEncoder.curve(key)
        .or(
            () ->
                all.stream()
                    .filter(block -> block.label().equals("EC PARAMETERS"))
                    .findFirst()
                    .map(block -> block.der().toArray()))
        .orElseThrow(() -> new IllegalArgumentException("The EC key does not specify a curve"));
  }

  private static PrivateKey key(Path file, byte[] pkcs8) throws TlsFileException {
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException wrongAlgorithm) {
        // The key uses a different algorithm, so try the next algorithm.
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(
            "Key algorithm not available in this Java runtime: " + algorithm, e);
      }
    }
    throw new TlsFileException(
        Part.KEY, file, "contains a key that is not RSA, EC or EdDSA", FIX_KEY_FORMAT);
  }
}
