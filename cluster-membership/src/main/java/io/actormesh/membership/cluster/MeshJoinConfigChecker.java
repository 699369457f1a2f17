package io.actormesh.membership.cluster;

import com.typesafe.config.Config;
import io.actormesh.membership.formation.settings.CommonSettings;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid$;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Rejects joining nodes that have a different mesh name or protocol version, and prevents a mesh
 * node and a plain Pekko node from joining each other. Pekko instantiates this class, which is
 * registered in the module's reference.conf.
 */
public final class MeshJoinConfigChecker extends JoinConfigCompatChecker {

  private static final String PLAIN_PEKKO =
      "the remote node runs Pekko without Actormesh, and a mesh cannot share a cluster with such"
          + " nodes. Stop the Pekko cluster before you start the mesh, or use other seed nodes";

  @Override
  public Seq<String> requiredKeys() {
    return CollectionConverters.asScala(CommonSettings.ACTORMESH_KEYS).toList();
  }

  @Override
  public ConfigValidation check(Config remote, Config local) {
    // Every mesh node reports its mesh name, so a node without any of the keys is not a mesh node.
    Map<String, String> reported = values(remote);
    List<String> mismatches =
        reported.isEmpty()
            ? List.of(PLAIN_PEKKO)
            : CommonSettings.mismatches(reported, values(local));
    return mismatches.isEmpty()
        ? Valid$.MODULE$
        : new Invalid(CollectionConverters.asScala(mismatches).toList());
  }

  private static Map<String, String> values(Config config) {
    return CommonSettings.ACTORMESH_KEYS.stream()
        .filter(config::hasPath)
        .collect(Collectors.toMap(Function.identity(), config::getString));
  }
}
