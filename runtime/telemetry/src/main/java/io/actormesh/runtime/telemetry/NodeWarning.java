package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.tls.TlsWarning;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A problem of a node that does not affect its readiness.
 *
 * @param service the service that the problem concerns, or an empty string
 * @param summary the sentences that anybody may read, without entity keys or stacks
 * @param details the sentences for operators who may see data, which replace the summary
 * @param expiry the expiry time of the certificate that the problem concerns, if any
 * @hidden
 */
@ApiStatus.Internal
public record NodeWarning(
    Kind kind, String service, String summary, String details, @Nullable Instant expiry) {

  /**
   * The problems that the diagnosis distinguishes. Nodes exchange the names.
   *
   * @hidden
   */
  public enum Kind {
    STUCK_ACTOR,
    STUCK_ENTITY_OR_SINGLETON,
    OVERDUE_HANDOFF,
    BUSY_KEY,
    ADAPTIVE_LIMIT,
    FIXED_LIMIT,
    EXPIRING_CERTIFICATE,
    EXPIRING_AUTHORITY,
    WRONG_SNAPSHOT,
    UNSAVED_SNAPSHOTS,
    MODIFIED_STATE,
    OTHER
  }

  /** Creates a warning about a service. */
  public static NodeWarning of(Kind kind, String service, String summary, String details) {
    return new NodeWarning(kind, service, summary, details, null);
  }

  /** Creates a warning whose text contains nothing private. */
  public static NodeWarning of(String summary) {
    return of(Kind.OTHER, "", summary, summary);
  }

  /** Creates warnings whose texts contain nothing private. */
  public static List<NodeWarning> ofAll(Collection<String> summaries) {
    return summaries.stream().map(NodeWarning::of).toList();
  }

  /** Converts the warnings about TLS files. */
  public static List<NodeWarning> ofTls(List<TlsWarning> warnings) {
    return warnings.stream()
        .map(each -> new NodeWarning(kindOf(each), "", each.text(), each.text(), each.expiry()))
        .toList();
  }

  private static Kind kindOf(TlsWarning warning) {
    if (warning.expiry() == null) {
      return Kind.OTHER;
    }
    return warning.authority() ? Kind.EXPIRING_AUTHORITY : Kind.EXPIRING_CERTIFICATE;
  }
}
