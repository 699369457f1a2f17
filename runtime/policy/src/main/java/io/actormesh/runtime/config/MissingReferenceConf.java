package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Detects an application jar that contains only one of its libraries' {@code reference.conf} files.
 * Several build plugins produce such a jar by default.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class MissingReferenceConf {

  /**
   * A library that has a {@code reference.conf}.
   *
   * @param key a key that only this library's {@code reference.conf} defines
   * @param type the resource path of a class that indicates that the library is on the class path
   */
  private record Library(String name, String key, String type) {}

  private static final List<Library> LIBRARIES =
      List.of(
          new Library(
              "actormesh-policy",
              "actormesh.node.zone",
              "io/actormesh/runtime/config/NodeSettings"),
          new Library(
              "actormesh-cluster-membership",
              "actormesh.cluster.protocol-version",
              "io/actormesh/membership/cluster/Membership"),
          pekko("actor", "actor.provider", "actor/ActorSystem"),
          // This key is defined in version.conf, which reference.conf includes.
          pekko("actor", "version", "actor/ActorSystem"),
          pekko("actor-typed", "reliable-delivery", "actor/typed/ActorSystem"),
          pekko("stream", "stream.materializer", "stream/Materializer"),
          pekko("remote", "remote.artery", "remote/RemoteActorRefProvider"),
          pekko("cluster", "cluster.seed-nodes", "cluster/Cluster"),
          pekko("cluster-typed", "cluster.typed", "cluster/typed/Cluster"),
          pekko("cluster-tools", "cluster.singleton", "cluster/singleton/ClusterSingletonManager"),
          pekko("distributed-data", "cluster.distributed-data", "cluster/ddata/DistributedData"),
          pekko(
              "serialization-jackson",
              "serialization.jackson",
              "serialization/jackson/JacksonObjectMapperProvider"),
          pekko("discovery", "discovery.method", "discovery/Discovery"),
          pekko("coordination", "coordination.lease", "coordination/lease/LeaseSettings"),
          pekko("http-core", "http.server", "http/javadsl/Http"),
          pekko("http", "http.routing", "http/javadsl/server/Route"),
          pekko("management", "management.http", "management/PekkoManagementSettings"));

  private static final Pattern JAR = Pattern.compile("([^/!]+\\.[jw]ar)!/");

  private MissingReferenceConf() {}

  private static Library pekko(String module, String key, String type) {
    return new Library("pekko-" + module, "pekko." + key, "org/apache/pekko/" + type);
  }

  /**
   * Returns a single-line error message if the default settings of any library are missing.
   *
   * @param defaults the configuration that should contain the defaults; its substitutions may be
   *     unresolved
   * @param loader the class loader that is used to detect which libraries are present
   */
  public static Optional<String> detect(Config defaults, ClassLoader loader) {
    List<String> missing =
        LIBRARIES.stream()
            .filter(library -> !has(defaults, library.key()))
            .filter(library -> loader.getResource(library.type() + ".class") != null)
            .map(Library::name)
            .distinct()
            .toList();
    return missing.isEmpty() ? Optional.empty() : Optional.of(describe(missing, loader));
  }

  private static boolean has(Config defaults, String key) {
    try {
      return defaults.hasPathOrNull(key);
    } catch (ConfigException.NotResolved unresolved) {
      return true;
    }
  }

  private static String describe(List<String> missing, ClassLoader loader) {
    return jar(loader.getResource("reference.conf"))
        + " is missing the default settings of "
        + missing.get(0)
        + (missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more")
        + ": each library has its own reference.conf, but the build kept only one of these files."
        + " Merge them. With maven-shade-plugin, add <transformer implementation="
        + "\"org.apache.maven.plugins.shade.resource.AppendingTransformer\">"
        + "<resource>reference.conf</resource></transformer>. See docs/how-to/dependencies.md#packaging-an-application for a"
        + " complete example.";
  }

  private static String jar(@Nullable URL file) {
    Matcher jar = JAR.matcher(String.valueOf(file));
    return jar.find() ? "The jar " + jar.group(1) : "The class path";
  }
}
