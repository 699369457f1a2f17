package io.actormesh.runtime.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The check for settings in Spring's YAML files, which only the starter passes to a node.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SpringFiles {

  /** The key with which the starter marks a configuration. */
  public static final String STARTER_KEY = "spring.mesh-starter";

  private static final Pattern MESH_KEY = Pattern.compile("(?m)^(actormesh|pekko)[.:]");

  private SpringFiles() {}

  /** Returns a warning for each file whose settings have not reached the configuration. */
  public static List<Finding> check(Config application, ClassLoader loader) {
    return Stream.of("application.yml", "application.yaml", "config/application.yml")
        .filter(name -> hasMeshKeys(loader, name) && !application.hasPath(STARTER_KEY))
        .map(
            name ->
                Finding.warning(
                    "actormesh",
                    name,
                    "the node does not read the settings in this file",
                    "Let actormesh-spring-boot-starter create the node, or move them to"
                        + " application.conf"))
        .toList();
  }

  private static boolean hasMeshKeys(ClassLoader loader, String name) {
    try (InputStream in = loader.getResourceAsStream(name)) {
      return in != null && MESH_KEY.matcher(new String(in.readAllBytes(), UTF_8)).find();
    } catch (IOException unreadable) {
      return false;
    }
  }
}
