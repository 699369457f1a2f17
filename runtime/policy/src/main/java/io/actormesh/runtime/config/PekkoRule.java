package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import java.util.function.Predicate;

/**
 * The treatment of a Pekko setting that both the mesh and the application can set.
 *
 * @param key a configuration key, a section, or a prefix of keys that ends with {@code *}
 * @param equivalent the Actormesh key that controls the same behavior, or an empty string
 * @param advice the reason and the fix, for the warning
 * @param applies tests whether the rule applies, given the actor system's configuration
 */
record PekkoRule(
    String key, Treatment treatment, String equivalent, String advice, Predicate<Config> applies) {

  /** The way in which the mesh treats a value that the application has set for the key. */
  enum Treatment {
    /** It is used as the value of the equivalent key; see {@link PekkoAliases}. */
    ALIAS,
    /** It replaces the mesh's default. */
    DEFAULT,
    /** The mesh derives its own value from it. */
    MERGED,
    /** If the mesh sets a different value, the mesh's value wins and the node logs a warning. */
    FIXED,
    /** Nothing reads it, and the node logs a warning. */
    UNUSED,
    /** It takes effect, but the node logs a warning because it can harm the mesh. */
    RISKY
  }

  boolean covers(String path) {
    return key.endsWith("*")
        ? path.startsWith(key.substring(0, key.length() - 1))
        : path.equals(key) || path.startsWith(key + ".");
  }
}
