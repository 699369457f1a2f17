package io.actormesh.it;

import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs nodes with the {@code prod} profile on the local machine. That profile rejects loopback
 * addresses, so the nodes use host names from a custom hosts file.
 */
record ProdProfile(JvmMesh mesh, Path hosts) {

  /**
   * Creates a hosts file that maps a host name for each node to the loopback address.
   *
   * @param folder the directory for the hosts file
   * @param names the node names; each node gets the host name {@code <name>.test}
   */
  static ProdProfile create(JvmMesh mesh, Path folder, String... names) throws IOException {
    StringBuilder hosts = new StringBuilder();
    for (String name : names) {
      hosts.append("127.0.0.1 ").append(name).append(".test\n");
    }
    return new ProdProfile(mesh, Files.writeString(folder.resolve("hosts"), hosts));
  }

  JvmNodeBuilder node(String name, String seeds) {
    return mesh.node(name)
        .env("MESH_PROFILE", "prod")
        .env("MESH_HOST", name + ".test")
        .env("MESH_SEEDS", seeds)
        .env("MESH_SECRET", PublicMesh.SECRET)
        .jvm(PublicMesh.ALLOW_ANYONE)
        .env("MESH_POLICIES_DIR", hosts.resolveSibling(name + "-policies").toString())
        .jvm(
            "-Djdk.net.hosts.file=" + hosts,
            "-Dactormesh.discovery.seed-timeout=1s",
            "-Dactormesh.warm-up=0s");
  }
}
