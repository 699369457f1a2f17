package io.actormesh.runtime.ingress.route;

import java.nio.file.Path;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.ResponseEntity;

/**
 * The file that a response's entity reads. Pekko's entity hides its path, so a range could
 * otherwise be served only by reading all bytes before it.
 *
 * @param entity the entity to which the path applies, since a handler can replace the entity
 */
public record FileBody(Path path, ResponseEntity entity) {
  public static final AttributeKey<FileBody> KEY = AttributeKey.create("file-body", FileBody.class);
}
