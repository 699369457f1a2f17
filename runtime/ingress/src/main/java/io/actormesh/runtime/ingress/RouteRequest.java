package io.actormesh.runtime.ingress;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * An authorized request to a plain handler.
 *
 * <p>Read the body once, with one method of this interface or as the entity of {@link #http}. These
 * methods block until the client has sent the data. If the body is invalid, too large or stalled,
 * they throw an exception, from which the ingress derives the response if the handler does not
 * catch it: 413 or 400, or 520 after a stall or if the spool is full, because the handler may have
 * had effects. A compressed body is not decompressed.
 */
public interface RouteRequest {

  /** Returns the request in Pekko HTTP's model, with its method, absolute URI, headers and body. */
  HttpRequest http();

  /**
   * Returns the decoded value of a parameter of the route's template. It never starts with a slash
   * or has a {@code .} or {@code ..} segment. The rest of a path can be empty.
   *
   * @throws IllegalArgumentException if the template has no such parameter
   */
  String pathParameter(String name);

  /**
   * Returns a header as the client sent it, including {@code Content-Type}. The values of a
   * repeated header are joined with commas.
   */
  Optional<String> header(String name);

  /** Returns the authenticated client, or empty if the client is anonymous. */
  Optional<HttpCaller> caller();

  /** Returns the node's actor system, which runs streams and reads the entities of responses. */
  ActorSystem<?> system();

  /** Reads a body of at most {@code ingress.max-body} bytes. */
  byte[] bytes() throws IOException;

  /** Reads the body like {@link #bytes}, and decodes it with its charset or else as UTF-8. */
  String text() throws IOException;

  /** Returns a body of at most {@code maxBytes} as a stream, which need not be closed. */
  InputStream body(long maxBytes);

  /**
   * Reads a URL-encoded or multipart form of at most {@code maxBytes}. Its files can be read, and
   * passed to services, until the response has ended.
   */
  Form form(long maxBytes) throws IOException;

  /**
   * Opens a file, and returns a response to this request with status 200 and its contents. Unlike
   * {@code withEntity(type, file)}, it sends the opened version if the file is replaced, and does
   * not read the bytes before a requested range. The file is closed when the response has ended.
   */
  HttpResponse file(ContentType type, Path file) throws IOException;

  /**
   * Sends a request to another route of this ingress on behalf of the client. That route applies
   * its own access rules, limits and validation. The request keeps the client's address and
   * headers, except for those that describe the body or select a representation, and its own
   * headers take precedence. It never matches a plain handler.
   *
   * <p>The headers that are not inherited include {@code Accept}, {@code Range}, {@code
   * Idempotency-Key} and preconditions.
   *
   * @param request a request with a relative URI and a body that is not streamed
   * @return the response, whose body must be consumed or returned from the handler
   */
  CompletionStage<HttpResponse> forward(HttpRequest request);
}
