package io.actormesh.runtime.controller;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The policies that are stored beside this mesh's under another mesh name. They belong to another
 * application, or to this one before a change of its name.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface OtherMesh {

  String name();

  /** Returns the names of the policies, including the deleted ones. */
  Set<String> policies();

  /** Returns the singleton and keyed services that the mesh is known to have hosted. */
  Set<String> statefulServices();

  /** Returns whether a node of the mesh is known to run. */
  boolean isRunning();

  /** Returns the JSON of a policy, or empty if it cannot be read. Blocks. */
  Optional<String> read(String policy);

  /** Returns the sentences that explain how to adopt the policies, and how to discard them. */
  String fix(List<String> policies);
}
