package io.actormesh.runtime.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Reads the common name and the subject alternative names of a certificate. */
public final class CertificateNames {

  /** The subjectAltName types dNSName and uniformResourceIdentifier (RFC 5280). */
  private static final Set<Integer> DNS_AND_URI = Set.of(2, 6);

  private CertificateNames() {}

  /** Returns the common name, the DNS names and the URIs, such as a SPIFFE ID. */
  public static Set<String> of(X509Certificate certificate) {
    return names(certificate, name -> true);
  }

  /**
   * Returns the names that can be used to authorize a node. A common name that has the form of a
   * URI is excluded, because many CAs validate URI names but allow arbitrary text as the common
   * name.
   */
  public static Set<String> identifying(X509Certificate certificate) {
    return names(certificate, name -> !name.contains("://"));
  }

  private static Set<String> names(X509Certificate certificate, Predicate<String> commonName) {
    Set<String> names = new TreeSet<>();
    try {
      for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        if (part.getType().equalsIgnoreCase("CN")
            && part.getValue() instanceof String name
            && commonName.test(name)) {
          names.add(name);
        }
      }
      Collection<List<?>> altNames = certificate.getSubjectAlternativeNames();
      for (List<?> altName : altNames == null ? List.<List<?>>of() : altNames) {
        if (altName.get(0) instanceof Integer kind && DNS_AND_URI.contains(kind)) {
          names.add(String.valueOf(altName.get(1)));
        }
      }
    } catch (InvalidNameException | CertificateParsingException malformed) {
      // Treat a malformed certificate as having no names.
      return Set.of();
    }
    return names;
  }
}
