package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.view.View;
import io.actormesh.testkit.MeshCluster;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.jdbc.db.SlickExtension;
import org.apache.pekko.persistence.jdbc.db.SlickExtensionImpl;

/** An operator's access to the views of a test mesh: SQL and the admin API. */
final class ViewAdmin {

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private ViewAdmin() {}

  /** Returns the first column of a query's result. */
  static List<String> select(MeshCluster mesh, String sql) throws SQLException {
    ActorSystem system = mesh.nodes().get(0).system().classicSystem();
    try (Connection connection =
        ((SlickExtensionImpl) SlickExtension.get(system))
            .database(system.settings().config().getConfig("jdbc-journal"))
            .database()
            .source()
            .createConnection()) {
      return Jdbc.query(connection, sql, row -> row.getString(1));
    }
  }

  /** Returns the failing keys of a view with their errors. */
  static String parked(MeshCluster mesh, View<?> view) {
    return Stages.get(mesh.node(0).consumers().parked(view.table().consumer(), 10)).toString();
  }

  /** Requests the retirement of a version, and returns the HTTP status. */
  static int retire(MeshNode node, View<?> view) {
    String name = URLEncoder.encode(view.table().consumer(), StandardCharsets.UTF_8);
    return send(node, "POST", "/mesh/v1/consumers/" + name + "/retire").statusCode();
  }

  /** Waits for a warning of the readiness probe, and returns the SQL that it tells users to run. */
  static String awaitFix(MeshCluster mesh, String... parts) {
    String body =
        await()
            .atMost(60, SECONDS)
            .until(
                () -> get(mesh.node(0), "/health/ready"),
                text -> Arrays.stream(parts).allMatch(text::contains));
    int start = body.indexOf("run: ", body.indexOf(parts[0])) + "run: ".length();
    return body.substring(start, body.indexOf('"', start));
  }

  static String get(MeshNode node, String path) {
    return send(node, "GET", path).body();
  }

  static HttpResponse<String> send(MeshNode node, String method, String path) {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build();
    return Stages.get(HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
  }
}
