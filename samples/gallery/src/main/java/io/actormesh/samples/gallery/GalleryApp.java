package io.actormesh.samples.gallery;

import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A node that hosts the gallery and exposes it over HTTP. */
public final class GalleryApp {
  private static final long MAX_UPLOAD_BYTES = 100L * 1024 * 1024;

  private GalleryApp() {}

  /** Starts the node. The argument is the directory for the images, which defaults to a new one. */
  public static void main(String[] args) throws IOException {
    Path directory =
        args.length == 0
            ? Files.createTempDirectory("gallery")
            : Files.createDirectories(Path.of(args[0]));
    MeshNode node = declare(MeshNode.builder(), directory).start();
    System.out.println("Open http://localhost:" + node.httpPort().orElseThrow() + "/upload");
  }

  static MeshNodeBuilder declare(MeshNodeBuilder node, Path directory) {
    new TusServer(directory, MAX_UPLOAD_BYTES).addTo(node);
    return node.hostWith(Gallery.CONTRACT, clients -> Gallery.create(directory, clients))
        .expose(Gallery.CONTRACT, GalleryApp::routes);
  }

  private static void routes(RouteBuilder<Gallery.Command> http) {
    http.get("/upload", Gallery.ShowForm.class, route -> route.produces("text/html"))
        .post(
            "/images",
            Gallery.Upload.class,
            route -> route.form().maxBody(MAX_UPLOAD_BYTES).produces("text/html"))
        .post(
            "/raw-images",
            Gallery.Store.class,
            route ->
                route
                    .rawBody("image", "image/png")
                    .maxBody(MAX_UPLOAD_BYTES)
                    .status(201)
                    .responseHeader("Location", "/images/{reply.id}.png"))
        .get(
            "/images/{id}.png",
            Gallery.Download.class,
            route ->
                route
                    .requestHeader("Range", "offset")
                    .responseBody("data")
                    .produces("image/png")
                    .responseHeader("Content-Length", "{reply.size}")
                    .responseHeader("ETag", "\"{request.id}\"")
                    .errorStatus(404));
  }
}
