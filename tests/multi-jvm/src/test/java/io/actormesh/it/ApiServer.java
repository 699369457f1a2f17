package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.UnusedPorts;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A real Kubernetes API on the loopback interface. Runs etcd and the API server with access control
 * and admission, but without controllers or kubelets.
 */
final class ApiServer implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
  private static final String ADMIN_TOKEN = "admin-of-this-test";

  private final Path folder;
  private final int port = UnusedPorts.next();
  private final List<Process> processes = new ArrayList<>();

  private ApiServer(Path folder) throws IOException, GeneralSecurityException {
    this.folder = folder;
    Files.writeString(folder.resolve("tokens.csv"), ADMIN_TOKEN + ",admin,1,system:masters\n");
    Files.writeString(folder.resolve("accounts.pem"), newSigningKey());
    int etcd = UnusedPorts.next();
    int peers = UnusedPorts.next();
    launch(
        "etcd",
        "--data-dir=etcd",
        "--unsafe-no-fsync",
        "--listen-client-urls=http://127.0.0.1:" + etcd,
        "--advertise-client-urls=http://127.0.0.1:" + etcd,
        "--listen-peer-urls=http://127.0.0.1:" + peers,
        "--initial-advertise-peer-urls=http://127.0.0.1:" + peers,
        "--initial-cluster=default=http://127.0.0.1:" + peers);
    launch(
        "kube-apiserver",
        "--etcd-servers=http://127.0.0.1:" + etcd,
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        "--secure-port=" + port,
        "--cert-dir=.",
        "--endpoint-reconciler-type=none",
        "--service-cluster-ip-range=10.96.0.0/24",
        "--token-auth-file=tokens.csv",
        "--authorization-mode=RBAC",
        "--service-account-issuer=https://kubernetes.default.svc",
        "--service-account-key-file=accounts.pem",
        "--service-account-signing-key-file=accounts.pem",
        // PodTopologyLabelsAdmission is enabled by default from Kubernetes 1.35.
        // SizeBasedListCostEstimate is disabled because etcd 3.4 does not support it.
        "--feature-gates=PodTopologyLabelsAdmission=true,SizeBasedListCostEstimate=false");
  }

  /**
   * Starts the server and waits until it is ready. Skips the test if the programs are not
   * installed.
   */
  static ApiServer start(Path folder) throws IOException, GeneralSecurityException {
    Prerequisites.require(
        Stream.of("etcd", "kube-apiserver", "kubectl")
            .allMatch(name -> findProgram(name).isPresent()),
        "kube-apiserver, kubectl and etcd");
    ApiServer server = new ApiServer(folder);
    try {
      await().atMost(START_TIMEOUT).pollInterval(Duration.ofMillis(100)).until(server::isReady);
      return server;
    } catch (RuntimeException | AssertionError e) {
      server.close();
      throw e;
    }
  }

  /**
   * Finds an executable, preferring the one installed next to the API server, because another
   * {@code kubectl} may belong to a different release.
   */
  private static Optional<Path> findProgram(String name) {
    return InstalledServers.findExecutable("kube-apiserver", "kubernetes/bin")
        .map(server -> server.resolveSibling(name))
        .filter(Files::isExecutable)
        .or(() -> InstalledServers.findExecutable(name, "kubernetes/bin"));
  }

  private void launch(String name, String... options) throws IOException {
    processes.add(process(name, List.of(options), folder.resolve("log")).start());
  }

  private ProcessBuilder process(String name, List<String> args, Path output) {
    List<String> command = new ArrayList<>(List.of(findProgram(name).orElseThrow().toString()));
    command.addAll(args);
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(output.toFile()));
  }

  private boolean isReady() throws IOException {
    assertThat(processes).as(Files.readString(folder.resolve("log"))).allMatch(Process::isAlive);
    return Files.exists(caCertificate()) && run("get", "--raw", "/readyz").status() == 0;
  }

  /** Runs Helm as the administrator. Skips the test if Helm is not installed. */
  void helm(String... args) throws IOException {
    Prerequisites.require(findProgram("helm").isPresent(), "Helm");
    Path output = Files.createTempFile(folder, "helm", "");
    List<String> command = new ArrayList<>(List.of(args));
    command.add("--kube-apiserver=https://127.0.0.1:" + port);
    command.add("--kube-ca-file=" + caCertificate());
    command.add("--kube-token=" + ADMIN_TOKEN);
    ProcessBuilder builder = process("helm", command, output);
    builder.environment().put("HOME", folder.toString());
    builder.environment().remove("KUBECONFIG");
    int status = builder.start().onExit().orTimeout(60, SECONDS).join().exitValue();
    assertThat(status).as(Files.readString(output)).isZero();
  }

  private record Output(int status, String text) {}

  private Output run(String... args) throws IOException {
    Path output = Files.createTempFile(folder, "kubectl", "");
    List<String> command =
        new ArrayList<>(
            List.of(
                "--server=https://127.0.0.1:" + port,
                "--certificate-authority=" + caCertificate(),
                "--token=" + ADMIN_TOKEN,
                "--cache-dir=" + folder.resolve("discovered")));
    command.addAll(List.of(args));
    int status =
        process("kubectl", command, output)
            .start()
            .onExit()
            .orTimeout(60, SECONDS)
            .join()
            .exitValue();
    return new Output(status, Files.readString(output));
  }

  /**
   * Runs {@code kubectl} as the administrator, asserts that it succeeds, and returns its output,
   * including warnings.
   */
  String kubectl(String... args) throws IOException {
    Output output = run(args);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  /** Creates a client with administrator rights. The caller must close it. */
  KubernetesClient client() {
    Config config =
        new ConfigBuilder()
            .withMasterUrl("https://127.0.0.1:" + port)
            .withCaCertFile(caCertificate().toString())
            .withOauthToken(ADMIN_TOKEN)
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  int port() {
    return port;
  }

  /** Returns the CA certificate file for clients. */
  Path caCertificate() {
    return folder.resolve("apiserver.crt");
  }

  /**
   * Suspends the API server process. Its connections stay open, but it does not respond until
   * {@link #resume} is called.
   */
  void pause() throws IOException {
    signal("STOP");
  }

  void resume() throws IOException {
    signal("CONT");
  }

  private void signal(String signal) throws IOException {
    long pid = processes.get(processes.size() - 1).pid();
    new ProcessBuilder("kill", "-" + signal, Long.toString(pid))
        .start()
        .onExit()
        .orTimeout(10, SECONDS)
        .join();
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().orTimeout(10, SECONDS).join());
  }

  /** Generates the PEM-encoded private key that signs service account tokens. */
  private static String newSigningKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair pair = generator.generateKeyPair();
    String key = Base64.getMimeEncoder().encodeToString(pair.getPrivate().getEncoded());
    return "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n";
  }
}
