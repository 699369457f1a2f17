package io.actormesh.samples.conduit;

import static io.actormesh.runtime.node.Placement.keyed;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.Map;
import java.util.UUID;

/**
 * Starts a node. All nodes of a mesh need the same {@code CONDUIT_SECRET}, which signs the tokens.
 */
public final class ConduitApp {
  private ConduitApp() {}

  public static void main(String[] args) {
    String secret = System.getenv().getOrDefault("CONDUIT_SECRET", UUID.randomUUID().toString());
    describe(MeshNode.builder(), secret).start();
  }

  static MeshNodeBuilder describe(MeshNodeBuilder node, String secret) {
    return node.config(ConfigFactory.parseMap(Map.of("actormesh.ingress.auth.jwt.secret", secret)))
        .host(Users.ENTITY, keyed("id"))
        .host(Claims.ENTITY, keyed("key"))
        .host(Articles.ENTITY, keyed("slug"))
        .view(Users.AUTHORS)
        .view(Articles.SUMMARIES)
        .hostWith(Api.CONTRACT, new Conduit(new Credentials(secret))::behavior)
        .expose(Api.CONTRACT, Api::routes)
        .errorResponses(ApiError::respond);
  }
}
