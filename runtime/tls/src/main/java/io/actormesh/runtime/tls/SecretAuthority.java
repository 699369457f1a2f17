package io.actormesh.runtime.tls;

import static io.actormesh.runtime.tls.DerEncoder.BIT_STRING;
import static io.actormesh.runtime.tls.DerEncoder.INTEGER;
import static io.actormesh.runtime.tls.DerEncoder.OCTETS;
import static io.actormesh.runtime.tls.DerEncoder.SEQUENCE;
import static io.actormesh.runtime.tls.DerEncoder.value;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate authority of a {@link MeshSecret}, which has the same name and key in every
 * process. Its certificates (RFC 5280) never expire, so they do not depend on any clock. A node's
 * key ends with its process, and the authority's key ends with a rotation of the secret.
 */
final class SecretAuthority {

  /**
   * The name that every node's certificate has, for clients that reach a node under any address.
   */
  private static final String NODE_NAME = "actormesh";

  private static final Pattern IP_ADDRESS = Pattern.compile("(\\d{1,3}\\.){3}\\d{1,3}|.*:.*");

  private static final int GENERALIZED_TIME = 0x18;
  private static final int UTC_TIME = 0x17;
  private static final int EXTENSIONS = 0xa3;
  private static final int KEY_IDENTIFIER = 0x80;
  private static final int DNS_NAME = 0x82;
  private static final int IP_NAME = 0x87;

  private static final HexFormat HEX = HexFormat.of();
  private static final byte[] VERSION_3 = HEX.parseHex("a003020102");
  private static final byte[] ECDSA_WITH_SHA256 = HEX.parseHex("300a06082a8648ce3d040302");
  private static final byte[] CRITICAL = HEX.parseHex("0101ff");

  // The object identifiers of the extensions are 2.5.29.n.
  private static final int SUBJECT_KEY_IDENTIFIER = 14;
  private static final int KEY_USAGE = 15;
  private static final int SUBJECT_ALTERNATIVE_NAME = 17;
  private static final int BASIC_CONSTRAINTS = 19;
  private static final int AUTHORITY_KEY_IDENTIFIER = 35;
  private static final int EXTENDED_KEY_USAGE = 37;

  private static final byte[] CA_WITHOUT_INTERMEDIATES = HEX.parseHex("30060101ff020100");
  private static final byte[] SIGNS_CERTIFICATES = HEX.parseHex("03020204");
  private static final byte[] SERVER_AND_CLIENT =
      HEX.parseHex("301406082b0601050507030106082b06010505070302");

  private final KeyPair keys;
  private final X500Principal name;
  private final X509Certificate certificate;

  SecretAuthority(MeshSecret secret) throws GeneralSecurityException {
    this.keys = SeededKeys.of(secret.derive("authority key", new byte[0]));
    // The name authenticates the key, so that meshctl can verify it with one HMAC.
    byte[] proof = secret.derive("authority name", keys.getPublic().getEncoded());
    this.name = new X500Principal("CN=Actormesh authority " + HEX.formatHex(proof, 0, 16));
    this.certificate =
        sign(
            name,
            keys.getPublic(),
            extension(BASIC_CONSTRAINTS, CRITICAL, CA_WITHOUT_INTERMEDIATES),
            extension(KEY_USAGE, CRITICAL, SIGNS_CERTIFICATES),
            extension(SUBJECT_KEY_IDENTIFIER, value(OCTETS, identifier(keys.getPublic()))));
  }

  X509Certificate certificate() {
    return certificate;
  }

  /** Generates a key, and certifies it for a node's host and for the loopback interface. */
  TlsIdentity issue(String host) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(SeededKeys.CURVE);
    KeyPair node = generator.generateKeyPair();
    byte[][] names =
        Stream.of(NODE_NAME, host, "localhost", "127.0.0.1", "::1")
            .distinct()
            .map(SecretAuthority::alternativeName)
            .toArray(byte[][]::new);
    X509Certificate issued =
        sign(
            new X500Principal("CN=" + NODE_NAME),
            node.getPublic(),
            extension(SUBJECT_ALTERNATIVE_NAME, value(SEQUENCE, names)),
            extension(EXTENDED_KEY_USAGE, SERVER_AND_CLIENT),
            extension(
                AUTHORITY_KEY_IDENTIFIER,
                value(SEQUENCE, value(KEY_IDENTIFIER, identifier(keys.getPublic())))));
    return new TlsIdentity(node.getPrivate(), List.of(issued, certificate));
  }

  private X509Certificate sign(X500Principal subject, PublicKey key, byte[]... extensions)
      throws GeneralSecurityException {
    byte[] content =
        value(
            SEQUENCE,
            VERSION_3,
            value(INTEGER, new BigInteger(1, identifier(key)).toByteArray()),
            ECDSA_WITH_SHA256,
            name.getEncoded(),
            value(
                SEQUENCE,
                value(UTC_TIME, "700101000000Z".getBytes(US_ASCII)),
                value(GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII))),
            subject.getEncoded(),
            key.getEncoded(),
            value(EXTENSIONS, value(SEQUENCE, extensions)));
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(content);
    byte[] encoded =
        value(
            SEQUENCE, content, ECDSA_WITH_SHA256, value(BIT_STRING, new byte[1], signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(encoded));
  }

  private static byte[] extension(int id, byte[] content) {
    return extension(id, new byte[0], content);
  }

  private static byte[] extension(int id, byte[] critical, byte[] content) {
    byte[] objectIdentifier = {0x06, 0x03, 0x55, 0x1d, (byte) id};
    return value(SEQUENCE, objectIdentifier, critical, value(OCTETS, content));
  }

  private static byte[] identifier(PublicKey key) throws GeneralSecurityException {
    return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 16);
  }

  private static byte[] alternativeName(String host) {
    if (!IP_ADDRESS.matcher(host).matches()) {
      return value(DNS_NAME, host.replaceFirst("\\.$", "").getBytes(US_ASCII));
    }
    try {
      // A literal needs no DNS lookup, and has exactly one address.
      InetAddress[] addresses = InetAddress.getAllByName(host.replaceFirst("%.*", ""));
      return value(IP_NAME, addresses[0].getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("Invalid IP address: " + host, e);
    }
  }
}
