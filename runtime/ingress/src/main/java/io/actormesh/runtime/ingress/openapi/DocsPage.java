package io.actormesh.runtime.ingress.openapi;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Provides the files of the interactive API documentation page.
 *
 * <p>The page does not store the credentials that a user enters. Its {@code
 * Content-Security-Policy} forbids framing and other origins, except for requests to the issuer of
 * a login.
 */
public final class DocsPage {
  private static final Map<String, String> FILES =
      Map.of(
          "/docs", "docs.html",
          "/docs/docs.css", "docs.css",
          "/docs/main.js", "main.js",
          "/docs/login.js", "login.js",
          "/docs/dom.js", "dom.js",
          "/docs/schema.js", "schema.js",
          "/docs/tryit.js", "tryit.js",
          "/docs/request.js", "request.js",
          "/docs/stream.js", "stream.js");

  /** The URL paths of the page's files. The HTML page itself is at {@code /docs}. */
  public static final Set<String> PATHS = FILES.keySet();

  private DocsPage() {}

  /**
   * Returns the page's Content Security Policy. The page may load only its own files, and may send
   * requests only to the ingress that served it and to the origin of the login.
   */
  public static String policy(Optional<URI> login) {
    return "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'"
        + login.map(url -> " " + url.getScheme() + "://" + url.getRawAuthority()).orElse("")
        + "; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  }

  /**
   * Returns the content of the file at the given path.
   *
   * @param path one of {@link #PATHS}
   */
  public static byte[] content(String path) {
    try (InputStream file = DocsPage.class.getResourceAsStream("docs/" + FILES.get(path))) {
      if (file == null) {
        throw new IllegalStateException("Missing classpath resource for " + path);
      }
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
