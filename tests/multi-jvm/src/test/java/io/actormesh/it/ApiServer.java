package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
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
 * and admission, but without controllers or kubelets. It enforces permissions for owner references,
 * as OpenShift does, and has {@link UnrelatedPodChanges}.
 */
@Needs("kubernetes")
final class ApiServer implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
  private static final String ADMIN_TOKEN = "admin-of-this-test";

  private final Path folder;
  private final int port = UnusedPorts.next();
  private final List<RunningProgram> processes = new ArrayList<>();
  private Optional<UnrelatedPodChanges> changes = Optional.empty();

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
        "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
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
      server.changes = Optional.of(new UnrelatedPodChanges(server.client()));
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

  private void launch(String name, String... options) {
    processes.add(program(name).arguments(options).appendLog(folder.resolve("log")).start());
  }

  private Program program(String name) {
    return Program.of(findProgram(name).orElseThrow()).in(folder);
  }

  private boolean isReady() throws IOException {
    assertThat(processes)
        .as(Files.readString(folder.resolve("log")))
        .allMatch(RunningProgram::isAlive);
    return Files.exists(caCertificate()) && run("get", "--raw", "/readyz").exitCode() == 0;
  }

  /** Runs Helm as the administrator. Skips the test if Helm is not installed. */
  void helm(String... args) {
    Prerequisites.require(findProgram("helm").isPresent(), "Helm");
    program("helm")
        .arguments(args)
        .arguments("--kube-apiserver=https://127.0.0.1:" + port)
        .arguments("--kube-ca-file=" + caCertificate(), "--kube-token=" + ADMIN_TOKEN)
        .env("HOME", folder.toString())
        .withoutEnv("KUBECONFIG")
        .run()
        .assertSuccess();
  }

  private Program.Result run(String... args) {
    return program("kubectl")
        .arguments(
            "--server=https://127.0.0.1:" + port, "--certificate-authority=" + caCertificate())
        .arguments("--token=" + ADMIN_TOKEN, "--cache-dir=" + folder.resolve("discovered"))
        .arguments(args)
        .run();
  }

  /**
   * Runs {@code kubectl} as the administrator, asserts that it succeeds, and returns its output,
   * including warnings.
   */
  String kubectl(String... args) {
    return run(args).assertSuccess();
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
  void pause() {
    signal("STOP");
  }

  void resume() {
    signal("CONT");
  }

  private void signal(String signal) {
    processes.get(processes.size() - 1).signal(signal);
  }

  @Override
  public void close() {
    changes.ifPresent(UnrelatedPodChanges::close);
    processes.forEach(RunningProgram::kill);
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
