package io.actormesh.runtime.auth;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.config.JwtIssuer;
import io.actormesh.runtime.logging.Untraced;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * Downloads a key set, directly or through a discovery document. Unlike the Nimbus default, it does
 * not follow redirects, it limits the total duration of each request, and it can trust a private
 * certificate authority.
 */
final class JwksRetriever extends DefaultResourceRetriever {

  private static final int MAX_BYTES = 1 << 20;

  private final Jwt settings;
  private final JwtIssuer issuer;
  private final InstantSource clock;

  JwksRetriever(Jwt settings, JwtIssuer issuer, InstantSource clock) {
    super((int) settings.timeout().toMillis(), (int) settings.timeout().toMillis(), MAX_BYTES);
    this.settings = settings;
    this.issuer = issuer;
    this.clock = clock;
    setHeaders(Map.of("Accept", List.of("application/jwk-set+json, application/json")));
  }

  /** Downloads the key set. This method blocks. */
  JWKSet download() throws IOException, ParseException {
    Map<String, Object> document = fetchConfigured();
    boolean isKeySet = document.containsKey("keys") || !document.containsKey("jwks_uri");
    return Jwks.parse(isKeySet && !discoversKeys() ? document : fetch(keysUrl(document)));
  }

  private boolean discoversKeys() {
    return issuer.discovery().filter(issuer.keys()::equals).isPresent();
  }

  private Map<String, Object> fetchConfigured() throws IOException, ParseException {
    try {
      return fetch(issuer.keys());
    } catch (FileNotFoundException missing) {
      if (!discoversKeys()) {
        throw missing;
      }
    }
    // RFC 8414, section 3.1, inserts the well-known path before the issuer's path.
    URI base = URI.create(issuer.name());
    String path = base.getRawPath().replaceFirst("/$", "");
    try {
      return fetch(base.resolve("/.well-known/oauth-authorization-server" + path));
    } catch (FileNotFoundException missing) {
      throw new IOException(
          "The issuer has no discovery document (HTTP 404). Correct "
              + SigningKeys.SECTION
              + ".issuer, or set jwks to the URL of its keys",
          missing);
    }
  }

  /** Validates a discovery document (OpenID Connect Discovery 1.0, section 4.3). */
  private URI keysUrl(Map<String, Object> document) throws IOException, ParseException {
    if (!issuer.name().equals(document.get("issuer"))) {
      if (document.get("issuer") instanceof String named && named.contains("{")) {
        throw new IOException(
            "The discovery document serves many tenants, and its issuer is the template '"
                + JwtVerifier.loggable(named)
                + "'. List the issuer of each accepted tenant in "
                + SigningKeys.SECTION
                + ".issuer");
      }
      throw new IOException(
          "The discovery document names the issuer '"
              + JwtVerifier.loggable(document.get("issuer"))
              + "' (expected: exactly '"
              + issuer.name()
              + "'). Set "
              + SigningKeys.SECTION
              + ".issuer to the iss claim of your issuer's tokens. If the node needs another URL to"
              + " reach the issuer, also set jwks");
    }
    URI url = JSONObjectUtils.getURI(document, "jwks_uri");
    if (url == null || !issuer.allowsKeysAt(url)) {
      throw new IOException(
          "The discovery document needs an https URL as its jwks_uri. Correct the issuer's public"
              + " URL, or set "
              + SigningKeys.SECTION
              + ".jwks to the URL of its keys. The value is "
              + JwtVerifier.loggable(url));
    }
    return url;
  }

  private Map<String, Object> fetch(URI url) throws IOException, ParseException {
    String content = Untraced.call(() -> retrieveResource(url.toURL())).getContent();
    return JSONObjectUtils.parse(new CredentialFile(Path.of("jwks"), content).content());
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
