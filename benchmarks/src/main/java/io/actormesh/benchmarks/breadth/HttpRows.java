package io.actormesh.benchmarks.breadth;

import static io.actormesh.benchmarks.breadth.NettyRoutes.BYTES;
import static io.actormesh.benchmarks.breadth.NettyRoutes.NDJSON;
import static io.actormesh.benchmarks.breadth.NettyRoutes.SSE;
import static io.actormesh.benchmarks.breadth.Shipment.encode;
import static io.actormesh.benchmarks.breadth.Sockets.get;
import static io.actormesh.benchmarks.breadth.Sockets.is;
import static io.actormesh.benchmarks.breadth.Sockets.isJson;
import static io.actormesh.benchmarks.breadth.Sockets.post;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.apache.pekko.http.javadsl.model.ContentTypes.APPLICATION_OCTET_STREAM;

import io.actormesh.benchmarks.breadth.Depot.Item;
import io.actormesh.benchmarks.breadth.NettyRoutes.Declaration;
import io.actormesh.benchmarks.breadth.NettyRoutes.Envelope;
import io.actormesh.benchmarks.breadth.NettyServer.Route;
import io.actormesh.benchmarks.breadth.Sockets.Response;
import io.actormesh.benchmarks.breadth.Suite.Driver;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.RouteHandler;
import jakarta.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;

/** The rows for the kinds of HTTP routes. */
record HttpRows(Suite suite, RunningNode node, Path folder) {

  private static final String JSON = "application/json";
  private static final int MAX_BODY = 8 << 20;

  static void run(Suite suite) throws Exception {
    Path folder = Files.createTempDirectory("breadth");
    try (var node = RunningNode.start("", routes(folder))) {
      HttpRows rows = new HttpRows(suite, node, folder);
      List.of(2, 120).forEach(rows::fields);
      List.of(3, 700).forEach(rows::documents);
      List.of(30, 700).forEach(rows::compression);
      List.of(2, 40).forEach(rows::validation);
      List.of(300, 500_000).forEach(rows::handlers);
      for (int bytes : List.of(5_000, 3_000_000)) {
        rows.files(bytes);
      }
      List.of(4, 2_500).forEach(rows::streams);
      for (int parcels : List.of(2, 300)) {
        rows.webSocket(parcels);
      }
    } finally {
      Files.delete(folder);
    }
  }

  private static MeshNodeBuilder routes(Path folder) {
    return MeshNode.builder()
        .host(Depot.CONTRACT, Depot::create)
        .expose(
            Depot.CONTRACT,
            http ->
                http.get("/zones/{zone}", Depot.Count.class)
                    .post("/zones/{zone}", Depot.Count.class, route -> route.form())
                    .post("/mirror", Depot.Mirror.class)
                    .post("/declarations", Depot.Declare.class)
                    .get(
                        "/shipments/{size}",
                        Depot.Show.class,
                        route -> route.responseHeader("ETag", "\"{reply.carrier}\""))
                    .post("/forms", Depot.Attach.class, route -> route.form().maxBody(MAX_BODY))
                    .post(
                        "/scans",
                        Depot.Store.class,
                        route -> route.rawBody("scan", BYTES).maxBody(MAX_BODY))
                    .get("/scans/{size}", Depot.Fetch.class, route -> route.produces(BYTES))
                    .get("/parcels/{size}", Depot.Unload.class)
                    .post("/belt", Depot.Convey.class))
        .route("POST /handler", (request, clients) -> number(request.bytes().length))
        .route(
            "POST /async",
            RouteHandler.async(
                (request, clients) -> completedFuture(number(request.bytes().length))))
        .route(
            "GET /files/{size}",
            (request, clients) ->
                request.file(
                    APPLICATION_OCTET_STREAM, folder.resolve(request.pathParameter("size"))))
        .routes(
            context ->
                Directives.path(
                    "pekko",
                    () ->
                        Directives.entity(
                            Unmarshaller.entityToByteArray(),
                            bytes -> Directives.complete(number(bytes.length)))));
  }

  private static HttpResponse number(int value) {
    return HttpResponse.create().withEntity(Integer.toString(value));
  }

  private void fields(int count) {
    String fields = String.join("&", nCopies(count, "codes=N%C3%98+7"));
    row("query", count, get("/zones/west?" + fields), isJson(count), NettyRoutes.query());
    byte[] form = post("/zones/west", "application/x-www-form-urlencoded", fields.getBytes(UTF_8));
    row("form", count, form, isJson(count), NettyRoutes.form());
  }

  private void documents(int parcels) {
    Shipment shipment = Depot.shipment(parcels);
    byte[] mirror = post("/mirror", JSON, encode(new Envelope(shipment)));
    row("json", parcels, mirror, isJson(shipment), NettyRoutes.mirror());
    byte[] cached = get("/shipments/" + parcels, "If-None-Match: \"" + shipment.carrier() + '"');
    row("conditional", parcels, cached, is(304, new byte[0]), NettyRoutes.conditional());
  }

