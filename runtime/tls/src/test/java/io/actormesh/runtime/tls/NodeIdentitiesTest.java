package io.actormesh.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.tls.NodeIdentities.Entry;
import io.actormesh.test.OpenSsl;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeIdentitiesTest {

  private static final NodeIdentities LISTED =
      new NodeIdentities(
          List.of(
              new Entry("spiffe://shop/checkout", List.of("checkout", "cart*"), false),
              new Entry("spiffe://shop/edge/*", List.of(), true),
              new Entry("reports.shop.internal", List.of("reports"), false),
              new Entry("*.shop.internal", List.of("any-host"), false),
              new Entry("Müller, Söhne & Co.", List.of("odd"), false)));

  @TempDir private static Path folder;

  @BeforeAll
  static void createCertificates() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("root");
    sign(openssl, "uri", "/CN=node", "URI:spiffe://shop/checkout");
    sign(openssl, "below", "/CN=node", "URI:spiffe://shop/checkout/evil");
    sign(openssl, "several", "/CN=reports.shop.internal", "DNS:shop,URI:spiffe://shop/edge/eu");
    sign(openssl, "wildcard", "/CN=node", "DNS:*.shop.internal");
    sign(openssl, "disguised", "'/CN=spiffe:\\/\\/shop\\/checkout'", "DNS:shop");
    sign(openssl, "odd", "'/CN=Müller, Söhne & Co.'", "DNS:shop");
    sign(openssl, "nothing", "/O=shop", "IP:127.0.0.1");
  }

  @ParameterizedTest
  @CsvSource({
    "uri, checkout, true",
    "uri, cart-eu, true",
    "uri, checkout2, false",
    "uri, reports, false",
    "several, reports, true",
    "wildcard, any-host, true",
    "wildcard, reports, false",
    "odd, odd, true",
  })
  void nodeIsAuthorizedByAnyOfItsCertificateNames(String name, String service, boolean expected)
      throws Exception {
    PeerIdentity node = LISTED.of(certificate(name));
    assertThat(node.limited()).isTrue();
    assertThat(node.mayActAs(service)).as(node.describe()).isEqualTo(expected);
    assertThat(node.mayBeIngress()).isEqualTo(name.equals("several"));
    assertThat(LISTED.rejectionReason(certificate("nothing"), certificate(name))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "below, spiffe://shop/checkout/evil",
    "disguised, '[shop]'",
    "nothing, '[]'",
  })
  void rejectsUnlistedNode(String name, String reportedNames) throws Exception {
    assertThat(LISTED.rejectionReason(certificate("uri"), certificate(name)))
        .get()
        .asString()
        .contains(reportedNames, "is listed in actormesh.cluster.tls.identities");
    assertThat(LISTED.of(certificate(name)).mayActAs("checkout")).isFalse();
  }

  @Test
  void sharedNameAuthorizesAllServicesIfNoIdentitiesAreConfigured() throws Exception {
    NodeIdentities none = new NodeIdentities(List.of());
    assertThat(none.rejectionReason(certificate("several"), certificate("odd"))).isEmpty();
    assertThat(none.rejectionReason(certificate("uri"), certificate("several")))
        .get()
        .asString()
        .contains("none of its names", "in this node's certificate");
    PeerIdentity node = none.of(certificate("odd"));
    assertThat(node.limited()).isFalse();
    assertThat(node.mayActAs("anything")).isTrue();
    assertThat(node.certificate()).contains("shop");
  }

  private static void sign(OpenSsl openssl, String name, String subject, String names)
      throws Exception {
    openssl.signed("root", name, OpenSsl.EC + " -utf8", subject, "subjectAltName=" + names);
  }

  private static X509Certificate certificate(String name) throws Exception {
    try (InputStream in = Files.newInputStream(folder.resolve(name + ".pem"))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }
}
