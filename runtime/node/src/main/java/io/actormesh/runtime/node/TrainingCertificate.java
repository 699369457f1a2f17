package io.actormesh.runtime.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.HexFormat;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/**
 * A temporary self-signed certificate for the admin port of a training run. It is encoded here,
 * because the JDK has no public API that creates one, and the library must not contain a key.
 *
 * @param clients creates sockets that trust only this certificate
 */
record TrainingCertificate(Path certificate, Path key, SocketFactory clients)
    implements AutoCloseable {

  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SEQUENCE = 0x30;
  private static final String SHA256_WITH_RSA = "300d06092a864886f70d01010b0500";

  static TrainingCertificate create() throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair keys = generator.generateKeyPair();
    byte[] certificate = selfSigned(keys);
    return new TrainingCertificate(
        writePem("CERTIFICATE", certificate),
        writePem("PRIVATE KEY", keys.getPrivate().getEncoded()),
        trusting(certificate));
  }

  /** Returns an X.509 certificate of version 1 (RFC 5280, section 4.1). */
  private static byte[] selfSigned(KeyPair keys) throws GeneralSecurityException {
    byte[] algorithm = HexFormat.of().parseHex(SHA256_WITH_RSA);
    byte[] name = new X500Principal("CN=training").getEncoded();
    byte[] validity =
        der(
            SEQUENCE,
            der(GENERALIZED_TIME, "19700101000000Z".getBytes(US_ASCII)),
            der(GENERALIZED_TIME, "22000101000000Z".getBytes(US_ASCII)));
    byte[] serial = der(INTEGER, new byte[] {1});
    byte[] signed =
        der(SEQUENCE, serial, algorithm, name, validity, name, keys.getPublic().getEncoded());
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(keys.getPrivate());
    signature.update(signed);
    return der(SEQUENCE, signed, algorithm, der(BIT_STRING, new byte[1], signature.sign()));
  }

  /** Encodes a value of fewer than 128, or of 256 to 65,535 bytes. */
  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    value.write(tag);
    if (content.size() >= 128) {
      value.write(0x82);
      value.write(content.size() >> 8);
    }
    value.write(content.size());
    value.writeBytes(content.toByteArray());
    return value.toByteArray();
  }

  private static Path writePem(String label, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return Files.writeString(
        Files.createTempFile("actormesh-training", ".pem"),
        "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
  }

  private static SocketFactory trusting(byte[] certificate)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry(
        "training",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(certificate)));
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  @Override
  public void close() throws IOException {
    Files.delete(key);
    Files.delete(certificate);
  }
}
