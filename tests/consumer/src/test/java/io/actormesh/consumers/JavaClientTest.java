package io.actormesh.consumers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs of a project that has only the client against two nodes on PostgreSQL. */
@Tag("release")
@StartsJvms
class JavaClientTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String SIGNING_SECRET = "the nodes and the issuer share this secret";
  private static final String CONFIG =
      """
      actormesh.cluster.arbiter = postgresql
      actormesh.ingress.auth { required = on, jwt.secret = "%s" }
      """;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void jobWritesOnceThroughRollingRestartAndCrash(@TempDir Path folder) throws Exception {
    MavenProject project = MavenProject.copy("batch-job", folder);
    project.build(
        "compile",
        "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath",
        "-Dmdep.outputFile=libraries.txt");
    String libraries = Files.readString(project.file("libraries.txt"));
    assertThat(libraries).doesNotContain("actormesh-runtime", "pekko-cluster", "netty");

    HttpServer issuer = startIssuer();
    try (PostgresDatabase database = PostgresDatabase.create();
        JvmMesh mesh = JvmMesh.of(BankNode.class, 2)) {
      Path config = folder.resolve("node.conf");
      Files.writeString(config, database.settings() + CONFIG.formatted(SIGNING_SECRET));
      List<JvmNodeBuilder> builders = List.of(node(mesh, 0, config), node(mesh, 1, config));
      List<JvmNode> nodes = new ArrayList<>(mesh.start(builders));
      Supplier<Program> java =
          () ->
              Program.java("-cp", "target/classes" + File.pathSeparator + libraries)
                  .in(folder)
                  .env("BANK_URLS", nodes.get(0).uri("") + "," + nodes.get(1).uri(""))
                  .env("TOKEN_URL", "http://127.0.0.1:" + issuer.getAddress().getPort())
                  .env("CLIENT_SECRET", "a&b")
                  .timeout(TIMEOUT);

      assertImportIsRepeatable(java, folder);

      try (RunningProgram job =
          java.get()
              .arguments("-Xlog:class+load:file=classes.log:none:filecount=0")
              .arguments("-XX:TieredStopAtLevel=1", "com.example.bank.WriteLoad")
              .start()) {
        awaitWrites(job);
        for (int index = 0; index < nodes.size(); index++) {
          nodes.get(index).sigterm();
          nodes.get(index).awaitEnd(TIMEOUT);
          nodes.set(index, mesh.start(List.of(builders.get(index))).get(0));
          awaitWrites(job);
        }
        // The second restart has moved the job's calls back to the first node.
        nodes.get(0).kill9();
        nodes.get(0).awaitEnd(TIMEOUT);
        awaitWrites(job);
        assertThat(listeningSockets(job.pid())).isEmpty();
        assertThat(listeningSockets(nodes.get(1).pid())).isNotEmpty();
        job.closeInput();
        assertWrittenOnce(job.awaitExit().assertSuccess());
      }
      assertThat(Files.readString(folder.resolve("classes.log")))
          .contains("io.actormesh.client.MeshClient")
          .doesNotContain("ActorSystemImpl");
    } finally {
      issuer.stop(0);
    }
  }

  private static JvmNodeBuilder node(JvmMesh mesh, int index, Path config) {
    return mesh.node("n" + index)
        .env("MESH_PORT", mesh.seeds().split("[,:]", -1)[2 * index + 1])
        .jvm("-Dconfig.file=" + config);
  }

  private static void assertImportIsRepeatable(Supplier<Program> java, Path folder)
      throws IOException {
    Program job = java.get().arguments("com.example.bank.ImportDeposits", "deposits.csv");
    Files.writeString(folder.resolve("deposits.csv"), "ann,r1,500\nann,r2,-1\nann,r3,20\n");
    assertThat(job.run().assertExitCode(1))
        .contains("r1: balance 500", "The amount must be positive", "r3: balance 520");
    Files.writeString(folder.resolve("deposits.csv"), "ann,r1,500\nann,r3,20\nann,r4,3\n");
    assertThat(job.run().assertSuccess())
        .contains("r1: balance 500", "r3: balance 520", "r4: balance 523");
  }

  private static void assertWrittenOnce(String output) {
    List<String> stored = entries(output, "STORED ");
    assertThat(stored).hasSameSizeAs(Set.copyOf(stored));
    Set<String> expected = new HashSet<>(entries(output, "ACKNOWLEDGED "));
    expected.addAll(entries(output, "YES .* REPLY_LOST"));
    Set<String> found = new HashSet<>(stored);
    assertThat(expected.stream().filter(entry -> !found.contains(entry))).as("lost").isEmpty();
    assertThat(entries(output, "NO ")).as("not started").noneMatch(found::contains);
    assertThat(output.lines().filter(line -> line.matches("(NO|MAYBE|YES) deposit.*")))
        .as("the failures of the deduplicated operation")
        .allMatch(line -> line.contains(" REPLY_LOST "));
    // The report shows how many plain writes the faults have left undecided.
    output.lines().filter(line -> line.matches("(NO|MAYBE|YES) .*")).forEach(System.out::println);
    System.out.println(stored.size() + " writes");
  }

  /** Returns the entries of the lines that start with a match of the pattern. */
  private static List<String> entries(String output, String pattern) {
    return output
        .lines()
        .filter(line -> line.matches(pattern + ".*"))
        .map(line -> line.split(" ", -1)[1])
        .toList();
  }

  /** Waits for two more replies to each writer, so that one of its calls started after now. */
  private static void awaitWrites(RunningProgram job) {
    int start = job.output().length();
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .failFast(() -> !job.isAlive())
        .untilAsserted(
            () -> {
              String output = job.output().substring(start);
              for (int account = 0; account < 8; account++) {
                for (String kind : List.of("deposit", "note")) {
                  String prefix = "ACKNOWLEDGED " + kind + "-a" + account;
                  assertThat(output.lines().filter(line -> line.startsWith(prefix)).count())
                      .as(prefix)
                      .isGreaterThan(2);
                }
              }
            });
  }

  private static List<String> listeningSockets(long pid) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    Set<String> open = new HashSet<>();
    try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
      for (Path descriptor : descriptors.toList()) {
        try {
          open.add(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException closed) {
          // The descriptor was closed after the listing.
        }
      }
    }
    List<String> addresses = new ArrayList<>();
    for (Path table : List.of(process.resolve("net/tcp"), process.resolve("net/tcp6"))) {
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] fields = line.strip().split(" +", -1);
        // The state 0A is LISTEN, and the tenth field is the inode.
        if (fields[3].equals("0A") && open.contains("socket:[" + fields[9] + "]")) {
          addresses.add(fields[1]);
        }
      }
    }
    return addresses;
  }

  /** Starts a token endpoint for the client credentials grant. */
  private static HttpServer startIssuer() throws IOException, JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader(JWSAlgorithm.HS256),
            new JWTClaimsSet.Builder()
                .subject("bank-import")
                .claim("exp", Instant.now().plus(Duration.ofHours(1)).getEpochSecond())
                .build());
    token.sign(new MACSigner(SIGNING_SECRET));
    byte[] body =
        ("{\"access_token\":\"" + token.serialize() + "\",\"expires_in\":20}").getBytes(UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            boolean valid =
                form.equals(
                    "grant_type=client_credentials&client_id=bank-import&client_secret=a%26b");
            exchange.sendResponseHeaders(valid ? 200 : 401, valid ? body.length : -1);
            if (valid) {
              exchange.getResponseBody().write(body);
            }
          }
        });
    server.start();
    return server;
  }
}
