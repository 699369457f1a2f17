package io.actormesh.runtime.config;

import java.nio.file.Path;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings under {@code actormesh.state}.
 *
 * @param url the JDBC URL, or an empty string for this node's embedded database
 * @param passwordFile a file that is read for every new connection, and overrides the password
 * @param directory the directory of the embedded database
 * @param connections the maximum number of connections for actors
 * @param idleConnections the number of those connections that stay open while they are not needed
 * @param createsTables whether the node creates missing tables
 * @param usesMeshSerializer whether stored types are written by the mesh's serializer instead of
 *     the application's
 * @param replacedDatabase the ID of the database that the operator has abandoned, or an empty
 *     string
 * @hidden
 */
@ApiStatus.Internal
public record StateSettings(
    String url,
    String user,
    String password,
    Optional<Path> passwordFile,
    Path directory,
    int connections,
    int idleConnections,
    boolean createsTables,
    boolean usesMeshSerializer,
    String replacedDatabase,
    PrefixCheck prefixCheck) {

  private static final int DEFAULT_IDLE_CONNECTIONS = 2;

  /**
   * The cases in which a service does not start, because its entities have other persistence IDs
   * than its stored data.
   *
   * @hidden
   */
  public enum PrefixCheck {
    /** None. The node only warns. */
    WARN,
    /** The data belongs to the current or a former name of the service. */
    STRICT
  }

  /** Creates settings whose other values are the defaults. */
  public StateSettings(
      String url,
      String user,
      String password,
      Path directory,
      int connections,
      boolean createsTables) {
    this(
        url,
        user,
        password,
        Optional.empty(),
        directory,
        connections,
        Math.min(connections, DEFAULT_IDLE_CONNECTIONS),
        createsTables,
        true,
        "",
        PrefixCheck.STRICT);
  }

  /** Returns whether the node uses an embedded database, which other nodes cannot read. */
  public boolean embedded() {
    return url.isEmpty();
  }

  /** Returns whether a JDBC URL names an H2 database that runs in the process that opens it. */
  public static boolean isInProcess(String url) {
    return url.startsWith("jdbc:h2:")
        && !url.startsWith("jdbc:h2:tcp:")
        && !url.startsWith("jdbc:h2:ssl:");
  }

  /** Returns the location of the database, without anything that could be a credential. */
  @Override
  public String toString() {
    return embedded() ? directory.toString() : DatabaseUrl.redact(url);
  }
}