  private void compression(int parcels) {
    byte[] request = get("/shipments/" + parcels, "Accept-Encoding: gzip");
    row("gzip", parcels, request, isJson(Depot.shipment(parcels)), NettyRoutes.gzip());
  }

  private void validation(int items) {
    Route peer = NettyRoutes.validate(Validation.buildDefaultValidatorFactory().getValidator());
    row("valid", items, declaration(items, 12), isJson(items), peer);
    String lastError = "items[" + (items - 1) + "].pieces";
    Predicate<Response> rejected = it -> it.status() == 400 && it.text().contains(lastError);
    row("invalid", items, declaration(items, 1_200), rejected, peer);
  }

  private static byte[] declaration(int items, int pieces) {
    List<Item> list = nCopies(items, new Item("090111", pieces));
    return post("/declarations", JSON, encode(new Declaration(list)));
  }

  private void handlers(int bytes) {
    for (String kind : List.of("handler", "async", "pekko")) {
      byte[] request = post("/" + kind, BYTES, Depot.scan(bytes));
      row(kind, bytes, request, isJson(bytes), NettyRoutes.length());
    }
  }

  private void files(int bytes) throws IOException {
    byte[] scan = Depot.scan(bytes);
    String part = "--separator\r\nContent-Disposition: form-data; name=";
    String head = part + "\"note\"\r\n\r\nDented\r\n" + part + "\"scan\"; filename=\"a.bin\"\r\n";
    byte[] form =
        Sockets.concat(
            (head + "Content-Type: " + BYTES + "\r\n\r\n").getBytes(UTF_8),
            scan,
            "\r\n--separator--\r\n".getBytes(UTF_8));
    byte[] multipart = post("/forms", "multipart/form-data; boundary=separator", form);
    row("multipart", bytes, multipart, isJson(bytes), NettyRoutes.multipart());
    row("upload", bytes, post("/scans", BYTES, scan), isJson(bytes), NettyRoutes.upload());
    row("download", bytes, get("/scans/" + bytes), is(200, scan), NettyRoutes.download());

    String range = "Range: bytes=" + (bytes - 2_000) + "-" + (bytes - 1);
    Predicate<Response> tail = is(206, Arrays.copyOfRange(scan, bytes - 2_000, bytes));
    row("range", bytes, get("/scans/" + bytes, range), tail, NettyRoutes.range());
    Path file = Files.write(folder.resolve(Integer.toString(bytes)), scan);
    row("file-range", bytes, get("/files/" + bytes, range), tail, NettyRoutes.fileRange(folder));
    Files.delete(file);
  }

  private void streams(int count) {
    String target = "/parcels/" + count;
    Predicate<Response> parcels = hasElements(Depot.shipment(count).parcels());
    row("ndjson", count, get(target), parcels, NettyRoutes.unload(NDJSON, count));
    row("sse", count, get(target, "Accept: " + SSE), parcels, NettyRoutes.unload(SSE, count));
    // The load generator reads only after it has written, so the echo must fit the socket buffers.
    List<Shipment> belt = nCopies(Math.min(count, 400), Depot.shipment(1));
    byte[] lines = (String.join("\n", jsonLines(belt)) + "\n").getBytes(UTF_8);
    row(
        "duplex",
        belt.size(),
        post("/belt", NDJSON, lines),
        hasElements(belt),
        NettyRoutes.convey());
  }

  private static Predicate<Response> hasElements(List<?> elements) {
    List<String> expected = jsonLines(elements);
    return response ->
        response
            .text()
            .lines()
            .filter(line -> line.endsWith("}"))
            .map(line -> line.substring(line.indexOf('{')))
            .toList()
            .equals(expected);
  }

  private static List<String> jsonLines(List<?> elements) {
    return elements.stream().map(element -> new String(encode(element), UTF_8)).toList();
  }

  private void webSocket(int parcels) throws IOException {
    byte[] message = encode(Depot.shipment(parcels));
    try (var server = new NettyServer(NettyRoutes.webSocket());
        var mesh = new Sockets(node.httpPort());
        var peer = new Sockets(server.port())) {
      mesh.upgrade("/belt");
      peer.upgrade("/belt");
      suite.compare(
          "http/websocket/" + parcels,
          Driver.LOAD_GENERATOR,
          Sockets.CONNECTIONS,
          () -> mesh.echo(message),
          () -> peer.echo(message));
    }
  }

  private void row(String kind, int size, byte[] request, Predicate<Response> check, Route peer) {
    NettyServer.compare(suite, "http/" + kind + "/" + size, node, peer, () -> request, check);
  }
}
