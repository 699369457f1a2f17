package io.actormesh.runtime.http;

import io.actormesh.runtime.tls.TlsIdentity;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Selects a server's certificate by the name that the client requests. Immutable. */
final class SniKeyManager extends X509ExtendedKeyManager {

  /** The type of a DNS name among the subject alternative names (RFC 5280, 4.2.1.6). */
  private static final Integer DNS_NAME = 2;

  private final List<TlsIdentity> identities;

  /** The positions of the identities by DNS name. One name can have an RSA and an EC key. */
  private final Map<String, List<Integer>> byName = new HashMap<>();

  /** Creates a key manager whose first identity is the default. */
  SniKeyManager(List<TlsIdentity> identities) throws CertificateParsingException {
    this.identities = identities;
    for (int i = 0; i < identities.size(); i++) {
      Collection<List<?>> names = identities.get(i).certificate().getSubjectAlternativeNames();
      for (List<?> name : names == null ? List.<List<?>>of() : names) {
        if (DNS_NAME.equals(name.get(0))) {
          byName
              .computeIfAbsent(
                  name.get(1).toString().toLowerCase(Locale.ROOT), absent -> new ArrayList<>())
              .add(i);
        }
      }
    }
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal[] issuers, SSLEngine engine) {
    String name = requestedName(engine);
    List<Integer> ofWildcard = byName.getOrDefault(name.replaceFirst("^[^.]+", "*"), List.of(0));
    return byName.getOrDefault(name, ofWildcard).stream()
        .filter(i -> identities.get(i).certificate().getPublicKey().getAlgorithm().equals(keyType))
        .map(String::valueOf)
        .findFirst()
        .orElse(null);
  }

  private static String requestedName(SSLEngine engine) {
    if (engine.getHandshakeSession() instanceof ExtendedSSLSession session) {
      for (var name : session.getRequestedServerNames()) {
        if (name instanceof SNIHostName host) {
          return host.getAsciiName().toLowerCase(Locale.ROOT);
        }
      }
    }
    return "";
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return identities.get(Integer.parseInt(alias)).chain().toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return identities.get(Integer.parseInt(alias)).key();
  }

  @Override
  public String[] getServerAliases(String keyType, Principal[] issuers) {
    return IntStream.range(0, identities.size()).mapToObj(Integer::toString).toArray(String[]::new);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return null;
  }

  @Override
  public String[] getClientAliases(String keyType, Principal[] issuers) {
    return new String[0];
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return null;
  }
}
