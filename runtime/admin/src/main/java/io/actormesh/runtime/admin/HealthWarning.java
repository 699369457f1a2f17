package io.actormesh.runtime.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.actormesh.runtime.check.ReportedWarning;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.NodeWarning.Kind;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A warning that does not affect readiness, in the form in which nodes exchange it.
 *
 * @param check the name of the check that raised the warning, such as {@code front-door}
 * @param reason a sentence that describes the problem, with its private details
 * @param facts the other parts of the warning, or null if it has only a text, as it does once it is
 *     published
 */
public record HealthWarning(
    String check, String reason, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Facts facts) {

  /**
   * The parts of a {@link NodeWarning}.
   *
   * @param kind the name of the kind, which is text because a later release may add kinds
   * @param expiryMillis the expiry time of a certificate, or 0
   */
  public record Facts(String kind, String service, String summary, long expiryMillis) {}

  /** The name of the check that reports exemptions from access rules. */
  public static final String ACCESS = "access";

  /** Creates a warning that has only a text. */
  public HealthWarning(String check, String reason) {
    this(check, reason, null);
  }

  static HealthWarning of(String check, NodeWarning warning) {
    Instant expiry = warning.expiry();
    return new HealthWarning(
        check,
        warning.details(),
        new Facts(
            warning.kind().name(),
            warning.service(),
            warning.summary(),
            expiry == null ? 0 : expiry.toEpochMilli()));
  }

  ReportedWarning toReported() {
    if (facts == null) {
      return new ReportedWarning(check, NodeWarning.of(reason));
    }
    Kind kind =
        Stream.of(Kind.values())
            .filter(known -> known.name().equals(facts.kind()))
            .findAny()
            .orElse(Kind.OTHER);
    Instant expiry = facts.expiryMillis() == 0 ? null : Instant.ofEpochMilli(facts.expiryMillis());
    return new ReportedWarning(
        check, new NodeWarning(kind, facts.service(), facts.summary(), reason, expiry));
  }

  /**
   * Returns the warnings for the probes and the list of nodes, which show no entity keys, stacks or
   * gaps in access rules.
   */
  static List<HealthWarning> published(List<HealthWarning> warnings) {
    return warnings.stream()
        .filter(warning -> !warning.check.equals(ACCESS))
        .map(warning -> new HealthWarning(warning.check, warning.toReported().warning().summary()))
        .toList();
  }
}
