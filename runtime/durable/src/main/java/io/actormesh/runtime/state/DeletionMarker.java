package io.actormesh.runtime.state;

/**
 * The journal entry that ends an entity's history. The state after it is the empty state, and the
 * earlier events are eventually erased. It has no data.
 */
public enum DeletionMarker {
  DELETED;

  /**
   * The manifest in format 1, with the ID of {@link StateSerializer}. It names no service or type,
   * so a reader that does not know it fails instead of missing the deletion.
   */
  public static final String MANIFEST = "1/$deleted";
}
