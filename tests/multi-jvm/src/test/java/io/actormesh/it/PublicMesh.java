package io.actormesh.it;

/** The two decisions without which a node that other machines can reach does not start. */
public final class PublicMesh {

  /** A value for {@code MESH_SECRET}. */
  public static final String SECRET =
      "5f0c1e7ab9d24c6381f7a0e45b3c9d1872e6f4a0c8b5d3917e2a6c4f0b8d1e35";

  /** The JVM option that opens the ingress to clients without credentials. */
  public static final String ALLOW_ANYONE = "-Dconfig.resource=public.conf";

  private PublicMesh() {}
}
