package io.actormesh.demo;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/**
 * Creates the class data sharing (CDS) archive of the shop: {@code java -cp demo.jar ClassArchive
 * <storefront.jar>}.
 *
 * <p>An archive contains only the classes that were loaded during a training run. The training run
 * therefore includes a second node, traffic and a policy change. Otherwise, the demo's nodes would
 * have to load the remoting and persistence classes while serving requests.
 */
public final class ClassArchive {

  private ClassArchive() {}

  /** Returns the location of a jar's archive. */
  static Path of(Path jar) {
    return Path.of(jar.toString().replaceFirst("\\.jar$", ".jsa"));
  }

  public static void main(String[] args) throws IOException {
    Path jar = Path.of(args[0]).toAbsolutePath();
    Path partial = Path.of(of(jar) + ".new");
    Files.deleteIfExists(of(jar));
    Files.deleteIfExists(partial);
    PrintStream silent =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    Shop shop = Shop.create(jar, 2, silent, false);
    DemoMesh mesh = shop.mesh();
    Node trained = mesh.nodes().get(0);
    Node peer = mesh.nodes().get(1);
    trained.start(trained.seed(), Map.of(), List.of("-XX:ArchiveClassesAtExit=" + partial));
    mesh.start(peer);
    if (mesh.awaitReady().isEmpty()) {
      train(mesh, trained);
      // The JVM writes the archive when it exits.
      if (mesh.drain(trained).isEmpty() && Files.exists(partial)) {
        Files.move(partial, of(jar), StandardCopyOption.ATOMIC_MOVE);
        shop.deleteLogs();
        System.exit(0);
      }
    }
    System.err.println(
        "Failed to create the class data sharing archive. Node logs: " + shop.logs());
    System.exit(1);
  }

  private static void train(DemoMesh mesh, Node trained) {
    mesh.traffic().resume();
    Carts carts = new Carts(mesh, trained);
    var unusedDamaged = carts.findDamaged(carts.fillOn(trained));
    var unusedResult = new PolicyScenario().run(mesh);
    var unusedRequests = mesh.traffic().pause();
  }
}
