package io.actormesh.it;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.actormesh.test.Program;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A fake Kubernetes API as a pod sees it: served over TLS, with the CA certificate and the token in
 * files. A mock server stores the objects, and requests without the token are rejected.
 */
final class KubernetesApi implements AutoCloseable {

  private static final String KEY_STORE_PASSWORD = "only-for-this-test";
  private static final String TOKEN = "token-of-the-pod";

  private final Path folder;
  private final KubernetesMockServer mock =
      new KubernetesMockServer(
          new Context(),
          new MockWebServer(),
          new HashMap<>(),
          new KubernetesCrudDispatcher(),
          /* useHttps= */ false);
  private final HttpClient forward = HttpClient.newHttpClient();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpsServer ingress;
  private final KubernetesClient client;
  private final ConcurrentLinkedQueue<String> rejected = new ConcurrentLinkedQueue<>();

  KubernetesApi(Path folder) throws Exception {
    this.folder = folder;
    Files.writeString(folder.resolve("token"), TOKEN);
    Files.writeString(folder.resolve("namespace"), "shop");
    mock.init(InetAddress.getLoopbackAddress(), 0);
    client = mock.createClient();
    ingress = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ingress.setHttpsConfigurator(new HttpsConfigurator(createSslContext()));
    ingress.createContext("/", this::serve);
    // By default, one thread serves all requests, so a slow node's handshake would delay the
    // others.
    ingress.setExecutor(threads);
    ingress.start();
  }

  /** Returns the environment variables that point a node's JVM to this API. */
  Map<String, String> environment() {
    return Map.of(
        "KUBERNETES_SERVICE_HOST",
        "localhost",
        "KUBERNETES_SERVICE_PORT",
        Integer.toString(ingress.getAddress().getPort()));
  }

  /**
   * Returns the JVM options that locate the service account files, which Kubernetes would mount in
   * a pod.
   */
  List<String> jvmOptions() {
    String api = "-Dpekko.discovery.kubernetes-api.";
    return List.of(
        api + "api-ca-path=" + folder.resolve("ca.pem"),
        api + "api-token-path=" + folder.resolve("token"),
        api + "pod-namespace-path=" + folder.resolve("namespace"));
  }

  void add(HasMetadata resource) {
    client.resource(resource).inNamespace("shop").create();
  }

  void update(HasMetadata resource) {
    client.resource(resource).inNamespace("shop").update();
  }

  void delete(HasMetadata resource) {
    client.resource(resource).inNamespace("shop").delete();
  }

  /** Returns the URIs of the requests that were rejected because they lacked the token. */
  List<String> rejected() {
    return List.copyOf(rejected);
  }

  @Override
  public void close() {
    ingress.stop(0);
    threads.shutdownNow();
    client.close();
    mock.destroy();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String authorization = exchange.getRequestHeaders().getFirst("Authorization");
      if (!("Bearer " + TOKEN).equals(authorization)) {
        rejected.add(exchange.getRequestURI().toString());
        exchange.sendResponseHeaders(401, -1);
        return;
      }
      HttpResponse<byte[]> response = forwardToMock(exchange.getRequestURI());
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(response.statusCode(), response.body().length);
      exchange.getResponseBody().write(response.body());
    }
  }

  private HttpResponse<byte[]> forwardToMock(URI path) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + mock.getPort() + path);
    try {
      return forward.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private SSLContext createSslContext() throws Exception {
    Path file = folder.resolve("api.p12");
    keytool(file);
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, KEY_STORE_PASSWORD.toCharArray());
    }
    String certificate =
        Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
            .encodeToString(store.getCertificate("api").getEncoded());
    Files.writeString(
        folder.resolve("ca.pem"),
        "-----BEGIN CERTIFICATE-----\n" + certificate + "\n-----END CERTIFICATE-----\n");
    return context(store);
  }

  private static SSLContext context(KeyStore store) throws GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, KEY_STORE_PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private static void keytool(Path store) {
    String command =
        "-genkeypair -alias api -keyalg EC -dname CN=localhost -ext san=dns:localhost -ext bc:c"
            + " -validity 2 -storetype PKCS12 -storepass "
            + KEY_STORE_PASSWORD
            + " -keystore "
            + store;
    Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    Program.of(keytool, command.split(" ", -1)).run().assertSuccess();
  }
}
