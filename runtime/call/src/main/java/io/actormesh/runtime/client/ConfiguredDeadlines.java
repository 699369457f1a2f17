package io.actormesh.runtime.client;

import org.jetbrains.annotations.ApiStatus;

/**
 * A client that can tell a deadline that the application chose from the built-in default, which is
 * too short for an upload.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface ConfiguredDeadlines {

  /** Returns whether the client, the configuration or a policy sets a deadline for an operation. */
  boolean hasConfiguredDeadline(String operation);
}
