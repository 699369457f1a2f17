package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;

/**
 * Caller names for built-in components of the mesh, such as {@code ingress@node-1}. These names
 * cannot collide with service or node names.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class MeshCaller {

  private static final String INGRESS = "ingress@";
  private static final String MIRROR = "mirror@";
  private static final String REMOTE = "cluster@";

  private MeshCaller() {}

  /** Returns the caller name of the given node's ingress. */
  public static String ingress(String node) {
    return INGRESS + node;
  }

  /** Returns the caller name that the given node uses for mirrored calls. */
  public static String mirror(String node) {
    return MIRROR + node;
  }

  /** Returns whether the caller is an ingress. */
  public static boolean isIngress(String caller) {
    return caller.startsWith(INGRESS);
  }

  /** Returns whether the caller name identifies a mirrored call. */
  public static boolean isMirror(String caller) {
    return caller.startsWith(MIRROR);
  }

  /**
   * Returns the key under which the caller is scheduled in a fair queue. All ingresses share one
   * key; any other caller's key is its name.
   */
  public static String fairQueueKey(String caller) {
    return isIngress(caller) ? INGRESS : caller;
  }

  /**
   * Returns whether the caller is a built-in component of the mesh rather than a service or a node.
   */
  public static boolean isBuiltIn(String caller) {
    return isIngress(caller) || isMirror(caller);
  }

  /** Returns the name under which a caller in another cluster appears in this cluster. */
  public static String remote(String cluster, String caller) {
    return REMOTE + cluster + "/" + caller;
  }

  /** Returns whether the caller is in another cluster. */
  public static boolean isRemote(String caller) {
    return caller.startsWith(REMOTE);
  }

  /** Returns {@code cluster/caller} for a name that {@link #remote} returned. */
  public static String remotePath(String caller) {
    return caller.substring(REMOTE.length());
  }
}
