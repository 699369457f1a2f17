package io.actormesh.runtime.ingress.auth;

import com.nimbusds.jose.util.DefaultResourceRetriever;
import io.actormesh.membership.tls.CredentialFiles;
import io.actormesh.membership.tls.Credentials;
import io.actormesh.membership.tls.TlsFileException;
import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * A JWKS retriever that differs from the Nimbus default in three ways: it does not follow
 * redirects, it limits the total duration of a download, and it can trust a private certificate
 * authority.
 */
final class JwksRetriever extends DefaultResourceRetriever {

  private static final int MAX_BYTES = 1 << 20;

  private final Jwt settings;
  private final InstantSource clock;

  JwksRetriever(Jwt settings, InstantSource clock) {
    super((int) settings.timeout().toMillis(), (int) settings.timeout().toMillis(), MAX_BYTES);
    this.settings = settings;
    this.clock = clock;
    setHeaders(Map.of("Accept", List.of("application/jwk-set+json, application/json")));
  }

  @Override
  protected HttpURLConnection openHTTPConnection(URL url) throws IOException {
    HttpURLConnection connection = super.openHTTPConnection(url);
    connection.setInstanceFollowRedirects(false);
    if (connection instanceof HttpsURLConnection https && settings.authorities().isPresent()) {
      https.setSSLSocketFactory(createSslContext(settings.authorities().get()).getSocketFactory());
    }
    // With only a read timeout, a slow server could prolong the download indefinitely and block all
    // further downloads.
    // Disconnecting can block, so it must not run on the thread of the timers.
    Timers.system()
        .delayedExecutor(settings.timeout(), new CompletableFuture<Void>().defaultExecutor())
        .execute(connection::disconnect);
    return connection;
  }

  /**
   * Creates an SSL context that trusts the given CA certificates. The file is read for each
   * download, so that the certificates can be replaced at run time.
   */
  private SSLContext createSslContext(Path authorities) throws IOException {
    try {
      return Credentials.read(CredentialFiles.ofClient(authorities), clock.instant()).context();
    } catch (TlsFileException e) {
      throw new IOException(e.describe(SigningKeys.SECTION), e);
    }
  }
}
