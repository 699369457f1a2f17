package io.actormesh.runtime.controller;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The copies of a mesh's policies in a database. The methods block, and throw a runtime exception
 * that names the database if it fails. One thread at a time calls them.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface PolicyArchive extends AutoCloseable {

  /**
   * The mesh whose policies an archive holds.
   *
   * @param arbiter whether the mesh has an arbiter, whose tables then hold the policies
   * @param secured whether the mesh extends beyond loopback
   * @hidden
   */
  record Owner(String mesh, boolean arbiter, boolean secured) {}

  /** Returns the sort key of each stored policy, by name. A later revision has a higher key. */
  Map<String, Long> orders();

  /** Returns the JSON of a policy. */
  Optional<String> read(String name);

  /**
   * Returns the JSON of the policies that the mesh stored before it switched its arbiter on or off.
   */
  List<String> inherited();

  /** Stores a policy, unless the same or a later revision is stored. */
  void write(String name, long order, String json);

  /** Returns the other meshes that have policies in the database. */
  List<OtherMesh> otherMeshes();

  /** Returns the time between two comparisons while no policy changes. */
  Duration interval();

  /** Releases the resources that only an exchange needs. */
  void onExchangeEnded();

  @Override
  void close();
}
