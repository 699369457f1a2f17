package io.actormesh.runtime.state;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stored entity that represents all entities with its persistence ID prefix. The database does
 * not store where a prefix ends, so this record infers that from the usual separators.
 *
 * @param manifest the manifest of the entity's first event, or of its durable state
 */
public record PrefixSample(String persistenceId, String manifest) {

  private static final Pattern MANIFEST = Pattern.compile("\\d+/([^/]+)/(.+)");
  private static final Pattern FIRST_WORD = Pattern.compile("^\\p{L}*[^\\p{L}\\d]?");

  /**
   * Returns the ID up to its first {@code |}, or else its service or first word with a separator.
   */
  public String prefix() {
    int bar = persistenceId.indexOf('|');
    if (bar >= 0) {
      return persistenceId.substring(0, bar + 1);
    }
    Matcher written = MANIFEST.matcher(manifest);
    String service = written.matches() ? written.group(1) : "";
    int start = persistenceId.startsWith(service) ? service.length() : 0;
    Matcher word = FIRST_WORD.matcher(persistenceId.substring(start));
    int end = start + (word.find() ? word.end() : 0);
    return persistenceId.substring(0, Math.min(Math.max(end, 1), persistenceId.length()));
  }

  public String key() {
    return persistenceId.substring(prefix().length());
  }

  /**
   * Returns the service that stored the entity. The manifests of other serializers name no service,
   * so the prefix without its separator replaces it.
   */
  public String service() {
    Matcher written = MANIFEST.matcher(manifest);
    return written.matches() ? written.group(1) : prefix().replaceFirst("\\W$", "");
  }

  /**
   * Returns the stored type, such as {@code cart/event}, unless another serializer has written it.
   */
  public Optional<String> storedType() {
    Matcher written = MANIFEST.matcher(manifest);
    return written.matches()
        ? Optional.of(written.group(1) + "/" + written.group(2))
        : Optional.empty();
  }
}
