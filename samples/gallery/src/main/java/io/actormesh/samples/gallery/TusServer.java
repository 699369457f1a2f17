package io.actormesh.samples.gallery;

import io.actormesh.runtime.ingress.RouteRequest;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.RouteHandler;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * A server for resumable uploads, which implements tus 1.0.0 with the extensions for creation and
 * termination. An upload consists of the file {@code <id>}, whose size is the offset, and the file
 * {@code <id>.info} with the declared length and the metadata.
 */
record TusServer(Path directory, long maxBytes) implements RouteHandler {
  /** The uploads to which a request on this node is writing. */
  private static final Set<Path> WRITING = ConcurrentHashMap.newKeySet();

  void addTo(MeshNodeBuilder node) {
    node.route("OPTIONS /files", this).route("POST /files", this);
    List.of("HEAD", "PATCH", "DELETE").forEach(verb -> node.route(verb + " /files/{id}", this));
  }

  @Override
  public HttpResponse handle(RouteRequest request, ServiceClients clients) throws IOException {
    String method = request.http().method().value();
    if (method.equals("OPTIONS") || !request.header("Tus-Resumable").orElse("").equals("1.0.0")) {
      return response(method.equals("OPTIONS") ? 204 : 412, Map.of("Tus-Max-Size", maxBytes))
          .addHeader(RawHeader.create("Tus-Version", "1.0.0"))
          .addHeader(RawHeader.create("Tus-Extension", "creation,termination"));
    } else if (method.equals("POST")) {
      return create(request.header("Upload-Length").orElse(""), request.header("Upload-Metadata"));
    }
    // A path parameter cannot lead out of the directory.
    Path file = directory.resolve(request.pathParameter("id"));
    if (!Files.exists(Path.of(file + ".info"))) {
      return response(404, Map.of());
    } else if (method.equals("DELETE")) {
      Files.deleteIfExists(Path.of(file + ".info"));
      Files.deleteIfExists(file);
      return response(204, Map.of());
    }
    List<String> info = Files.readAllLines(Path.of(file + ".info"));
    if (method.equals("PATCH")) {
      return append(request, file, Long.parseLong(info.get(0)));
    }
    return response(200, Map.of("Upload-Length", info.get(0), "Upload-Metadata", info.get(1)))
        .addHeader(RawHeader.create("Upload-Offset", Long.toString(Files.size(file))))
        .addHeader(RawHeader.create("Cache-Control", "no-store"));
  }

  private HttpResponse create(String length, Optional<String> metadata) throws IOException {
    if (!length.matches("\\d{1,18}") || Long.parseLong(length) > maxBytes) {
      return response(length.matches("\\d+") ? 413 : 400, Map.of());
    }
    Path file = Files.createFile(directory.resolve(UUID.randomUUID().toString()));
    Files.write(Path.of(file + ".info"), List.of(length, metadata.orElse("")));
    return response(201, Map.of("Location", "/files/" + file.getFileName()));
  }

  private HttpResponse append(RouteRequest request, Path file, long length) throws IOException {
    if (!request.header("Content-Type").orElse("").equals("application/offset+octet-stream")) {
      return response(415, Map.of());
    } else if (!WRITING.add(file)) {
      return response(423, Map.of());
    }
    try (var out = Files.newByteChannel(file, StandardOpenOption.WRITE)) {
      long offset = out.size();
      if (!request.header("Upload-Offset").orElse("").equals(Long.toString(offset))) {
        return response(409, Map.of());
      }
      // If the client disconnects, the file keeps the bytes that have arrived.
      request.body(length - offset).transferTo(Channels.newOutputStream(out.position(offset)));
      return response(204, Map.of("Upload-Offset", out.position()));
    } finally {
      WRITING.remove(file);
    }
  }

  private static HttpResponse response(int status, Map<String, ?> headers) {
    List<HttpHeader> all = new ArrayList<>(List.of(RawHeader.create("Tus-Resumable", "1.0.0")));
    headers.forEach((name, value) -> all.add(RawHeader.create(name, value.toString())));
    all.removeIf(header -> header.value().isEmpty());
    return HttpResponse.create().withStatus(status).withHeaders(all);
  }
}
